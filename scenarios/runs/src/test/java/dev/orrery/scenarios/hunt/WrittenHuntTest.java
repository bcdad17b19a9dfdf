package dev.orrery.scenarios.hunt;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import org.junit.jupiter.api.Test;

/** A hunt that is written and read again gives the same runs. */
final class WrittenHuntTest {
    @Test
    void optionThatIsSetToItsDefaultStaysFixed() {
        Scenario original = read(
                "name: fixed\nsystem: {name: load-balancer, options: {policy: round-robin}}\nworkload: requests\nduration: 2s\nhunt: true");
        Scenario copy = read(ScenarioWriter.write(original));

        for (int seed = 0; seed < 8; seed++) {
            assertEquals(digest(original, seed), digest(copy, seed), "seed " + seed);
        }
    }

    private static Scenario read(String text) {
        return requireNonNull(ScenarioReader.read("fixed", text).scenario());
    }

    private static long digest(Scenario scenario, long seed) {
        return Runs.run(Subject.of(scenario, ""), new Seed(seed), RunOptions.LEAN)
                .result()
                .extent()
                .digest();
    }
}
