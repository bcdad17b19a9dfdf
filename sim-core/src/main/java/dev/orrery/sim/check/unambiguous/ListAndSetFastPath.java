package dev.orrery.sim.check.unambiguous;

import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.collection.IntArrays;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides histories of a list or a set that only grows, and to which each element is added once.
 *
 * <p>Each read shows which additions came before it, and for a list also in which order. A longer read contains all elements of
 * a shorter one and comes later. So there is only one order to verify: each read directly after the last addition that it saw,
 * and the unread additions at the end. It takes time in proportion to the elements read.
 *
 * <p>Example: append 1 returns, then append 2 returns, then a read answers [2]. In the only possible order the read comes
 * before append 1, which had returned before the read began: not linearizable.
 */
final class ListAndSetFastPath implements FastPath {
    private static final int UNSEEN = -1;

    private final String addition;
    private final boolean hasOrder;

    /**
     * Creates a fast path for a list or for a set.
     *
     * @param addition the function that adds an element
     * @param hasOrder whether a read answers the elements in the order of their additions
     */
    ListAndSetFastPath(String addition, boolean hasOrder) {
        this.addition = addition;
        this.hasOrder = hasOrder;
    }

    @Override
    public Result decide(List<Interval> object) {
        return new Decision(object).decide();
    }

    private final class Decision {
        private final List<Interval> object;
        private final Map<Object, Integer> additions = new LinkedHashMap<>();

        /** The elements that each read saw. */
        private final Map<Integer, Collection<?>> reads = new LinkedHashMap<>();

        /** The additions that were read, in their order, and the position of each operation in it. */
        private final List<Integer> seen = new ArrayList<>();

        private final int[] place;

        /** For each addition, the shortest read that saw it. */
        private final int[] firstRead;

        private final List<Interval> order = new ArrayList<>();

        Decision(List<Interval> object) {
            this.object = object;
            place = IntArrays.filled(object.size(), UNSEEN);
            firstRead = place.clone();
        }

        Result decide() {
            for (int i = 0; i < object.size(); i++) {
                String why = add(i);
                if (why != null) {
                    return new Result.NotApplicable(
                            "operation " + object.get(i).operation().index() + " " + why);
                }
            }
            List<Integer> shortestFirst = new ArrayList<>(reads.keySet());
            shortestFirst.sort(Comparator.comparingInt(i -> elements(i).size()));
            int before = UNSEEN;
            for (int read : shortestFirst) {
                if (!appendNew(read)) {
                    return before == UNSEEN ? illegal(read) : illegal(before, read);
                }
                order.add(object.get(read));
                before = read;
            }
            for (int i : additions.values()) {
                if (place[i] == UNSEEN && object.get(i).isAnswered()) {
                    order.add(object.get(i));
                }
            }
            return verify();
        }

        /** Registers an operation; returns the reason if it is not supported, else null. */
        private @Nullable String add(int i) {
            Operation operation = object.get(i).operation();
            if (operation.f().equals(addition) && operation.input() != null) {
                return Boolean.FALSE.equals(operation.output())
                        ? "added nothing"
                        : additions.putIfAbsent(operation.input(), i) == null
                                ? null
                                : "adds an element that another one adds too";
            }
            if (!operation.f().equals("read")) {
                return "is a " + operation.f();
            }
            if (object.get(i).isAnswered() && operation.output() instanceof Collection<?> elements) {
                reads.put(i, hasOrder ? elements : new LinkedHashSet<>(elements));
            } else if (object.get(i).isAnswered()) {
                reads.put(i, List.of());
            }
            return operation.output() == null || operation.output() instanceof Collection<?>
                    ? null
                    : "read no elements";
        }

        private Collection<?> elements(int i) {
            return reads.getOrDefault(i, List.of());
        }

        /**
         * Appends the additions that a read is the first to see. Returns false if the read lacks an element of a shorter one, or
         * contains an element that was never added.
         */
        private boolean appendNew(int read) {
            int before = seen.size();
            int again = 0;
            int at = 0;
            for (Object element : elements(read)) {
                Integer added = additions.get(element);
                if (added == null || (hasOrder && place[added] != (at < before ? at : UNSEEN))) {
                    return false;
                }
                if (place[added] == UNSEEN) {
                    place[added] = seen.size();
                    firstRead[added] = read;
                    seen.add(added);
                } else {
                    again++;
                }
                at++;
            }
            if (again != before) {
                return false;
            }
            List<Integer> fresh = seen.subList(before, seen.size());
            if (!hasOrder) {
                fresh.sort(null);
            }
            fresh.forEach(added -> order.add(object.get(added)));
            return true;
        }

        /** Verifies that the only possible order respects real time. */
        private Result verify() {
            Interval latest = null;
            for (Interval next : order) {
                if (latest != null && next.precedes(latest)) {
                    return illegal(object.indexOf(latest), object.indexOf(next));
                }
                latest = latest == null || next.invoked() > latest.invoked() ? next : latest;
            }
            return new Result.Legal(order);
        }

        /** The conflict of some operations, with the reads that fix the position of an addition, and all additions they saw. */
        private Result illegal(int... some) {
            TreeSet<Integer> conflict = new TreeSet<>();
            for (int i : some) {
                conflict.add(i);
                if (firstRead[i] != UNSEEN) {
                    conflict.add(firstRead[i]);
                }
            }
            for (int i : List.copyOf(conflict)) {
                for (Object element : elements(i)) {
                    Integer added = additions.get(element);
                    if (added != null) {
                        conflict.add(added);
                    }
                }
            }
            return new Result.Illegal(conflict.stream().map(object::get).toList());
        }
    }
}
