package dev.orrery.sim.check.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the check with a brute-force search on random histories of every model. {@code -Dhistories=N} sets the number of
 * histories for each model and shape.
 */
@Tag("seeds")
class BruteForceAgreementTest {
    private static final int HISTORIES =
            Integer.getInteger("histories", Boolean.getBoolean("orrery.allSeeds") ? 400 : 40);
    private static final long AMPLE = 1_000_000;

    /** Clients, operations, keys, unknown %, failed %, and the share of the model's usual rate of wrong answers in %. */
    private static final int[][] SHAPES = {
        {2, 6, 1, 0, 0, 100},
        {3, 8, 1, 10, 5, 100},
        {4, 9, 1, 20, 0, 130},
        {3, 9, 2, 10, 5, 100},
        {6, 8, 1, 35, 10, 180}
    };

    @ParameterizedTest
    @EnumSource(PlainObject.class)
    void verdictsAgreeWithBruteForce(PlainObject object, TestReporter reporter) {
        LinearizabilityCheck check = new LinearizabilityCheck(new Models().named(object.model()), AMPLE);
        int decided = 0;
        int legal = 0;
        for (int[] s : SHAPES) {
            RandomHistory.Shape shape =
                    new RandomHistory.Shape(s[0], s[1], s[2], s[3], s[4], object.lies() * s[5] / 100);
            for (long seed = 0; seed < HISTORIES; seed++) {
                History history = RandomHistory.of(object, shape, seed);
                CheckResult result = check.check(history);
                String seeded = ", seed " + seed + ": ";
                Supplier<String> context = () -> shape + seeded + history.operations() + " " + result.message();
                if (history.count(Operation.Outcome.OK) == 0) {
                    assertEquals(Outcome.INCONCLUSIVE, result.outcome(), context);
                    continue;
                }
                boolean expected = BruteForceOracle.hasLegalOrder(object, history);
                assertEquals(expected ? Outcome.PASS : Outcome.FAIL, result.outcome(), context);
                decided++;
                legal += expected ? 1 : 0;
            }
        }
        reporter.publishEntry(object.model(), legal + " legal of " + decided);
        assertTrue(decided > HISTORIES * SHAPES.length / 2, "only " + decided + " had an answer");
        assertTrue(legal > decided / 10 && legal < decided * 9 / 10, object + ": " + legal + " legal of " + decided);
    }
}
