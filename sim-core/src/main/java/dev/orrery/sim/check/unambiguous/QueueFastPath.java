package dev.orrery.sim.check.unambiguous;

import static dev.orrery.sim.check.unambiguous.ValueLifetimes.NONE;

import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.collection.IntArrays;
import dev.orrery.sim.history.Interval;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides histories of a queue, first in, first out, to which each value is added once.
 *
 * <p>Values leave in the order in which they arrive. So one value precedes another if its enqueue returned before the other's
 * began, or its dequeue did. The history is linearizable if and only if that leaves an order of the values, and each dequeue
 * that found the queue empty had a moment at which no value was certainly present ({@link NonEmptyPeriods}) (Bouajjani, Emmi,
 * Enea and Hamza, ICALP 2015, §3; Henzinger, Sezgin and Vafeiadis, Aspect-oriented linearizability proofs, CONCUR 2013).
 * O(n log n).
 *
 * <p>It does not apply to some histories in which the queue was found empty and a dequeue has an unknown result.
 */
public final class QueueFastPath implements FastPath {

    @Override
    public Result decide(List<Interval> object) {
        ValueLifetimes lifetimes = new ValueLifetimes(object, "enqueue", "dequeue");
        Result known = lifetimes.result();
        return known == null ? new Decision(object, lifetimes).decide() : known;
    }

    /** Operations in their gap. Within a gap, steps are ordered by rank, then by number. */
    private record Step(int gap, int rank, int number, List<Integer> operations) {}

    private static final class Decision {
        private final List<Interval> object;
        private final ValueLifetimes lifetimes;
        private List<Integer> order = List.of();

        Decision(List<Interval> object, ValueLifetimes lifetimes) {
            this.object = object;
            this.lifetimes = lifetimes;
        }

        Result decide() {
            QueueOrder values = new QueueOrder(object, lifetimes);
            Result conflict = values.find();
            if (conflict != null) {
                return conflict;
            }
            order = values.order();
            List<Step> steps = new ArrayList<>();
            NonEmptyPeriods placed = placeValues(steps);
            NonEmptyPeriods certain = lifetimes.nonEmptyPeriods();
            for (int empty : lifetimes.empties()) {
                if (lifetimes.emptyGap(empty, certain) == NONE) {
                    return lifetimes.notEmpty(empty, certain);
                }
                int gap = lifetimes.emptyGap(empty, placed);
                if (gap == NONE) {
                    return new Result.NotApplicable("another order may leave the queue empty in time");
                }
                steps.add(new Step(gap, 1, empty, List.of(empty)));
            }
            steps.sort(Comparator.comparingInt(Step::gap)
                    .thenComparingInt(Step::rank)
                    .thenComparingInt(Step::number));
            return new Result.Legal(steps.stream()
                    .flatMap(step -> step.operations().stream())
                    .map(object::get)
                    .toList());
        }

        /**
         * Places each value so that it arrives as late and leaves as early as possible, which leaves the queue empty as often as
         * possible. Returns the periods in which it is not empty.
         */
        private NonEmptyPeriods placeValues(List<Step> steps) {
            int[] from = new int[lifetimes.putInvoked().length];
            int[] to = new int[from.length];
            int[] in = new int[order.size()];
            int latest = Integer.MAX_VALUE;
            for (int i = order.size() - 1; i >= 0; i--) {
                latest = Math.min(latest, lifetimes.putReturned()[order.get(i)]);
                in[i] = latest;
            }
            int earliest = 0;
            for (int i = 0; i < order.size(); i++) {
                int value = order.get(i);
                int put = lifetimes.put(value);
                int take = lifetimes.take(value);
                earliest = Math.max(earliest, lifetimes.takeInvoked()[value] + 1);
                from[value] = in[i];
                to[value] = earliest - 1;
                if (in[i] < earliest) {
                    steps.add(new Step(in[i], 3, i, List.of(put)));
                    if (take != NONE) {
                        steps.add(new Step(earliest, 0, i, List.of(take)));
                    }
                } else {
                    steps.add(new Step(earliest, 2, i, List.of(put, take)));
                }
            }
            return new NonEmptyPeriods(lifetimes.values(), from, to);
        }
    }

    /**
     * The order in which values pass through a queue. The next value is any that no other remaining one must precede.
     *
     * <p>A value without a known dequeue stays behind all others. Where that is impossible, since a later value was dequeued or
     * the queue was found empty, a dequeue of unknown outcome must have removed it. The one invoked first is used, as none of
     * them returns. Such values leave in the order in which they were certainly present, and no earlier than they must. If too
     * few of these dequeues began in time, no order explains the history.
     *
     * <p>Example: enqueue 1 returns, then enqueue 2 returns, then a dequeue answers 2. That is illegal unless another dequeue,
     * of unknown outcome, began before that answer.
     */
    static final class QueueOrder {
        private final List<Interval> object;
        private final ValueLifetimes lifetimes;
        private final List<Integer> order = new ArrayList<>();
        private final boolean[] isPlaced;

        /** The values without a known dequeue, in the order in which they were certainly present. */
        private final int[] unseen;

        /** The number of these values that are assumed to have left. */
        private int assumed;

        /** The operations that force these values to have left. */
        private final TreeSet<Integer> reasons = new TreeSet<>();

