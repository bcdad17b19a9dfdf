package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.Arrays;
import java.util.List;

/** Options that several studies of consistent hashing share. */
final class PlacementOptions {
    private static final List<String> NAMES =
            Arrays.stream(Algorithm.values()).map(Algorithm::toString).toList();

    private PlacementOptions() {}

    /** Returns the option for the algorithms to compare. */
    static Option<List<String>> algorithms(String defaultValue) {
        return Option.several(Option.choice("algorithms", "ring", NAMES, "Algorithms to compare."), defaultValue);
    }

    static Option<Long> nodes(long defaultValue) {
        return Option.count("nodes", defaultValue, 2, 10_000, "Number of nodes.");
    }

    static Option<Long> keys(long defaultValue) {
        return Option.count("keys", defaultValue, 100, 100_000_000, "Number of keys.");
    }

    static List<Algorithm> of(Options options, Option<List<String>> algorithms) {
        return options.get(algorithms).stream()
                .map(name -> Algorithm.named(name).orElseThrow())
                .toList();
    }
}
