package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.history.Interval;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reduces operations that are not linearizable to a minimal subset that still is not: leaving out any one more would make it
 * legal (delta debugging: Zeller and Hildebrandt, Simplifying and isolating failure-inducing input, TSE 2002).
 *
 * <p>It leaves out long stretches first, then ever shorter ones, and with each operation those that depend on it ({@link
 * Dependencies}). If the {@link BoundedDecider} reaches its limit, the result is still illegal, but perhaps not minimal.
 */
final class Minimizer {
    private final int size;
    private final Dependencies dependencies;
    private final BoundedDecider decider;

    /** The subsets decided so far: a subset that was legal would be legal again. */
    private final Set<BitSet> decided = new LinkedHashSet<>();

    /** @param size the number of operations before minimizing */
    Minimizer(int size, Dependencies dependencies, BoundedDecider decider) {
        this.size = size;
        this.dependencies = dependencies;
        this.decider = decider;
    }

    /** Finds a minimal illegal subset of an illegal one, both as positions in the list of operations. */
    BitSet minimize(BitSet illegal) {
        BitSet kept = (BitSet) illegal.clone();
        int stretch = Math.max(1, size / 2);
        while (decider.canDecide()) {
            int before = kept.cardinality();
            leaveOutStretches(kept, stretch);
            if (stretch == 1 && kept.cardinality() == before) {
                break;
            }
            stretch = Math.max(1, stretch / 2);
        }
        return kept;
    }

    /** Tries each stretch once, from the last to the first, since later operations depend on earlier ones. */
    private void leaveOutStretches(BitSet kept, int stretch) {
        for (int to = size; to > 0 && decider.canDecide(); to -= stretch) {
            int from = Math.max(0, to - stretch);
            if (kept.previousSetBit(to - 1) < from) {
                continue;
            }
            BitSet fewer = (BitSet) kept.clone();
            fewer.clear(from, to);
            dependencies.removeIncomplete(fewer);
            if (decided.add(fewer) && decider.isIllegal(fewer)) {
                kept.and(fewer);
            }
        }
    }

    /**
     * Finds a short stretch at the end of a history that is illegal by itself, since a violation usually involves only recent
     * operations. The operation that returned last is always included with its {@link Dependencies}, however old they are.
     */
    static final class RecentWindow {
        private static final int MIN_OPERATIONS = 16;
        private static final int GROWTH = 4;

        private final List<Interval> illegal;
        private final Dependencies dependencies;
        private final BoundedDecider decider;

        RecentWindow(List<Interval> illegal, Dependencies dependencies, BoundedDecider decider) {
            this.illegal = illegal;
            this.dependencies = dependencies;
            this.decider = decider;
        }

        /** The positions of an illegal subset; all of them if no short stretch is illegal. */
        BitSet find() {
            int size = illegal.size();
            for (int length = MIN_OPERATIONS; length < size; length *= GROWTH) {
                BitSet some = new BitSet();
                some.set(lastAnswered());
                dependencies.addMissing(some);
                some.set(size - length, size);
                dependencies.removeIncomplete(some);
                if (some.cardinality() < size && decider.isIllegal(some)) {
                    return some;
                }
            }
            BitSet all = new BitSet();
            all.set(0, size);
            return all;
        }

        private int lastAnswered() {
            int last = 0;
            for (int i = 0; i < illegal.size(); i++) {
                Interval interval = illegal.get(i);
                boolean isLater = interval.isAnswered()
                        && interval.returned() > illegal.get(last).returned();
                if (isLater || !illegal.get(last).isAnswered()) {
                    last = i;
                }
            }
            return last;
        }
    }

    /**
     * Decides subsets of a list of operations, up to a limit, since each decision may take long, and the longer the more
     * operations there are.
     */
    static final class BoundedDecider {
        /** The limit of decisions. */
        private static final int MAX_DECISIONS = 500;

        /** The limit of operations in all decisions together, which holds after the first {@link #MIN_DECISIONS}. */
        private static final long MAX_OPERATIONS = 400_000;

        private static final int MIN_DECISIONS = 20;

        private final List<Interval> object;
        private final Decider decider;
        private int decisions;
        private long operations;

        BoundedDecider(List<Interval> object, Decider decider) {
            this.object = object;
            this.decider = decider;
        }

        /** Whether the limit is not reached yet. */
        boolean canDecide() {
            return decisions < MAX_DECISIONS && (operations < MAX_OPERATIONS || decisions < MIN_DECISIONS);
        }

        /** Whether the operations at these positions are certainly not linearizable. An empty subset needs no decision. */
        boolean isIllegal(BitSet some) {
            if (some.isEmpty()) {
                return false;
            }
            decisions++;
            operations += some.cardinality();
            return decider.decide(select(some)) == Answer.ILLEGAL;
        }

        /** The operations at these positions. */
        List<Interval> select(BitSet some) {
            return some.stream().mapToObj(object::get).toList();
        }
    }
}
