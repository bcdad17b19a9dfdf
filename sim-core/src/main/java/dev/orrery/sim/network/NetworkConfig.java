package dev.orrery.sim.network;

import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour of all links while no fault is active.
 *
 * @param latency latency of one message, in nanoseconds
 * @param loss probability that a message is lost
 * @param duplicate probability that a message arrives twice, the second time with its own latency
 * @param distances latencies between zones, instead of {@code latency}; the first that matches a link applies
 * @param deliveries explicit outcomes for individual messages, instead of random outcomes; if two apply to the same message, the later
 *     entry wins
 */
public record NetworkConfig(
        Distribution latency,
        Probability loss,
        Probability duplicate,
        List<Distance> distances,
        List<Delivery> deliveries) {
    /** A reliable network with a constant latency of 1 ms. */
    public static final NetworkConfig DEFAULT =
            new NetworkConfig(Distribution.constant(1_000_000), Probability.NEVER, Probability.NEVER);

    /**
     * The latency between the nodes of two zones, in both directions.
     *
     * @param zone the first zone
     * @param other the second zone, or the same zone for links within a zone
     * @param latency latency of one message, in nanoseconds
     */
    public record Distance(String zone, String other, Distribution latency) {
        boolean joins(@Nullable String from, @Nullable String to) {
            return (zone.equals(from) && other.equals(to)) || (zone.equals(to) && other.equals(from));
        }
    }

    /** Creates a configuration from copies of the lists. */
    public NetworkConfig {
        distances = List.copyOf(distances);
        deliveries = List.copyOf(deliveries);
    }

    /** Creates a configuration in which each message's delivery outcome is random. */
    public NetworkConfig(Distribution latency, Probability loss, Probability duplicate, List<Distance> distances) {
        this(latency, loss, duplicate, distances, List.of());
    }

    /** Creates a configuration in which all links have the same latency. */
    public NetworkConfig(Distribution latency, Probability loss, Probability duplicate) {
        this(latency, loss, duplicate, List.of());
    }

    /** Returns the latency of a link from one zone to another; null stands for a node without a zone. */
    Distribution latency(@Nullable String from, @Nullable String to) {
        for (Distance distance : distances) {
            if (distance.joins(from, to)) {
                return distance.latency;
            }
        }
        return latency;
    }

    /** Returns this network with other explicit deliveries. */
    public NetworkConfig withDeliveries(List<Delivery> other) {
        return new NetworkConfig(latency, loss, duplicate, distances, other);
    }
}
