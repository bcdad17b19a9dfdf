package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.MicroOperation;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.WriteTimes;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a transaction reads each key as it was when the transaction began, or later: every write that was confirmed before is visible or
 * overwritten. Strict serializability implies this for stores whose transactions are isolated; serializability alone does not.
 *
 * <p>It takes about the time to sort the writes. For that, it compares a list with the longest one that was read from the same key.
 */
final class StaleReads implements HistoryCheck {
    static final String NAME = "no-stale-reads";

    static final String DESCRIPTION =
            "A transaction sees every write that was acknowledged before it started, unless a later"
                    + " write has replaced it. A violation means that a client read a stale value. Checks list and"
                    + " register transactions. The value of a write with an unknown outcome is never stale.";

    private static final int NONE = -1;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public @Nullable String unmetNeed(Set<String> operations) {
        return MicroOperation.unmetNeed(operations);
    }

    @Override
    public CheckResult check(History history) {
        if (!history.isTimed()) {
            return CheckResult.inconclusive(NAME, "this history does not show which transactions were concurrent");
        }
        TransactionLog log;
        try {
            log = TransactionLog.of(history);
        } catch (MalformedTransaction malformed) {
            return CheckResult.inconclusive(NAME, "this is not a list or register history: " + malformed.getMessage());
        }
        if (log.hasSiblings()) {
            return CheckResult.inconclusive(NAME, "a read returned siblings, which this check does not support");
        }
        WriteTimes times = null;
        int reads = 0;
        boolean followsWrite = false;
        List<List<Integer>> byKey = new ArrayList<>();
        for (int key = 0; key < log.keys(); key++) {
            byKey.add(new ArrayList<>());
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            byKey.get(log.keyOf(micro)).add(micro);
        }
        for (List<Integer> micros : byKey) {
            Versions versions = new Versions(log, micros);
            for (int micro : micros) {
                if (log.kind(micro) == Kind.READ
                        && log.isCommitted(log.transactionOf(micro))
                        && (versions.isList || !readsOwn(log, micro))) {
                    reads++;
                    followsWrite |= versions.confirmedBefore(log.invokedAt(log.transactionOf(micro))) > 0;
                    int missed = versions.missedBy(micro);
                    if (missed != NONE) {
                        // A delete, or another write of the same value, may still explain the read.
                        times = times == null ? new WriteTimes(log) : times;
                        if (!times.fitsBetween(log.value(micro), missed, micro)) {
                            return violation(log, micro, missed);
                        }
                    }
                }
            }
        }
        return history.count(Outcome.OK) == 0
                ? CheckResult.inconclusive(NAME, "no transaction has a known result, so there is nothing to check")
                : CheckResult.pass(NAME, reads + " reads saw all earlier writes")
                        .notExercisedIf(!followsWrite, "no read followed an acknowledged write to its key");
    }

    /** Returns whether the transaction has written the key before it read it. */
    private static boolean readsOwn(TransactionLog log, int read) {
        for (int micro = log.firstMicro(log.transactionOf(read)); micro < read; micro++) {
            if (log.keyOf(micro) == log.keyOf(read) && log.kind(micro) != Kind.READ) {
                return true;
            }
        }
        return false;
    }

    private static CheckResult violation(TransactionLog log, int read, int missed) {
        int reader = log.transactionOf(read);
        int writer = log.transactionOf(missed);
        return CheckResult.fail(
                        NAME,
                        log.name(reader) + " found a stale value, " + log.describeMicro(read) + ", although "
                                + log.name(writer) + " had already committed " + log.describeMicro(missed),
                        List.of(reader, writer))
                .ofKind(NAME);
    }

    /** The confirmed writes of a key. */
    private static final class Versions {
        private final TransactionLog log;
        /** In the order of their confirmation. */
        private final List<Integer> confirmed = new ArrayList<>();
        /** By place among the confirmed writes: the latest version of this and all earlier ones. */
        private final List<Integer> latest = new ArrayList<>();
        /** By value: for a list, its place in the longest one; for a register, the time at which it was confirmed. */
        private final Map<@Nullable Object, Integer> places = new LinkedHashMap<>();

        private final boolean isList;
        private List<?> longest = List.of();

        Versions(TransactionLog log, List<Integer> micros) {
            this.log = log;

            boolean hasAppends = false;
            for (int micro : micros) {
                hasAppends |= log.kind(micro) == Kind.APPEND;
                if (log.kind(micro) == Kind.READ && log.value(micro) instanceof List<?> list) {
                    longest = list.size() > longest.size() ? list : longest;
                } else if (log.kind(micro) != Kind.READ && log.isCommitted(log.transactionOf(micro))) {
                    confirmed.add(micro);
                }
            }
            isList = hasAppends;
            confirmed.sort(Comparator.comparingInt(micro -> log.completedAt(log.transactionOf(micro))));
            for (int place = 0; isList && place < longest.size(); place++) {
                places.put(TransactionLog.normalize(longest.get(place)), place);
            }
            for (int write : confirmed) {
                if (!isList) {
                    places.merge(log.value(write), log.completedAt(log.transactionOf(write)), Math::max);
                }
                int before = latest.isEmpty() ? write : latest.get(latest.size() - 1);
                latest.add(order(write) >= order(before) ? write : before);
            }
        }

        /** Returns a number that is greater for later versions. */
        private int order(int write) {
            return isList
                    ? places.getOrDefault(log.value(write), Integer.MAX_VALUE)
                    : log.invokedAt(log.transactionOf(write));
        }

        /** Returns a write that was confirmed before a read began, and that it did not find; or {@link #NONE}. */
        int missedBy(int read) {
            int count = confirmedBefore(log.invokedAt(log.transactionOf(read)));
            if (count == 0) {
                return NONE;
            }
            int expected = latest.get(count - 1);
            Object value = log.value(read);
            if (isList) {
                List<?> found = value instanceof List<?> list ? list : List.of();
                if (found.equals(longest.subList(0, found.size())) && order(expected) < found.size()) {
                    return NONE;
                }
                Set<@Nullable Object> elements = new LinkedHashSet<>();
                found.forEach(each -> elements.add(TransactionLog.normalize(each)));
                return Stream.concat(Stream.of(expected), confirmed.stream().limit(count))
                        .filter(write -> !elements.contains(log.value(write)))
                        .findFirst()
                        .orElse(NONE);
            }
            // The value of an unconfirmed write may be newer than all others.
            Integer foundAt = value == null ? Integer.valueOf(NONE) : places.get(value);
            return foundAt != null && foundAt < order(expected) ? expected : NONE;
        }

        private int confirmedBefore(int time) {
            return Bisection.first(confirmed.size(), i -> log.completedAt(log.transactionOf(confirmed.get(i))) >= time);
        }
    }
}
