package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.network.NetworkConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces random deliveries and random link faults by explicit deliveries. It then removes those that the failure does not need: their
 * messages have the median latency.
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
        Scenario reliable = scenario.withNetwork(SimplerNetwork.reliable(scenario.network()));
        List<PlannedFault> others = scenario.faults().faults().stream()
                .filter(fault -> !hitsSingleMessages(fault))
                .toList();
        Optional<Scenario> pinned = others.size() == scenario.faults().faults().size()
                ? Optional.empty()
                : pinned(
                        ScenarioEdits.withFaults(reliable, others),
                        oracle.messages(scenario).since(0).toList(),
                        oracle);
        return pinned.or(() -> pinned(
                        reliable,
                        RunSize.hasRandomDeliveries(scenario)
                                ? oracle.run(scenario).deliveries()
                                : scenario.network().deliveries(),
                        oracle))
                .orElse(scenario);
    }

    /** Returns whether deliveries can express all effects of a fault. They cannot flip a bit, or make a message wait for another. */
    private static boolean hitsSingleMessages(PlannedFault planned) {
        return planned.fault().action() instanceof LinkFault.Impaired fault
                && !(fault.condition() instanceof LinkCondition.Narrow)
                && !(fault.condition() instanceof LinkCondition.Corrupting damage && !damage.detected());
    }

    /** Returns a reliable scenario with the deliveries that its failure needs; empty if they are too many, or do not reproduce it. */
    private static Optional<Scenario> pinned(Scenario reliable, List<Delivery> all, Oracle oracle) {
        NetworkConfig network = reliable.network();
        List<Delivery> unusual = all.stream()
                .filter(each -> !network.distances().isEmpty()
                        || !each.equals(each.taking(network.latency().sample(0), null)))
                .toList();
        Predicate<List<Delivery>> fails = some -> oracle.fails(with(reliable, some));
        if (unusual.size() > MAX_TRIED || !fails.test(unusual)) {
            return Optional.empty();
        }
        List<Delivery> least = DeltaDebugging.least(unusual, fails);
        return least.size() > Math.max(MAX_EXPLICIT, network.deliveries().size())
                ? Optional.empty()
                : Optional.of(with(reliable, simpler(least, fails)));
    }

    /** Gives each message the roundest latencies with which the scenario still fails, and removes needless duplicates. */
    private static List<Delivery> simpler(List<Delivery> pinned, Predicate<List<Delivery>> fails) {
        List<Function<Delivery, Stream<Delivery>>> changes = List.of(
                now -> Stream.ofNullable(now.again()).map(duplicate -> now.taking(now.after(), null)),
                now -> rounder(now.after()).map(time -> now.taking(time, now.again())),
                now -> rounder(now.again()).map(time -> now.taking(now.after(), time)));
        List<Delivery> simplest = pinned;
        for (int i = 0; i < pinned.size(); i++) {
            for (Function<Delivery, Stream<Delivery>> change : changes) {
                for (Delivery simpler : change.apply(simplest.get(i)).toList()) {
                    List<Delivery> candidate = new ArrayList<>(simplest);
                    candidate.set(i, simpler);
                    if (fails.test(candidate)) {
                        simplest = candidate;
                        break;
                    }
                }
            }
        }
        return simplest;
    }

    private static Stream<Long> rounder(@Nullable Long nanos) {
        return nanos == null
                ? Stream.empty()
                : Stream.concat(RoundDurations.below(nanos).stream(), RoundDurations.rounder(nanos).stream());
    }

    private static Scenario with(Scenario scenario, List<Delivery> explicit) {
        return scenario.withNetwork(scenario.network().withDeliveries(explicit));
    }
}
