package dev.orrery.algorithms.lock.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checks of the workload, on handwritten histories. */
final class LockHistoriesTest {
    private final History history = new History();
    private long now;

    private int request(String client) {
        now++;
        return history.invoke(client.charAt(1) - '1', client, "acquire", null, null, now, now);
    }

    private void enter(int operation) {
        history.ok(operation, ++now, now);
    }

    @Test
    void boundedBypassFailsWhenMoreLaterRequestsOvertakeThanAllowed() {
        int first = request("c1");
        enter(request("c2"));
        enter(request("c2"));
        CheckResult result = new BoundedBypass(1).check(history);
        assertEquals(Outcome.FAIL, result.outcome(), result.message());
        enter(first);
        assertEquals(Outcome.FAIL, new BoundedBypass(1).check(history).outcome());
        assertEquals(
                "3 requests, each overtaken by at most 2 later requests",
                new BoundedBypass(2).check(history).message());
    }

    @Test
    void onlyTheNodesOfAFaultAbandonTheirRequests() {
        request("web-1");
        history.fault("start-kill", "n1 is killed while it serves web-1", now);
        history.markAffected(List.of("n1"));
        enter(request("c2"));
        history.fault("start-pause", "a client is paused", now);
        history.markAffected(List.of("web-1"));
        enter(request("c2"));
        assertEquals(Outcome.PASS, new BoundedBypass(1).check(history).outcome());
        history.fault("stop-pause", "a client is paused", now);
        history.markAffected(List.of("web-1"));
        enter(request("c2"));
        assertEquals(Outcome.FAIL, new BoundedBypass(1).check(history).outcome());
    }

    @Test
    void earlierRequestsDoNotCountAsOvertaking() {
        int earlier = request("c2");
        int later = request("c1");
        enter(earlier);
        enter(later);
        assertEquals(
                "2 requests, each overtaken by at most 0 later requests",
                new BoundedBypass(1).check(history).message());
    }

    @Test
    void deadlockFreeFailsWhenARequestWaitsTooLongAfterTheLastAcquisition() {
        request("c1");
        enter(request("c2"));
        assertEquals(Outcome.PASS, new DeadlockFree(10, 10).check(history).outcome());
        history.invoke(1, "c2", "release", null, null, 20, 20);
        assertEquals(Outcome.FAIL, new DeadlockFree(10, 10).check(history).outcome());
    }

    @Test
    void totalConservedFailsWhenTheBalancesAddUpToAnotherTotal() {
        int transfer = history.invoke(0, "c1", "transfer", null, 1L, 1, 1);
        history.ok(transfer, List.of(100L, 99L), 2);
        assertEquals(Outcome.PASS, new TotalConserved(199).check(history).outcome());
        assertEquals(
                "c1 found 199 in total across all accounts, [100, 99], not 200",
                new TotalConserved(200).check(history).message());
    }
}
