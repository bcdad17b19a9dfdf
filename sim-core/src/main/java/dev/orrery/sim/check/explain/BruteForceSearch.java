package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Interval;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a few operations are linearizable by trying every order that real time allows, straight from the
 * definition. Slow and plain, it confirms what the faster {@linkplain dev.orrery.sim.check.linearizability search} finds. A
 * prefix is not continued if another one with the same operations has led to the same state.
 */
public final class BruteForceSearch {

    /** The greatest number of operations that it accepts. If all of them are concurrent, that may still take minutes. */
    public static final int MAX_OPERATIONS = 24;

    /**
     * The result of a search.
     *
     * @param order a legal order if there is one, else empty
     */
    record Finding(Answer answer, List<Interval> order) {}

    private BruteForceSearch() {}

    /**
     * Looks for a legal order.
     *
     * @param maxSteps gives up after as many prefixes
     * @return {@link Answer#UNKNOWN} if it gave up, or if there are more than {@link #MAX_OPERATIONS} operations
     */
    static <S> Finding find(Model<S> model, List<Interval> object, long maxSteps) {
        if (object.size() > MAX_OPERATIONS) {
            return new Finding(Answer.UNKNOWN, List.of());
        }
        Attempt<S> attempt = new Attempt<>(model, object, maxSteps);
        if (attempt.canFinish(0, model.initial())) {
            return new Finding(Answer.LEGAL, new ArrayList<>(attempt.order));
        }
        return new Finding(attempt.steps > maxSteps ? Answer.UNKNOWN : Answer.ILLEGAL, List.of());
    }

    /** A depth-first search. Sets of operations are bits of an int, much faster than sets of objects. */
    private static final class Attempt<S> {
        private record Reached<S>(int placed, S state) {
            /** Written out, since the JVM links a record's own methods at run time, which takes longer than most searches. */
            @Override
            public boolean equals(@Nullable Object other) {
                return other instanceof Reached<?> reached && placed == reached.placed && state.equals(reached.state);
            }

            @Override
            public int hashCode() {
                return 31 * placed + state.hashCode();
            }
        }

        private final Model<S> model;
        private final List<Interval> object;

        /** The operations that returned before each operation was invoked, as bits. */
        private final int[] before;

        private final int answered;
        private final Deque<Interval> order = new ArrayDeque<>();
        private final Set<Reached<S>> deadEnds = new LinkedHashSet<>();
        private final long maxSteps;
        private long steps;

        Attempt(Model<S> model, List<Interval> object, long maxSteps) {
            this.model = model;
            this.object = object;
            this.maxSteps = maxSteps;
            this.before = new int[object.size()];
            int known = 0;
            for (int i = 0; i < before.length; i++) {
                known |= object.get(i).isAnswered() ? 1 << i : 0;
                for (int j = 0; j < before.length; j++) {
                    before[i] |= object.get(j).precedes(object.get(i)) ? 1 << j : 0;
                }
            }
            this.answered = known;
        }

        boolean canFinish(int placed, S state) {
            if (++steps > maxSteps) {
                return false;
            }
            if ((answered & ~placed) == 0) {
                return true;
            }
            Reached<S> here = new Reached<>(placed, state);
            if (deadEnds.contains(here)) {
                return false;
            }
            for (int i = 0; i < before.length; i++) {
                boolean isNext = (placed >> i & 1) == 0 && (before[i] & ~placed) == 0;
                S next = isNext ? model.step(state, object.get(i).operation()) : null;
                if (next != null) {
                    order.addLast(object.get(i));
                    if (canFinish(placed | 1 << i, next)) {
                        return true;
                    }
                    order.removeLast();
                }
            }
            deadEnds.add(here);
            return false;
        }
    }
}
