package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.network.NetworkConfig.Distance;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import java.util.ArrayList;
import java.util.List;

/** Simplifies the network: without loss, duplicates or distances, and with constant latencies. */
final class SimplerNetwork {
    /** The median, as a share of 2<sup>64</sup>. */
    private static final long MEDIAN = 1L << 63;

    private static final long ROUNDING_NANOS = 10_000;

    /** The 99th percentile, as a share of 2<sup>64</sup>. */
    private static final long P99 = Long.divideUnsigned(-1L, 100) * 99;

    private SimplerNetwork() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        return oracle.keepFailing(
                scenario,
                least -> changes(least.network()).stream()
                        .map(simpler -> simpler.equals(least.network())
                                ? least
                                : NodeRemoval.withoutEmptyZones(least.withNetwork(simpler)))
                        .toList());
    }

    private static List<NetworkConfig> changes(NetworkConfig now) {
        List<NetworkConfig> changes = new ArrayList<>();
        changes.add(withoutLoss(now, now.latency(), now.distances()));
        changes.add(with(now, now.latency(), Probability.NEVER, now.duplicate(), now.distances()));
        changes.add(with(now, now.latency(), now.loss(), Probability.NEVER, now.distances()));
        changes.add(with(now, now.latency(), now.loss(), now.duplicate(), List.of()));
        changes.add(with(now, NetworkConfig.DEFAULT.latency(), now.loss(), now.duplicate(), List.of()));
        changes.add(with(now, median(now.latency()), now.loss(), now.duplicate(), median(now.distances())));
        // A timeout may need a slow network, even with constant latencies.
        changes.add(with(now, p99(now.latency()), now.loss(), now.duplicate(), median(now.distances())));
        return changes;
    }

    /** Returns the network without loss and duplicates, and with these latencies. */
    static NetworkConfig withoutLoss(NetworkConfig now, Distribution latency, List<Distance> distances) {
        return with(now, latency, Probability.NEVER, Probability.NEVER, distances);
    }

    /** Returns the network without loss and duplicates, and with the median as the constant latency of each link. */
    static NetworkConfig reliable(NetworkConfig now) {
        return withoutLoss(now, median(now.latency()), median(now.distances()));
    }

    /** Returns the median as a constant. */
    static Distribution median(Distribution latency) {
        return Distribution.constant(latency.sample(MEDIAN));
    }

    /** Returns the 99th percentile as a constant, rounded down to 10 us. */
    private static Distribution p99(Distribution latency) {
        long nanos = latency.sample(P99);
        return Distribution.constant(nanos - (nanos > ROUNDING_NANOS ? nanos % ROUNDING_NANOS : 0));
    }

    /** Returns the medians as constants. */
    static List<Distance> median(List<Distance> distances) {
        return distances.stream()
                .map(distance -> new Distance(distance.zone(), distance.other(), median(distance.latency())))
                .toList();
    }

    private static NetworkConfig with(
            NetworkConfig now,
            Distribution latency,
            Probability loss,
            Probability duplicate,
            List<Distance> distances) {
        return new NetworkConfig(latency, loss, duplicate, distances, now.deliveries());
    }
}
