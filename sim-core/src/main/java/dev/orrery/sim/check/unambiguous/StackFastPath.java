package dev.orrery.sim.check.unambiguous;

import static dev.orrery.sim.check.unambiguous.ValueLifetimes.NONE;

import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.history.Interval;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides histories of a stack, last in, first out, to which each value is pushed once.
 *
 * <p>A value that is not certainly present at any moment is pushed and popped at one point, whatever else is on the stack. The
 * other values are grouped by periods in which at least one is certainly present. In each group, one value lies at the bottom:
 * it was pushed first and popped last. Any value that can be the bottom will do, since the others are no harder to order
 * without it; if there is none, the history is not linearizable. Without the bottom, the others fall into shorter periods, each
 * a stack of its own. A pop that found the stack empty needs a moment outside of the {@link NonEmptyPeriods}. This takes O(n h
 * log n) for a stack of height h (after Lee and Mathur, Efficient decrease-and-conquer linearizability monitoring, OOPSLA
 * 2025).
 *
 * <p>It does not apply to most illegal histories with a pop of unknown result, and to some that are legal only if such a pop
 * removed the right value.
 */
public final class StackFastPath implements FastPath {

    @Override
    public Result decide(List<Interval> object) {
        ValueLifetimes lifetimes = new ValueLifetimes(object, "push", "pop");
        Result known = lifetimes.result();
        return known == null ? new Decision(object, lifetimes).decide() : known;
    }

    /** A task on the work list: to place one operation, or to split the values of a period. */
    private sealed interface Task {}

    private record Place(int operation, int gap, int rank) implements Task {}

    private record Split(List<Integer> values) implements Task {}

    private record Step(int gap, int rank, List<Integer> operations) {}

    private static final class Decision {
        private final List<Interval> object;
        private final ValueLifetimes lifetimes;
        private final Deque<Task> tasks = new ArrayDeque<>();
        private final List<Step> steps = new ArrayList<>();

        Decision(List<Interval> object, ValueLifetimes lifetimes) {
            this.object = object;
            this.lifetimes = lifetimes;
        }

        Result decide() {
            popValuesThatCannotStay();
            NonEmptyPeriods periods = lifetimes.nonEmptyPeriods();
            for (int empty : lifetimes.empties()) {
                int gap = lifetimes.emptyGap(empty, periods);
                if (gap == NONE) {
                    return lifetimes.notEmpty(empty, periods);
                }
                steps.add(new Step(gap, 1, List.of(empty)));
            }
            tasks.push(new Split(certainlyPresent()));
            while (!tasks.isEmpty()) {
                Task task = tasks.pop();
                switch (task) {
                    case Place place -> steps.add(new Step(place.gap(), place.rank(), List.of(place.operation())));
                    case Split stretch -> {
                        List<Integer> bottomless = split(stretch.values());
                        if (!bottomless.isEmpty()) {
                            return lifetimes.illegal(bottomless.stream()
                                    .flatMapToInt(value -> IntStream.of(lifetimes.put(value), lifetimes.take(value)))
                                    .toArray());
                        }
                    }
                }
            }
            steps.sort(Comparator.comparingInt(Step::gap).thenComparingInt(Step::rank));
            return new Result.Legal(steps.stream()
                    .flatMap(step -> step.operations().stream())
                    .map(object::get)
                    .toList());
        }

        /**
         * Assigns values without a known pop to pops of unknown result, if they cannot have stayed: a value below them was popped,
         * or the stack was found empty.
         */
        private void popValuesThatCannotStay() {
            int[] seen = IntStream.of(lifetimes.values())
                    .filter(value -> lifetimes.take(value) != NONE)
                    .toArray();
            int[] unseen = IntStream.of(lifetimes.values())
                    .filter(value -> lifetimes.take(value) == NONE)
                    .boxed()
                    .sorted(Comparator.comparingInt(value -> lifetimes.putReturned()[value]))
                    .mapToInt(value -> value)
                    .toArray();
            NonEmptyPeriods popped = new NonEmptyPeriods(seen, lifetimes.putReturned(), lifetimes.takeInvoked());
            int lastEmpty = lifetimes.empties().stream()
                    .mapToInt(empty -> object.get(empty).invoked())
                    .max()
                    .orElse(NONE);
            Iterator<Integer> unknown = lifetimes.unknownTakes().iterator();
            for (int value : unseen) {
                int in = lifetimes.putReturned()[value];
                boolean canStay = in > lastEmpty && popped.firstFree(lifetimes.putInvoked()[value] + 1, in) != NONE;
                if (!canStay && unknown.hasNext()) {
                    lifetimes.assumeTaken(unknown.next(), value);
                }
            }
        }

        /** Places the values that are not certainly present at any moment, and returns the others in the order of arrival. */
        private List<Integer> certainlyPresent() {
            List<Integer> there = new ArrayList<>();
            for (int value : lifetimes.values()) {
                if (lifetimes.putReturned()[value] < lifetimes.takeInvoked()[value]) {
                    there.add(value);
                } else {
                    steps.add(new Step(
                            lifetimes.takeInvoked()[value] + 1,
                            1,
                            List.of(lifetimes.put(value), lifetimes.take(value))));
                }
            }
            there.sort(Comparator.comparingInt(value -> lifetimes.putReturned()[value]));
            return there;
        }

        /** Splits values where none is certainly present; returns those of a part that has no bottom, or none. */
        private List<Integer> split(List<Integer> values) {
            List<Task> parts = new ArrayList<>();
            int begin = 0;
            int end = -1;
            for (int i = 0; i <= values.size(); i++) {
                boolean ends = i == values.size() || (i > begin && lifetimes.putReturned()[values.get(i)] > end);
                if (ends && i > begin) {
                    List<Integer> part = values.subList(begin, i);
                    int bottom = bottom(part, end);
                    if (bottom == NONE) {
                        return part;
                    }
                    addPart(part, bottom, end, parts);
                    begin = i;
                }
                end = i == values.size() ? end : Math.max(end, lifetimes.takeInvoked()[values.get(i)]);
            }
            for (int i = parts.size() - 1; i >= 0; i--) {
                tasks.push(parts.get(i));
            }
            return List.of();
        }

        private void addPart(List<Integer> part, int bottom, int end, List<Task> parts) {
            List<Integer> rest = new ArrayList<>(part);
            rest.remove(Integer.valueOf(bottom));
            parts.add(new Place(lifetimes.put(bottom), lifetimes.putReturned()[part.get(0)], 2));
            if (!rest.isEmpty()) {
                parts.add(new Split(rest));
            }
            if (lifetimes.take(bottom) != NONE) {
                parts.add(new Place(lifetimes.take(bottom), end + 1, 0));
            }
        }

        /** A value that may have been pushed before the first push returned and popped after the last pop began. */
        private int bottom(List<Integer> part, int lastTake) {
            int firstPut = lifetimes.putReturned()[part.get(0)];
            for (int value : part) {
                if (lifetimes.putInvoked()[value] < firstPut && lifetimes.takeReturned()[value] > lastTake) {
                    return value;
                }
            }
            return NONE;
        }
    }
}
