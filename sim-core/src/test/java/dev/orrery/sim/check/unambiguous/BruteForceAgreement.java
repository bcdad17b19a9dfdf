package dev.orrery.sim.check.unambiguous;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.explain.AllOrders;
import dev.orrery.sim.check.explain.LinearizationVerifier;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.check.unambiguous.RandomObject.Shape;
import dev.orrery.sim.check.unambiguous.RandomObject.Subject;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import java.util.List;
import java.util.function.Supplier;

/** Compares the results of a fast path with a brute-force search, and verifies each proof that it gives. */
final class BruteForceAgreement {
    private final FastPath path;
    private final Model<?> model;
    private int legal;
    private int illegal;
    private int undecided;

    BruteForceAgreement(FastPath path, Model<?> model) {
        this.path = path;
        this.model = model;
    }

    /**
     * Checks small random histories. Legal and illegal ones must each be at least a tenth of those decided.
     *
     * @param maxUndecidedPercent the greatest share of histories that the fast path may leave undecided
     */
    void onRandomHistories(Shape shape, Supplier<Subject> subject, int histories, int maxUndecidedPercent) {
        for (long seed = 0; seed < histories; seed++) {
            on(RandomObject.of(shape, subject.get(), seed), "seed " + seed + " of " + shape);
        }
        String counts = legal + " legal, " + illegal + " illegal, " + undecided + " undecided";
        assertTrue(legal >= (legal + illegal) / 10 && illegal >= (legal + illegal) / 10, counts);
        assertTrue(100 * undecided <= maxUndecidedPercent * histories, counts);
    }

    private void on(History history, String which) {
        List<Interval> object = Interval.of(history);
        Result result = path.decide(object);
        if (result instanceof Result.Legal proven) {
            legal++;
            assertNull(
                    LinearizationVerifier.flaw(model, object, proven.order()),
                    () -> which + ": " + proven.order() + " of " + history.operations());
        } else if (result instanceof Result.Illegal conflicting) {
            illegal++;
            assertNull(AllOrders.legalOrder(model, object), () -> which + ": " + history.operations());
            assertNull(
                    AllOrders.legalOrder(model, conflicting.conflict()),
                    () -> which + ": " + conflicting.conflict() + " of " + history.operations());
            assertTrue(object.containsAll(conflicting.conflict()), which);
        } else {
            undecided++;
        }
    }

    /** Asserts the kind of result for one history. */
    static void assertVerdict(Class<? extends Result> expected, FastPath path, History history) {
        Result result = path.decide(Interval.of(history));
        assertEquals(expected, result.getClass(), result.toString());
    }
}
