package dev.orrery.sim.check.model;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A request to etcd, the argument of an operation of {@link EtcdModel}. */
public sealed interface EtcdRequest {

    /** Returns whether the request never changes the store. */
    default boolean isReadOnly() {
        return false;
    }

    /** A step of a transaction. */
    sealed interface Step {}

    /**
     * A read of one key, or of all keys in a range.
     *
     * @param start the key, or the first one of the range
     * @param end the key after the range; null for one key
     * @param limit the maximum number of keys that are returned; 0 for all
     */
    record Keys(String start, @Nullable String end, long limit) implements Step {
        /** The end of a range that contains all keys from its start on. */
        private static final String ALL_LATER = "\0";

        boolean contains(String key) {
            return end == null
                    ? key.equals(start)
                    : key.compareTo(start) >= 0 && (end.equals(ALL_LATER) || key.compareTo(end) < 0);
        }

        @Override
        public String toString() {
            return "get " + text();
        }

        private String text() {
            return start + (end == null ? "" : " to " + end) + (limit == 0 ? "" : " limit " + limit);
        }
    }

    /** A write; a lease of 0 is none. */
    record Put(String key, String value, long lease) implements Step {
        @Override
        public String toString() {
            return "put " + key + " " + value + (lease == 0 ? "" : " lease " + lease);
        }
    }

    /** The deletion of one key. */
    record Delete(String key) implements Step {
        @Override
        public String toString() {
            return "delete " + key;
        }
    }

    /**
     * A condition: the revision in which a key was last changed, or its number of changes since it was created.
     *
     * @param revision the revision, 0 if the key must not exist; ignored if there is a version
     * @param version the number of changes; 0 if the revision counts
     */
    record Condition(String key, long revision, long version) {
        @Override
        public String toString() {
            return key
                    + (version > 0
                            ? " has version " + version
                            : revision == 0 ? " is missing" : " is of revision " + revision);
        }
    }

    /** A read of present or past values; a revision of 0 is the latest one. */
    record Range(Keys keys, long revision) implements EtcdRequest {
        @Override
        public boolean isReadOnly() {
            return true;
        }

        @Override
        public String toString() {
            return keys.text() + (revision == 0 ? "" : " at revision " + revision);
        }
    }

    /** Steps that take effect together, chosen by conditions. */
    record Transaction(List<Condition> conditions, List<Step> success, List<Step> failure) implements EtcdRequest {
        /** Keeps copies of the lists. */
        public Transaction {
            conditions = List.copyOf(conditions);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }

        @Override
        public boolean isReadOnly() {
            return success.stream().allMatch(Keys.class::isInstance)
                    && failure.stream().allMatch(Keys.class::isInstance);
        }

        @Override
        public String toString() {
            String then = text(success);
            return conditions.isEmpty()
                    ? then
                    : "if " + conditions.stream().map(Condition::toString).collect(Collectors.joining(" and ")) + ": "
                            + then + (failure.isEmpty() ? "" : ", else " + text(failure));
        }

        private static String text(List<Step> steps) {
            return steps.stream().map(Step::toString).collect(Collectors.joining(", "));
        }
    }

    /** The creation of a lease. */
    record Grant(long lease) implements EtcdRequest {
        @Override
        public String toString() {
            return Long.toString(lease);
        }
    }

    /** The end of a lease, with which its keys are deleted. */
    record Revoke(long lease) implements EtcdRequest {
        @Override
        public String toString() {
            return Long.toString(lease);
        }
    }

    /** The removal of all revisions before this one. */
    record Compact(long revision) implements EtcdRequest {
        @Override
        public String toString() {
            return "to revision " + revision;
        }
    }

    /** Maintenance that does not change any key. */
    record Defragment() implements EtcdRequest {
        @Override
        public boolean isReadOnly() {
            return true;
        }

        @Override
        public String toString() {
            return "the file";
        }
    }
}
