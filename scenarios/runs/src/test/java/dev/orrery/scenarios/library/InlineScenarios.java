package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.Objects;

/** Runs of scenarios that are written in a test. */
final class InlineScenarios {
    private InlineScenarios() {}

    static RunResult run(long seed, String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("inline", text);
        Subject subject = Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text);
        return Runs.run(subject, new Seed(seed), RunOptions.DEFAULT).result();
    }

    static void assertPasses(long seed, String text) {
        RunResult result = run(seed, text);
        assertTrue(
                result.outcome().expected(),
                () -> "seed " + seed + ": " + result.outcome().reason());
    }
}
