package dev.orrery.sim.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.history.ClientRecorder;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.Outages.Outage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutagesTest {
    private final History history = new History();

    @Test
    void noRequestsMeanNoOutage() {
        assertEquals(List.of(), between(history, 0, 100));
        assertEquals(0, Outages.longest(between(history, 0, 100)));
    }

    @Test
    void pauseBetweenRequestsIsNotAnOutage() {
        ok(0, 10, 15);
        ok(0, 40, 42);

        assertEquals(List.of(answered(10, 15), answered(40, 42)), between(history, 0, 100));
        assertEquals(5, Outages.longest(between(history, 0, 100)));
    }

    @Test
    void outageLastsUntilTheLastOfSeveralFailuresInARow() {
        fail(0, 10, 11);
        fail(0, 20, 21);
        ok(0, 30, 33);

        assertEquals(List.of(answered(10, 21), answered(30, 33)), between(history, 0, 100));
    }

    @Test
    void timeWithoutRequestsAfterAFailureIsNotAnOutage() {
        fail(0, 10, 11);
        history.invoke(0, "read", null, null, 90, 90);

        assertEquals(List.of(new Outage(10, 11, false), new Outage(90, 100, false)), between(history, 0, 100));
    }

    @Test
    void shortPauseBeforeALongWaitDoesNotEndAnOutage() {
        fail(0, 10, 50);
        history.invoke(0, "read", null, null, 52, 52);

        assertEquals(List.of(new Outage(10, 100, false)), between(history, 0, 100));
    }

    @Test
    void workOfAClientIsNotAnOutage() {
        ClientRecorder worker = new ClientRecorder(history, "c1", 0, 2);
        worker.invoke("use", null, null, 10, 10, 50);
        int other = history.invoke(1, "acquire", null, null, 20, 20);
        worker.ok(null, 64);
        history.ok(other, null, 70);
        worker.invoke("use", null, null, 80, 80, 50);

        assertEquals(List.of(answered(10, 14), answered(64, 70), answered(80, 80)), between(history, 0, 100));
    }

    @Test
    void clientThatDiesAtWorkWaits() {
        new ClientRecorder(history, "c1", 0, 1).invoke("use", null, null, 10, 10, 50);

        assertEquals(List.of(new Outage(10, 100, false)), between(history, 0, 100));
    }

    @Test
    void answerToAnotherClientEndsAnOutage() {
        int slow = history.invoke(0, "read", null, null, 10, 10);
        ok(1, 20, 25);
        history.ok(slow, null, 60);

        assertEquals(List.of(answered(10, 25), answered(25, 60)), between(history, 0, 100));
    }

    @Test
    void outageStartsAtTheIntendedTime() {
        history.ok(history.invoke(0, "read", null, null, 5, 30), null, 31);

        assertEquals(List.of(answered(5, 31)), between(history, 0, 100));
    }

    @Test
    void outageEndsWhenTheLastClientGivesUp() {
        fail(0, 10, 12);
        history.info(history.invoke(0, "read", null, null, 20, 20), "timed out", 50);

        assertEquals(List.of(new Outage(10, 50, false)), between(history, 0, 100));
    }

    @Test
    void openOperationWaitsUntilTheEnd() {
        history.invoke(0, "read", null, null, 10, 10);

        assertEquals(List.of(new Outage(10, 100, false)), between(history, 0, 100));
    }

    @Test
    void earlierOutageCountsFromTheBeginning() {
        ok(0, 10, 15);
        history.ok(history.invoke(0, "read", null, null, 20, 20), null, 60);

        assertEquals(List.of(answered(40, 60)), between(history, 40, 100));
        assertEquals(List.of(), between(history, 61, 100));
    }

    @Test
    void openOutageCountsUntilTheEnd() {
        history.ok(history.invoke(0, "read", null, null, 20, 20), null, 60);

        assertEquals(List.of(new Outage(20, 59, false)), between(history, 0, 59));
        assertEquals(List.of(answered(20, 60)), between(history, 0, 60));
        assertEquals(List.of(), between(history, 0, 19));
    }

    @Test
    void refusalBeforeTheBeginningIsIgnored() {
        fail(0, 10, 12);
        ok(0, 50, 51);

        assertEquals(List.of(answered(50, 51)), between(history, 30, 100));
    }

    @Test
    void reversedPeriodIsRejected() {
        assertThrows(IllegalArgumentException.class, () -> between(history, 10, 9));
        assertThrows(IllegalArgumentException.class, () -> between(history, -1, 9));
    }

    @Test
    void sweepAgreesWithTheDefinition() {
        int found = 0;
        for (int seed = 0; seed < 3000; seed++) {
            History random = randomHistory(new RandomStream(seed));
            for (long from = 0; from <= 40; from += 10) {
                List<Outage> expected = byDefinition(random, from, from + 30);
                String where = "seed " + seed + " from " + from;
                assertEquals(expected, between(random, from, from + 30), where);
                found += expected.size();
            }
        }
        assertTrue(found > 10_000, "only " + found + " stretches");
    }

    /** A random history with one event at each odd nanosecond, so that times alone determine the order. */
    private static History randomHistory(RandomStream random) {
        History history = new History();
        int[] open = {-1, -1, -1};
        int[] processes = {0, 1, 2};
        for (long now = 1; now < 70; now += 2) {
            int client = random.below(open.length);
            if (random.below(3) == 0) {
                continue;
            }
            if (open[client] < 0) {
                open[client] = history.invoke(processes[client], "read", null, null, now, now);
                continue;
            }
            switch (random.below(4)) {
                case 0 -> history.ok(open[client], null, now);
                case 1 -> {
                    history.info(open[client], "timed out", now);
                    processes[client] += open.length;
                }
                default -> history.fail(open[client], "refused", now);
            }
            open[client] = -1;
        }
        return history;
    }

    private static List<Outage> byDefinition(History history, long from, long to) {
        List<Outage> stretches = new ArrayList<>();
        long last = from;
        for (long at = from; at <= to; at++) {
            if (isAnswered(history, at)) {
                stretches.addAll(inVain(history, last, at, true));
                last = at;
            }
        }
        if (firstAsking(history, last) <= to) {
            stretches.addAll(inVain(history, last, to, false));
        }
        return stretches;
    }

    /** The outages between two answers, or between the last answer and the end: two if nobody asked after the last failure for a while. */
    private static List<Outage> inVain(History history, long last, long at, boolean answered) {
        long since = firstAsking(history, last);
        long failed = history.operations().stream()
                .filter(operation -> operation.outcome() != Operation.Outcome.OK)
                .mapToLong(Operation::completedAt)
                .filter(end -> end > since && end <= at)
                .max()
                .orElse(-1);
        if (failed < 0 || isAsking(history, failed)) {
            return List.of(new Outage(since, at, answered));
        }
        long resumed = firstAsking(history, failed);
        if (at - resumed > resumed - failed) {
            return List.of(new Outage(since, at, answered));
        }
        return resumed > at
                ? List.of(new Outage(since, failed, answered))
                : List.of(new Outage(since, failed, answered), new Outage(resumed, at, answered));
    }

    private static boolean isAnswered(History history, long at) {
        return history.operations().stream()
                .anyMatch(operation -> operation.outcome() == Operation.Outcome.OK && operation.completedAt() == at);
    }

    private static long firstAsking(History history, long from) {
        long at = from;
        while (at < 100 && !isAsking(history, at)) {
            at++;
        }
        return at;
    }

    private static boolean isAsking(History history, long at) {
        return history.operations().stream()
                .anyMatch(operation -> operation.intendedAt() <= at
                        && (operation.completedAt() == Operation.NEVER || operation.completedAt() > at));
    }

    private void ok(int process, long invokedAt, long completedAt) {
        history.ok(history.invoke(process, "read", null, null, invokedAt, invokedAt), null, completedAt);
    }

    private void fail(int process, long invokedAt, long completedAt) {
        history.fail(history.invoke(process, "read", null, null, invokedAt, invokedAt), "refused", completedAt);
    }

    private static Outage answered(long from, long to) {
        return new Outage(from, to, true);
    }

    private static List<Outage> between(History of, long from, long to) {
        return Outages.between(HistoryRequests.of(of.operations(), to), from, to);
    }
}
