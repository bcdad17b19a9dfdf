package dev.orrery.scenarios.run;

import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The calculation of a run's {@link LatencyBreakdown}s from the parts of its operations. The parts of a single operation are largely chance,
 * so a percentile averages the operations whose latency is closest to it.
 */
final class LatencySplit {
    /** The maximum number of operations that represent a percentile, not counting ties. */
    private static final int NEIGHBOURS = 100;

    /** The limit both for the percentage of all operations that represent a percentile, and for their difference in latency. */
    private static final int TOLERANCE_PERCENT = 2;

    private static final LatencyPart[] PARTS = LatencyPart.values();
    private static final int QUEUE = LatencyPart.CLIENT_QUEUE.index();

    /** The index after all parts, for the time of operations that did not succeed. */
    private static final int FAILED = PARTS.length;

    private final IntFunction<long @Nullable []> partsOf;

    /** By client, its completed operations in order. */
    private final Map<String, List<Request>> byClient = new LinkedHashMap<>();

    private final List<Request> succeeded;

    /** By the index of a request that waited in its client, the nanoseconds of that wait by cause. */
    private final Map<Integer, Map<String, Long>> queueCauses = new TreeMap<>();

    /**
     * Prepares the calculation.
     *
     * @param partsOf returns the parts of a successful operation by its index, or null if they are unknown
     */
    LatencySplit(RequestLedger ledger, List<Outage> outages, IntFunction<long @Nullable []> partsOf) {
        this.partsOf = partsOf;
        for (Request operation : ledger.sent()) {
            if (operation.isFinished()) {
                byClient.computeIfAbsent(operation.client(), client -> new ArrayList<>())
                        .add(operation);
            }
        }
        succeeded = ledger.only(Request::succeeded).due();
        long median = LatencyDistribution.of(succeeded.stream().mapToLong(Request::serviceTime))
                .median();
        List<Outage> total = outages.stream().filter(Outage::isTotal).toList();
        for (List<Request> ofClient : byClient.values()) {
            QueueCauses backlog = new QueueCauses(total, median);
            for (int i = 0; i < ofClient.size(); i++) {
                Request request = ofClient.get(i);
                // Most requests neither wait for another request nor delay one.
                if (request.sentAt() > request.dueAt()
                        || (i + 1 < ofClient.size() && ofClient.get(i + 1).dueAt() <= request.endedAt())) {
                    queueCauses.put(request.index(), backlog.add(request, onceSent(parts(request))));
                }
            }
        }
    }

    private static Map<String, Long> onceSent(long[] parts) {
        Map<String, Long> byLabel = new TreeMap<>();
        for (LatencyPart part : PARTS) {
            if (part.index() != QUEUE && parts[part.index()] > 0) {
                byLabel.put(part.label(), parts[part.index()]);
            }
        }
        return byLabel;
    }

    /**
     * Splits the median, the 99th percentile and the mean; empty if no operation succeeded.
     *
     * @param latency the statistics of the successful requests
     */
    List<LatencyBreakdown> of(List<LatencyFigures> latency) {
        if (succeeded.isEmpty()) {
            return List.of();
        }
        LatencyFigures all = latency.get(0);
        return List.of(
                split("p50", all.p50(), closest(succeeded, all.p50())),
                split("p99", all.p99(), closest(succeeded, all.p99())),
                split(LatencyBreakdown.MEAN, all.mean(), succeeded));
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
        Map<String, Long> queued = new TreeMap<>();
        for (Request operation : operations) {
            QueueCauses.addTo(queued, queueCauses.getOrDefault(operation.index(), Map.of()));
            long[] parts = parts(operation);
            for (int part = 0; part < nanos.length; part++) {
                nanos[part] += parts[part];
            }
        }
        int largest = largest(nanos);
        long sum = Arrays.stream(nanos).sum();
        for (int part = 0; part < nanos.length; part++) {
            nanos[part] = QueueCauses.scaled(nanos[part], sum, total);
        }
        nanos[largest] += total - Arrays.stream(nanos).sum();
        Map<String, Long> causes = onceSent(nanos);
        QueueCauses.addTo(causes, QueueCauses.scaled(queued, nanos[QUEUE]));
        return new LatencyBreakdown(
                statistic,
                operations.size(),
                Arrays.stream(nanos).boxed().toList(),
                largest == QUEUE && !statistic.equals(LatencyBreakdown.MEAN) ? queuedBehind(operations) : null,
                causes);
    }

    /** Returns what the clients did while some operations were queued; null if they had no request in progress for most of that time. */
    private @Nullable String queuedBehind(List<Request> operations) {
        long[] busy = new long[FAILED + 1];
        long queued = 0;
        for (Request waiting : operations.subList(0, Math.min(NEIGHBOURS, operations.size()))) {
            queued += waiting.sentAt() - waiting.dueAt();
            for (Request earlier : byClient.getOrDefault(waiting.client(), List.of())) {
                long overlap =
                        Math.min(earlier.endedAt(), waiting.sentAt()) - Math.max(earlier.sentAt(), waiting.dueAt());
                if (overlap > 0) {
                    addOverlap(busy, earlier, overlap);
                }
            }
        }
        if (Arrays.stream(busy).sum() <= queued / 2) {
            return null;
        }
        int cause = largest(busy);
        return cause == FAILED ? LatencyBreakdown.FAILURES : PARTS[cause].label();
    }

    /** Distributes some nanoseconds of an operation over its parts, in proportion to their size. */
    private void addOverlap(long[] busy, Request operation, long nanos) {
        if (!operation.succeeded()) {
            busy[FAILED] += nanos;
            return;
        }
        long[] parts = parts(operation);
        double fraction = (double) nanos / (operation.endedAt() - operation.sentAt());
        for (int part = 0; part < parts.length; part++) {
            busy[part] += part == QUEUE ? 0 : (long) (fraction * parts[part]);
        }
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
