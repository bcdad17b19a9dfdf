package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The calculation of a run's {@link LatencyBreakdown}s from the parts of its operations. The parts of a single operation are largely chance,
 * so a percentile averages the operations whose latency is closest to it.
 *
 * @param partsOf returns the parts of a successful operation by its index, or null if they are unknown
 */
record LatencySplit(List<Request> succeeded, List<Request> sent, IntFunction<long @Nullable []> partsOf) {
    /** The maximum number of operations that represent a percentile, not counting ties. */
    private static final int NEIGHBOURS = 100;

    /** The limit both for the percentage of all operations that represent a percentile, and for their difference in latency. */
    private static final int TOLERANCE_PERCENT = 2;

    private static final LatencyPart[] PARTS = LatencyPart.values();
    private static final int QUEUE = LatencyPart.CLIENT_QUEUE.index();

    /**
     * Splits the median, the 99th percentile and the mean; empty if no successful operation has known parts.
     *
     * @param latency the statistics of the successful requests
     */
    List<LatencyBreakdown> of(List<LatencyFigures> latency) {
        if (succeeded.stream().allMatch(request -> partsOf.apply(request.index()) == null)) {
            return List.of();
        }
        LatencyFigures all = latency.get(0);
        return List.of(
                split("p50", all.p50(), closest(succeeded, all.p50())),
                split("p99", all.p99(), closest(succeeded, all.p99())),
                split(LatencyBreakdown.MEAN, all.mean(), succeeded));
    }

    /** Splits the mean; null if no successful operation has known parts. */
    @Nullable
    LatencyBreakdown mean() {
        return succeeded.stream().allMatch(request -> partsOf.apply(request.index()) == null)
                ? null
                : split(LatencyBreakdown.MEAN, LatencyDistribution.of(succeeded).mean(), succeeded);
    }

    private static List<Request> closest(List<Request> operations, long nanos) {
        long[] distances = operations.stream()
                .mapToLong(operation -> Math.abs(operation.latency() - nanos))
                .filter(distance -> distance <= nanos / 100 * TOLERANCE_PERCENT)
                .toArray();
        Arrays.sort(distances);
        int count = Math.min(NEIGHBOURS, Math.max(1, operations.size() / 100 * TOLERANCE_PERCENT));
        long limit = distances[Math.min(count, distances.length) - 1];
        return operations.stream()
                .filter(operation -> Math.abs(operation.latency() - nanos) <= limit)
                .toList();
    }

    /** Scales the summed parts of some operations to a total in nanoseconds. The largest part takes what rounding loses. */
    private LatencyBreakdown split(String statistic, long total, List<Request> operations) {
        long[] nanos = new long[PARTS.length];

        for (Request operation : operations) {
            long[] parts = parts(operation);
            for (int part = 0; part < nanos.length; part++) {
                nanos[part] += parts[part];
            }
        }
        int largest = largest(nanos);
        long sum = Arrays.stream(nanos).sum();
        for (int part = 0; part < nanos.length; part++) {
            nanos[part] = BigInteger.valueOf(nanos[part])
                    .multiply(BigInteger.valueOf(total))
                    .divide(BigInteger.valueOf(Math.max(1, sum)))
                    .longValue();
        }
        nanos[largest] += total - Arrays.stream(nanos).sum();
        Map<String, Long> causes = new LinkedHashMap<>();
        for (LatencyPart part : PARTS) {
            causes.put(part.label(), nanos[part.index()]);
        }
        return new LatencyBreakdown(
                statistic,
                operations.size(),
                largest == QUEUE && !statistic.equals(LatencyBreakdown.MEAN) ? queuedBehind(operations.get(0)) : null,
                causes);
    }

    /** Returns the largest part of the request that kept a queued request's client busy the longest; null if there is none. */
    private @Nullable String queuedBehind(Request queued) {
        ToLongFunction<Request> overlap =
                each -> Math.min(each.endedAt(), queued.sentAt()) - Math.max(each.sentAt(), queued.dueAt());
        return sent.stream()
                .filter(each -> each.client().equals(queued.client()) && overlap.applyAsLong(each) > 0)
                .max(Comparator.comparingLong(overlap))
                .map(earlier -> earlier.succeeded() ? largestOnceSent(earlier) : LatencyBreakdown.FAILURES)
                .orElse(null);
    }

    private String largestOnceSent(Request operation) {
        long[] parts = parts(operation).clone();
        parts[QUEUE] = 0;
        return PARTS[largest(parts)].label();
    }

    private long[] parts(Request operation) {
        long[] parts = partsOf.apply(operation.index());
        if (parts == null) {
            parts = new long[PARTS.length];
            parts[QUEUE] = operation.sentAt() - operation.dueAt();
            parts[LatencyPart.UNATTRIBUTED.index()] = operation.endedAt() - operation.sentAt();
        }
        return parts;
    }

    private static int largest(long[] values) {
        int largest = 0;
        for (int i = 1; i < values.length; i++) {
            largest = values[i] > values[largest] ? i : largest;
        }
        return largest;
    }
}
