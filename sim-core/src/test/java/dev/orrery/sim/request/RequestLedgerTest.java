package dev.orrery.sim.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.request.Request.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestLedgerTest {
    private final RequestLedger ledger = RequestLedger.of(
            List.of(
                    request("scan", 5000, Outcome.OK),
                    request("scan", 5000, Outcome.OK),
                    request("read", 10, Outcome.OK),
                    request("read", 1, Outcome.FAILED),
                    request("read", 3000, Outcome.FAILED),
                    request("write", 1, Outcome.FAILED)),
            Long.MAX_VALUE);

    @Test
    void slowFailureRaisesAPercentileAndQuickFailureDoesNotLowerIt() {
        LatencyDistribution reads = LatencyDistribution.of(ledger.timedByName().getOrDefault("read", List.of()));
        assertEquals(List.of(10L, 3000L), List.of(reads.quantile(0.1), reads.quantile(0.9)));
    }

    @Test
    void meanIsTheLargerOfItsValuesForAllRequestsAndForTheSuccesses() {
        assertEquals(3336, LatencyDistribution.of(ledger.timed()).mean());
    }

    @Test
    void earlierBacklogDoesNotRaiseTheThroughputAboveTheLoad() {
        Request onTime = new Request(2, "c", "read", null, 15, 15, 16, Long.MAX_VALUE, 0, Outcome.OK, 1);
        List<Request> requests = List.of(request("read", 11, Outcome.LATE), request("read", 12, Outcome.LATE), onTime);
        assertEquals(1, RequestLedger.of(requests, 20).between(10, 20).responses());
        assertEquals(3, RequestLedger.of(requests, 20).responses());
    }

    private static Request request(String name, long latency, Outcome outcome) {
        return new Request(0, "c", name, null, 0, 0, latency, Long.MAX_VALUE, 0, outcome, 1);
    }
}
