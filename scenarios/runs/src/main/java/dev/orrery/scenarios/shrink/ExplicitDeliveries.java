package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.network.NetworkConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces random deliveries by explicit ones, and then removes those that the failure does not need: their messages
 * have the median latency.
 */
final class ExplicitDeliveries {
    /**
     * The maximum number of explicit deliveries; with more, a scenario is not easier to read than with a random
     * network.
     */
    private static final int MAX_EXPLICIT = 40;

    /** The maximum number of messages to try; with more, it takes too many runs to find those that matter. */
    private static final int MAX_TRIED = 5_000;

    private ExplicitDeliveries() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        List<Delivery> all = scenario.network().deliveries();
        NetworkConfig reliable = SimplerNetwork.reliable(scenario.network());
        boolean random = RunSize.hasRandomDeliveries(scenario);
        if (random) {
            all = oracle.run(scenario).deliveries();
            if (all.size() > MAX_TRIED || !oracle.fails(with(scenario, reliable, all))) {
                return scenario;
            }
        }
        List<Delivery> least = DeltaDebugging.least(all, explicit -> oracle.fails(with(scenario, reliable, explicit)));
        if (random && least.size() > MAX_EXPLICIT) {
            return scenario;
        }
        return with(scenario, reliable, rounder(least, scenario, reliable, oracle));
    }

    /** Replaces the latency of each message by the roundest one with which the scenario still fails. */
    private static List<Delivery> rounder(
            List<Delivery> explicit, Scenario scenario, NetworkConfig reliable, Oracle oracle) {
        List<Delivery> rounded = new ArrayList<>(explicit);
        for (int i = 0; i < rounded.size(); i++) {
            Delivery now = rounded.get(i);
            if (now.after() == null) {
                continue;
            }
            List<Long> times = new ArrayList<>(RoundDurations.below(now.after()));
            times.addAll(RoundDurations.rounder(now.after()));
            for (long time : times) {
                List<Delivery> candidate = new ArrayList<>(rounded);
                candidate.set(i, new Delivery(now.from(), now.to(), now.kind(), now.number(), time, now.again()));
                if (oracle.fails(with(scenario, reliable, candidate))) {
                    rounded = candidate;
                    break;
                }
            }
        }
        return rounded;
    }

    private static Scenario with(Scenario scenario, NetworkConfig reliable, List<Delivery> explicit) {
        return scenario.withNetwork(reliable.withDeliveries(explicit));
    }
}