        /** For each value, the position by which it had left, and the dequeue that found the queue empty, if that proves it. */
        private final int[] outBy;

        private final int[] foundEmpty;

        QueueOrder(List<Interval> object, ValueLifetimes lifetimes) {
            this.object = object;
            this.lifetimes = lifetimes;
            isPlaced = new boolean[lifetimes.putInvoked().length];
            outBy = lifetimes.takeReturned().clone();
            foundEmpty = IntArrays.filled(outBy.length, NONE);
            unseen = IntStream.of(sorted(lifetimes.putReturned()))
                    .filter(value -> lifetimes.take(value) == NONE)
                    .toArray();
            if (!lifetimes.unknownTakes().isEmpty()) {
                findEmptyDequeues();
            }
        }

        /** The values in their order. */
        List<Integer> order() {
            return Collections.unmodifiableList(order);
        }

        private void findEmptyDequeues() {
            TreeMap<Integer, Integer> firstAfter = new TreeMap<>();
            int first = NONE;
            for (int i = lifetimes.empties().size() - 1; i >= 0; i--) {
                int empty = lifetimes.empties().get(i);
                first = first == NONE
                                || object.get(empty).returned()
                                        < object.get(first).returned()
                        ? empty
                        : first;
                firstAfter.put(object.get(empty).invoked(), first);
            }
            for (int value : unseen) {
                Map.Entry<Integer, Integer> empty =
                        firstAfter.higherEntry(lifetimes.putReturned()[value]);
                if (empty != null) {
                    foundEmpty[value] = empty.getValue();
                    outBy[value] = object.get(empty.getValue()).returned();
                }
            }
        }

        /** Finds the order; returns the conflict if there is none, else null. */
        @Nullable
        Result find() {
            int[] firstByPut = sorted(lifetimes.putReturned());
            int[] firstByTake = sorted(outBy);
            int[] byPut = sorted(lifetimes.putInvoked());
            int[] byTake = sorted(lifetimes.takeInvoked());
            int values = byPut.length;
            int[] free = new int[isPlaced.length];
            PriorityQueue<Integer> ready = new PriorityQueue<>(
                    Comparator.comparingInt(value -> lifetimes.putReturned()[value]));
            int p = 0;
            int t = 0;
            int put = 0;
            int take = 0;
            while (order.size() < values) {
                while (isPlaced[firstByPut[p]]) {
                    p++;
                }
                while (isPlaced[firstByTake[t]]) {
                    t++;
                }
                int firstPut = lifetimes.putReturned()[firstByPut[p]];
                int firstTake = outBy[firstByTake[t]];
                for (; put < values && lifetimes.putInvoked()[byPut[put]] < firstPut; put++) {
                    free(byPut[put], free, ready);
                }
                for (; take < values && lifetimes.takeInvoked()[byTake[take]] < firstTake; take++) {
                    free(byTake[take], free, ready);
                }
                Integer next = ready.poll();
                if (next == null) {
                    Result conflict = assumeOneLeft(firstByPut[p], firstByTake[t]);
                    if (conflict != null) {
                        return conflict;
                    }
                    next = unseen[assumed++];
                }
                isPlaced[next] = true;
                order.add(next);
            }
            return null;
        }

        private void free(int value, int[] free, PriorityQueue<Integer> ready) {
            if (++free[value] == 2 && !isPlaced[value]) {
                ready.add(value);
            }
        }

        /**
         * Assumes that a dequeue of unknown outcome removed the next value without a known dequeue. Returns the conflict if that
         * does not help, else null.
         *
         * @param one the remaining value that was certainly present first
         * @param other the remaining value that had left first
         */
        private @Nullable Result assumeOneLeft(int one, int other) {
            boolean bothSeen = lifetimes.take(one) != NONE && lifetimes.take(other) != NONE;
            if (bothSeen || lifetimes.unknownTakes().isEmpty()) {
                return lifetimes.illegal(
                        lifetimes.put(one), lifetimes.take(one), lifetimes.put(other), lifetimes.take(other));
            }
            int value = unseen[assumed];
            if (lifetimes.take(one) != NONE
                    && lifetimes.putReturned()[one] < lifetimes.putInvoked()[value]) {
                return illegal(List.of(lifetimes.put(one), lifetimes.take(one), foundEmpty[other]));
            }
            reasons.add(lifetimes.put(value));
            if (outBy[value] <= outBy[other]) {
                reasons.add(foundEmpty[value]);
            } else {
                reasons.add(lifetimes.put(other));
                reasons.add(lifetimes.take(other));
            }
            List<Integer> takes = lifetimes.unknownTakes();
            if (assumed < takes.size() && object.get(takes.get(assumed)).invoked() < outBy[other]) {
                lifetimes.assumeTaken(takes.get(assumed), value);
                return null;
            }
            reasons.addAll(takes.subList(0, assumed));
            return illegal(reasons);
        }

        private Result illegal(Collection<Integer> conflict) {
            return new Result.Illegal(
                    conflict.stream().sorted().map(object::get).toList());
        }

        private int[] sorted(int[] times) {
            return IntStream.of(lifetimes.values())
                    .boxed()
                    .sorted(Comparator.comparingInt(value -> times[value]))
                    .mapToInt(value -> value)
                    .toArray();
        }
    }
}
