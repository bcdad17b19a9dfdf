package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import java.util.function.BiFunction;

/** The dimensions in which a failing scenario is reduced, in the order in which they are tried. */
enum Reduction {
    DURATION("duration", ShorterRun::reduce),
    ORDER("order", SimplerSchedule::reduce),
    FAULTS("faults", FewerFaults::reduce),
    OPTIONAL_FAULTS("another seed", OtherSeeds.WithoutOptionalFaults::reduce),
    HEAL("heal", FewerFaults::withoutHeal),
    OPTIONS("options", FewerOptions::reduce),
    SERVERS("servers", FewerServers::reduce),
    FAULT_DETAILS("fault targets, times and durations", SimplerFaults::reduce),
    CLIENTS("clients", FewerClients::reduce),
    CLOCKS_AND_DISKS("clocks and disks", SimplerClocksAndDisks::reduce),
    WORKLOAD("workload", SimplerWorkload::reduce),
    OPERATIONS("operations", FewerOperations::reduce),
    NETWORK("network", SimplerNetwork::reduce),
    DELIVERIES("deliveries", ExplicitDeliveries::reduce),
    ENVIRONMENT("environment, under another seed", OtherSeeds.SmallerScenario::reduce),
    SHAPES("servers, partitions and network, under another seed", SimplerShapes::reduce);

    final String dimension;

    /** The search for a smaller scenario that still fails. It returns the same scenario if it finds none. */
    @SuppressWarnings("ImmutableEnumChecker") // Each is a static method.
    final BiFunction<Scenario, Oracle, Scenario> search;

    Reduction(String dimension, BiFunction<Scenario, Oracle, Scenario> search) {
        this.dimension = dimension;
        this.search = search;
    }
}
