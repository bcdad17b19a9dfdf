package dev.orrery.scenarios.result;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.latency.LatencyPart;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one latency statistic, which add up to it exactly.
 *
 * @param statistic {@code p50}, {@code p99} or {@value #MEAN}
 * @param operations the number of operations whose parts were averaged
 * @param parts the nanoseconds of each {@link LatencyPart}, by index
 * @param queuedBehind if the client queue is the largest part, what kept the clients busy: the label of a part of their earlier requests,
 *     or {@value #FAILURES}; otherwise, or if that is unknown, null
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record LatencyBreakdown(
        String statistic,
        int operations,
        List<Long> parts,
        @Nullable String queuedBehind) {
    /** The name of the mean of all successful operations. */
    public static final String MEAN = "mean";

    /** The cause of a client queue behind requests that did not succeed. */
    public static final String FAILURES = "failures";

    /** Copies the list. */
    public LatencyBreakdown {
        parts = List.copyOf(parts);
    }

    /** Returns a phrase that explains the client queue; empty unless the queue is the largest part and its cause is known. */
    public Optional<String> queueCause() {
        return Optional.ofNullable(queuedBehind)
                .map(cause -> "queued behind earlier requests "
                        + (cause.equals(FAILURES) ? "that failed or timed out" : "whose largest part was " + cause));
    }

    /** Returns the nanoseconds of a part. */
    public long nanos(LatencyPart part) {
        return parts.get(part.index());
    }

    /** Returns the latency in nanoseconds: the sum of all parts. */
    public long total() {
        return parts.stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the parts that took time, the largest first. */
    public List<LatencyPart> largestFirst() {
        return Arrays.stream(LatencyPart.values())
                .filter(part -> nanos(part) > 0)
                .sorted(Comparator.comparingLong(this::nanos).reversed())
                .toList();
    }
}
