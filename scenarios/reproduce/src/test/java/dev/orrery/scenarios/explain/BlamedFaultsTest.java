package dev.orrery.scenarios.explain;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.Collections;
import java.util.Comparator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An outage is blamed on the fault that caused it, whatever happened earlier. */
final class BlamedFaultsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{pause: leader, every: 3s, for: 1s}]",
                "[{partition: leader, every: 3s, for: 1s}]",
                "[{kill: leader, at: 8s, for: 1s}, {kill: follower, at: 5s, for: 1s}, {kill: leader, at: 2s, for: 1s}]",
                "[{kill: [n1, n2], at: 2s, for: 2s}, {kill: [n1, n2], at: 6s, for: 3s}]\nthresholds: {unavailable: '< 1s'}"
            })
    void onlyTheFaultOfTheLongestOutageIsNecessary(String faults) {
        String text = "name: blame\nsystem: {name: raft-kv, nodes: 3}\nduration: 11s\nwarm-up: 1s\n"
                + "workload: {name: register, rate: 20/s}\nfaults: " + faults;
        Subject subject =
                Subject.of(requireNonNull(ScenarioReader.read("blame", text).scenario()), text);
        for (int seed = 1; seed <= 3; seed++) {
            Explanation found = new RunExplainer(2, 1, RunExplainer.Depth.ESTIMATES, Progress.NONE)
                    .explain(subject, new Seed(seed))
                    .orElseThrow();

            assertEquals(
                    Collections.max(found.result().outages(), Comparator.comparingLong(Outage::length))
                            .faults(),
                    requireNonNull(found.ablation()).faults().stream()
                            .filter(Ablation.Single::necessary)
                            .map(Ablation.Single::id)
                            .toList(),
                    "seed " + seed);
        }
    }
}
