package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.linearizability.PlainObject;
import dev.orrery.sim.check.linearizability.RandomHistory;
import dev.orrery.sim.check.model.LockModels.MutexModel;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the single-pass lock diagnoses against a comparison of every pair of acquisitions. */
final class LockAnomaliesTest {
    private static final int HISTORIES = 2_000;

    @Test
    void twoHoldersAgreeWithPairwiseComparison() {
        int found = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            List<Interval> object = random(PlainObject.OWNER_MUTEX, seed);
            boolean overlap = holds(object).stream()
                    .anyMatch(one -> holds(object).stream()
                            .anyMatch(other -> !client(one).equals(client(other))
                                    && one.returned() < until(other, object)
                                    && other.returned() < until(one, object)));

            assertEquals(overlap, anomalies(object).twoHolders().isPresent(), "seed " + seed + ": " + object);
            found += overlap ? 1 : 0;
        }
        assertTrue(found > HISTORIES / 10 && found < HISTORIES * 9 / 10, found + " of " + HISTORIES);
    }

    @Test
    void fenceRegressionAgreesWithPairwiseComparison() {
        int found = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            List<Interval> object = random(PlainObject.FENCED_MUTEX, seed);
            boolean regresses = holds(object).stream()
                    .anyMatch(earlier -> holds(object).stream()
                            .anyMatch(later ->
                                    earlier.precedes(later) && fence(earlier) >= fence(later) && fence(later) > 0));

            assertEquals(
                    regresses, anomalies(object).fenceRegression(false).isPresent(), "seed " + seed + ": " + object);
            found += regresses ? 1 : 0;
        }
        assertTrue(found > HISTORIES / 10 && found < HISTORIES * 9 / 10, found + " of " + HISTORIES);
    }

    private static LockAnomalies anomalies(List<Interval> object) {
        return new LockAnomalies(Conflict.of(new MutexModel(), object, object, List.of(), object.get(0)));
    }

    private static List<Interval> random(PlainObject kind, long seed) {
        return Interval.of(RandomHistory.of(kind, new RandomHistory.Shape(4, 16, 1, 5, 5, 3 * kind.lies()), seed));
    }

    private static List<Interval> holds(List<Interval> object) {
        return object.stream()
                .filter(interval -> interval.operation().f().equals("acquire"))
                .filter(interval -> interval.isAnswered()
                        && !Boolean.FALSE.equals(interval.operation().output()))
                .toList();
    }

    /** The place at which the client of an acquisition began its next release. */
    private static int until(Interval acquisition, List<Interval> object) {
        return object.stream()
                .filter(interval -> interval.operation().f().equals("release")
                        && !Boolean.FALSE.equals(interval.operation().output()))
                .filter(interval ->
                        client(interval).equals(client(acquisition)) && interval.invoked() > acquisition.invoked())
                .mapToInt(Interval::invoked)
                .min()
                .orElse(Interval.NEVER);
    }

    private static String client(Interval interval) {
        return interval.operation().client();
    }

    private static long fence(Interval acquisition) {
        Operation operation = acquisition.operation();
        return operation.output() instanceof Number fence ? fence.longValue() : 0;
    }
}
