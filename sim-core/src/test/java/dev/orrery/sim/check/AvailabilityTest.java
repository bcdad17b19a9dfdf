package dev.orrery.sim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityTest {
    private static final long MILLI = 1_000_000;
    private static final long HEALED_AT = 50_000 * MILLI;
    private static final long ENDED_AT = 60_000 * MILLI;

    private final History history = new History();
    private final List<String> asked = new ArrayList<>();

    @Test
    void passNamesTheLongestWaits() {
        ok(0, 10_000, 10_010);
        ok(0, 49_000, 50_312);
        ok(0, 51_000, 52_500);
        ok(0, 59_000, 59_010);

        assertEquals(
                CheckResult.pass(
                        "availability",
                        "the first response arrived 312ms after the heal at 50s, and later clients waited at most 1.5s for any response; 5s allowed"),
                check());
        assertEquals(List.of(), asked);
    }

    @Test
    void outageUntilTheEndIsAViolationWithItsReason() {
        ok(0, 10_000, 10_010);
        history.info(invoke(0, 20_000), "timed out", 52_000 * MILLI);
        invoke(1, 52_000);

        assertEquals(
                CheckResult.fail(
                                "availability",
                                "no client got a response from 50s to 1m (then clients stopped waiting), which"
                                        + " is longer than the 5s allowed after the heal at 50s: no leader",
                                List.of(1))
                        .ofKind(new ViolationKind("no-recovery", "no leader")),
                check());
        assertEquals(List.of("50000..60000"), asked);
    }

    @Test
    void laterOutageIsAViolation() {
        ok(0, 50_100, 50_200);
        history.fail(invoke(0, 50_300), "no leader", 50_400 * MILLI);
        history.fail(invoke(0, 55_000), "no leader", 55_400 * MILLI);

        assertEquals(Outcome.FAIL, check().outcome());
        assertEquals(List.of("50300..55400"), asked);
    }

    @Test
    void lateAnswerIsAViolation() {
        ok(0, 50_000, 55_001);

        CheckResult result = check();

        assertEquals(Outcome.FAIL, result.outcome());
        assertEquals(
                "no client got a response from 50s to 55.001s, which is longer than the 5s allowed after"
                        + " the heal at 50s: no leader",
                result.message());
    }

    @Test
    void answerAtTheBoundPasses() {
        ok(0, 50_000, 55_000);

        assertEquals(Outcome.PASS, check().outcome());
    }

    @Test
    void outageBeforeTheHealIsIgnored() {
        history.info(invoke(0, 1_000), "timed out", 49_000 * MILLI);
        ok(1, 50_100, 50_200);

        assertEquals(Outcome.PASS, check().outcome());
    }

    @Test
    void missingReasonIsReported() {
        invoke(0, 50_000);

        String message = new Availability(
                        HEALED_AT,
                        5_000 * MILLI,
                        ENDED_AT,
                        (from, to) -> null,
                        HistoryRequests.of(history.operations(), ENDED_AT),
                        HistoryRequests.of(history.operations(), ENDED_AT))
                .check(history)
                .message();

        assertEquals(
                "no client got a response from 50s to 1m (then clients stopped waiting), which is longer"
                        + " than the 5s allowed after the heal at 50s: the system gives no reason",
                message);
    }

    @Test
    void noRequestAfterTheHealIsInconclusive() {
        assertEquals(
                CheckResult.inconclusive("availability", "no client sent a request after the heal at 50s"), check());

        ok(0, 10_000, 10_010);
        assertEquals(Outcome.INCONCLUSIVE, check().outcome());
    }

    @Test
    void tooShortWaitIsInconclusive() {
        history.fail(invoke(0, 57_000), "no leader", 58_000 * MILLI);

        assertEquals(
                CheckResult.inconclusive(
                        "availability",
                        "no client got a response after the heal at 50s, but clients waited for only 1s of the 5s allowed"),
                check());
    }

    @Test
    void invalidTimesAreRejected() {
        StallReason none = (from, to) -> null;
        assertThrows(IllegalArgumentException.class, () -> new Availability(-1, 1, 10, none, List.of(), List.of()));
        assertThrows(IllegalArgumentException.class, () -> new Availability(5, 1, 4, none, List.of(), List.of()));
        assertThrows(IllegalArgumentException.class, () -> new Availability(5, 0, 6, none, List.of(), List.of()));
    }

    @Test
    void writesThatDoNotRecoverAreAViolation() {
        load("write", 1, 100, at -> at >= 50_000);

        assertEquals(
                CheckResult.fail(
                                "availability",
                                "no write operation succeeded from 50s to 59.91s, which is longer than the 5s allowed after the heal at 50s: no leader; the first request failed with: rejected",
                                List.of(201))
                        .ofKind(new ViolationKind("no-recovery", "no leader")),
                check());
    }

    @ParameterizedTest
    @CsvSource({
        "write, 100, 54000, PASS",
        "write, 100, 56000, FAIL",
        "cas, 100, 60000, PASS",
        "try, 100, 60000, PASS",
        "write, 5000, 60000, PASS",
        "write, 2500, 60000, INCONCLUSIVE"
    })
    void verdictDependsOnTheOperationAndItsFailures(
            String name, int everyMillis, int recoveryMillis, Outcome expected) {
        load(name, 1, everyMillis, at -> at >= 50_000 && at < recoveryMillis);

        assertEquals(expected, check().outcome());
    }

    @Test
    void operationThatUsuallyFailsPasses() {
        load("transfer", 1, 500, at -> at % 7000 != 2000);

        assertEquals(Outcome.PASS, check().outcome());
    }

    @Test
    void readOnlyTransactionsDoNotHideAnOutageOfWrites() {
        load("txn", List.of(List.of(new Keyword("append"), 1L, 1L)), 100, at -> at >= 50_000);

        assertEquals(Outcome.FAIL, check().outcome());
    }

    @Test
    void stepsOfBundledWorkloadsAreRecognizedAsWrites() {
        load("txn", List.of(List.of("append", 1L, 2L)), 500, at -> at >= 50_000);

        assertEquals(Outcome.FAIL, check().outcome());
    }

    /** Adds successful read-only transactions from 40 s to the end, and another operation that fails at some times in milliseconds. */
    private void load(String name, Object input, int everyMillis, IntPredicate fails) {
        for (int at = 40_000; at < 60_000; at += 100) {
            long now = at * MILLI;
            history.ok(history.invoke(0, "txn", null, List.of(List.of(new Keyword("r"), 1L, 0L)), now, now), null, now);
            if (at % everyMillis == 0) {
                int operation = history.invoke(1, name, "x", input, now, now);
                if (fails.test(at)) {
                    history.fail(operation, "rejected", now + 10 * MILLI);
                } else {
                    history.ok(operation, null, now + 10 * MILLI);
                }
            }
        }
    }

    private CheckResult check() {
        StallReason reason = (from, to) -> {
            asked.add(from / MILLI + ".." + to / MILLI);
            return "no leader";
        };
        return new Availability(
                        HEALED_AT,
                        5_000 * MILLI,
                        ENDED_AT,
                        reason,
                        HistoryRequests.of(history.operations(), ENDED_AT),
                        HistoryRequests.of(history.operations(), ENDED_AT))
                .check(history);
    }

    private int invoke(int process, long atMillis) {
        return history.invoke(process, "write", "x", 1, atMillis * MILLI, atMillis * MILLI);
    }

    private void ok(int process, long invokedAtMillis, long completedAtMillis) {
        history.ok(invoke(process, invokedAtMillis), null, completedAtMillis * MILLI);
    }
}
