package dev.orrery.scenarios.result;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.util.ArrayList;
import java.util.List;

/**
 * Latency statistics, in nanoseconds from the time at which each operation was due. The values are exact: a quantile is the
 * smallest latency that at least that fraction of the operations did not exceed.
 *
 * @param f the operation name, or {@value #ALL}
 * @param count the number of operations, at least 1
 * @param mean the mean, rounded down
 */
public record LatencyFigures(String f, long count, long p50, long p90, long p99, long p999, long max, long mean) {

    /** The name for all operations together. */
    public static final String ALL = "all";

    /** Returns the statistics for all successful operations, followed by the statistics per operation name; empty if none succeeded. */
    public static List<LatencyFigures> of(History history) {
        return of(history.operations());
    }

    /** Returns the overall and per-name statistics for the successful operations in a list; empty if none succeeded. */
    public static List<LatencyFigures> of(List<Operation> operations) {
        List<Request> successful = HistoryRequests.of(operations, 0).stream()
                .filter(Request::succeeded)
                .toList();
        return of(RequestLedger.of(successful, Long.MAX_VALUE));
    }

    /** Returns the overall and per-name statistics for a ledger's requests, successful or not; empty if none has a latency. */
    public static List<LatencyFigures> of(RequestLedger ledger) {
        List<Request> timed = ledger.timed();
        List<LatencyFigures> figures = new ArrayList<>();
        if (!timed.isEmpty()) {
            figures.add(of(ALL, timed));
            ledger.timedByName().forEach((name, requests) -> figures.add(of(name, requests)));
        }
        return figures;
    }

    private static LatencyFigures of(String name, List<Request> requests) {
        return of(name, LatencyDistribution.of(requests));
    }

    /** Returns the statistics of at least one latency. */
    public static LatencyFigures of(String name, LatencyDistribution all) {
        return new LatencyFigures(
                name,
                all.count(),
                all.median(),
                all.quantile(0.9),
                all.quantile(0.99),
                all.quantile(0.999),
                all.max(),
                all.mean());
    }
}
