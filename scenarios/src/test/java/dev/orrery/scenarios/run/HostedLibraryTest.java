package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** MicroRaft, a library that knows nothing of the simulator, runs under it: correctly, with one bug that was found this way, and with the fix of another. */
final class HostedLibraryTest {
    private static final Path CASES = Path.of("../examples/microraft");

    private static RunResult run(String text, long seed) {
        Scenario scenario = ScenarioReader.read("microraft", text).scenario();
        assertNotNull(scenario);
        return Runs.run(Subject.of(scenario, text), scenario.seed().orElse(new Seed(seed)), RunOptions.LEAN)
                .result();
    }

    private static String read(String name) throws IOException {
        return Files.readString(CASES.resolve(name), StandardCharsets.UTF_8);
    }

    private static void assertExpected(RunResult result) {
        assertTrue(result.outcome().expected(), result.checks()::toString);
    }

    @Test
    void registersStayLinearizableAndReplicasBecomeEqualUnderRandomFaults() throws IOException {
        String scenario = read("random-faults.yaml");
        RunResult result = run(scenario, 1);
        assertExpected(result);
        assertEquals(
                result.extent().digest(), run(scenario, 1).extent().digest(), "the same seed must give the same run");
    }

    @Test
    void serverWhosePreVoteWasInterruptedCanStillBecomeLeader() throws IOException {
        assertExpected(run(read("pre-vote-never-ends.yaml"), 0));
    }

    @Test
    void clockThatIsSetBackHidesADeadLeader() throws IOException {
        String scenario = read("clock-set-back.yaml");
        assertExpected(run(scenario, 0));
        assertExpected(run(
                scenario.replace("nodes: 3", "nodes: 3, options: {clock: monotonic}")
                        .replace("expect: availability", "expect: pass"),
                0));
    }
}
