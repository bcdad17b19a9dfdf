package dev.orrery.scenarios.run.measure;

import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.workload.Load;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The requests that the clients of a closed loop did not send while they waited in an outage or for a timeout. At worst, each would have
 * fared like the request that held up its client.
 *
 * @param heldUp the indices of the requests that waited in an outage
 * @param paceNanos the usual time from one request of a client to its next
 */
public record UnsentRequests(Set<Integer> heldUp, long paceNanos) {
    /** The reason for a range that covers these requests. */
    public static final String REASON =
            "clients with 'think' send nothing during an outage: use 'rate', or limit 'unavailable'";

    /** The value for an open loop, in which every request is due anyway. */
    static final UnsentRequests NONE = new UnsentRequests(Set.of(), Long.MAX_VALUE);

    /** The shortest pace, which clients have without a pause and without any success. */
    private static final long MIN_PACE_NANOS = 1_000;

    static UnsentRequests of(MeasuredRequests requests, Load.Closed load) {
        long usual = LatencyDistribution.of(
                        requests.ledger().only(Request::succeeded).all())
                .median();
        return new UnsentRequests(
                requests.outages().noticeable().stream()
                        .flatMap(outage -> requests.outages().during(outage).stream())
                        .map(Request::index)
                        .collect(Collectors.toSet()),
                Math.max(MIN_PACE_NANOS, load.think().mean() + usual));
    }

    /** Returns the number of requests that a client would have sent while it waited for a request. */
    long behind(Request request) {
        boolean hasWaited = request.timedOut() || (!heldUp.isEmpty() && heldUp.contains(request.index()));
        return hasWaited ? request.latency() / paceNanos : 0;
    }

    /** Returns a request as an entry that also stands for the requests behind it. */
    Request addTo(Request request) {
        long behind = behind(request);
        return behind == 0 ? request : request.counted(request.count() + behind);
    }
}
