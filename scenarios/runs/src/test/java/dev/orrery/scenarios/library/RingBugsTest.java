package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the planted bugs of the store on the hash ring have the effects that their scenarios describe. */
final class RingBugsTest {

    static List<String> names() {
        return Library.names().stream()
                .filter(name -> name.startsWith("bugs/ring-"))
                .toList();
    }

    private static RunResult run(String name) throws IOException {
        try (InputStream in = Library.open(name)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            ScenarioReader.Reading reading = ScenarioReader.read(name, text);
            assertNotNull(reading.scenario());
            return Runs.run(Subject.of(reading.scenario(), text), new Seed(1), RunOptions.LEAN)
                    .result();
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void plantedBugViolatesItsExpectedCheck(String name) throws IOException {
        RunResult result = run(name);
        assertTrue(result.outcome().expected(), name + ": " + result.outcome().reason() + result.checks());
    }
}
