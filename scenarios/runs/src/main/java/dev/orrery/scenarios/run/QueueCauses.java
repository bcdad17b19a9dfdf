package dev.orrery.scenarios.run;

import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.request.Request;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The causes of one client's backlog. The backlog grows because of the requests that the client handled meanwhile, and it keeps those causes
 * while it drains. So the last request of a backlog is still attributed to the stall that started it.
 */
final class QueueCauses {

    private static final String QUEUE = LatencyPart.CLIENT_QUEUE.label();

    /** The multiple of the median that a request must take to count as stalled. Behind faster requests, a backlog means too few clients. */
    private static final int STALL_FACTOR = 3;

    private final List<Outage> outages;
    private final long median;

    /** The nanoseconds by cause for which the latest request of the load waited. */
    private Map<String, Long> backlog = Map.of();

    /** The nanoseconds by cause that have passed since that request was sent. */
    private final Map<String, Long> busy = new TreeMap<>();

    private long freeAt = -1;

    /** Starts without a backlog. The median is the usual service time of a request in nanoseconds. */
    QueueCauses(List<Outage> outages, long median) {
        this.outages = outages;
        this.median = median;
    }

    /**
     * Adds the client's next request, and returns the nanoseconds by cause for which it waited in the client.
     *
     * @param parts the nanoseconds by cause after it was sent
     */
    Map<String, Long> add(Request request, Map<String, Long> parts) {
        long queued = request.sentAt() - request.dueAt();
        // A request that follows from the previous one, such as the release of a lock, does not end the backlog.
        if (queued > 0 || request.dueAt() != freeAt) {
            long idle = request.sentAt() - Math.max(freeAt, request.dueAt());
            long inherited = Math.min(queued - idle, sum(backlog));
            backlog = scaled(backlog, inherited);
            addTo(backlog, scaled(busy, queued - idle - inherited));
            addPeriod(backlog, request.sentAt() - idle, request.sentAt(), Map.of());
            busy.clear();
        }
        boolean isStalled = request.serviceTime() > STALL_FACTOR * median;
        addPeriod(
                busy,
                request.sentAt(),
                request.endedAt(),
                !isStalled ? Map.of() : request.succeeded() ? parts : Map.of(LatencyBreakdown.FAILURES, 1L));
        freeAt = request.endedAt();
        return queued == 0 ? Map.of() : backlog;
    }

    /** Attributes a period to the outage that covers it, and the rest of it in proportion to other causes. */
    private void addPeriod(Map<String, Long> causes, long from, long to, Map<String, Long> others) {
        long inOutage = 0;
        for (Outage outage : outages) {
            inOutage += Math.max(0, Math.min(to, outage.to()) - Math.max(from, outage.from()));
        }
        addTo(causes, Map.of(LatencyBreakdown.OUTAGE, inOutage));
        addTo(causes, scaled(others, to - from - inOutage));
    }

    static void addTo(Map<String, Long> sums, Map<String, Long> more) {
        more.forEach((cause, nanos) -> sums.merge(cause, nanos, Long::sum));
    }

    /** Divides a total in proportion to some times, exactly. Without any time, the total is client queue. Omits zeros. */
    static Map<String, Long> scaled(Map<String, Long> times, long total) {
        Map<String, Long> scaled = new TreeMap<>();
        if (total == 0) {
            return scaled;
        }
        long sum = sum(times);
        times.forEach((cause, nanos) -> scaled.put(cause, scaled(nanos, sum, total)));
        String largest = sum == 0
                ? QUEUE
                : Collections.max(times.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
        scaled.merge(largest, total - sum(scaled), Long::sum);
        scaled.values().removeIf(nanos -> nanos == 0);
        return scaled;
    }

    /** Returns the same fraction of a total that a part has of a sum, rounded down. */
    static long scaled(long part, long sum, long total) {
        return BigInteger.valueOf(part)
                .multiply(BigInteger.valueOf(total))
                .divide(BigInteger.valueOf(Math.max(1, sum)))
                .longValue();
    }

    private static long sum(Map<String, Long> times) {
        return times.values().stream().mapToLong(Long::longValue).sum();
    }
}
