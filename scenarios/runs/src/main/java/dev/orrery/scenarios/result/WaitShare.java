package dev.orrery.scenarios.result;

import dev.orrery.sim.latency.Wait;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A place at which some requests waited.
 *
 * @param node the name of the node; empty if the requests were in their clients
 * @param role the node's role at that time, or {@code down} or {@code paused}; empty if it had none
 * @param timer the timer that ended this wait with another attempt; empty if none did
 * @param weight the sum of the requests' shares of their own waits, in which a whole request has {@value #REQUEST}
 */
public record WaitShare(Wait.Kind kind, String node, String role, String timer, long weight) {
    /** The weight of one request, however long it waited. */
    public static final long REQUEST = 1_000_000;

    /** The name of the timer of {@link dev.orrery.sim.node.Host#request}. */
    public static final String REQUEST_TIMER = "request";

    /** Returns the sum for each place, the largest first. */
    public static List<WaitShare> sum(Stream<WaitShare> shares) {
        Map<WaitShare, Long> sums = new LinkedHashMap<>();
        shares.forEach(share -> sums.merge(share.weighing(0), share.weight, Long::sum));
        return sums.entrySet().stream()
                .map(sum -> sum.getKey().weighing(sum.getValue()))
                .sorted(Comparator.comparingLong(WaitShare::weight).reversed())
                .toList();
    }

    private WaitShare weighing(long other) {
        return new WaitShare(kind, node, role, timer, other);
    }

    /** Returns the total weight of some shares. */
    public static long total(List<WaitShare> shares) {
        return shares.stream().mapToLong(WaitShare::weight).sum();
    }
}
