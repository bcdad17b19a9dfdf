package dev.orrery.scenarios.run.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The runs without faults that a sweep needs. */
final class ControlRunTest {
    @Test
    void storedExamplesReuseTheControlRunsOfTheirSeeds() {
        String text = "{name: x, system: raft-kv, duration: 1s, workload: register}";
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("x", text).scenario());
        List<Long> runs = new ArrayList<>();
        Rerun counting = (changed, maxEvents) -> {
            Seed seed = changed.seed().orElseThrow();
            runs.add(seed.value());
            return new Rerun.Result(
                    Runs.run(Subject.of(changed, text), seed, RunOptions.LEAN).result(), List.of());
        };

        for (long seed : List.of(7001L, 7002L, 7001L, 7002L)) {
            assertEquals(Optional.empty(), new ControlRun(scenario, new Seed(seed), true, counting).objection());
        }

        assertEquals(List.of(7001L, 7002L), runs);
    }
}
