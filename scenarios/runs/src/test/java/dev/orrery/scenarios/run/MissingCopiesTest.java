package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The measured time for which blocks of {@code ring-fs} lack copies. */
final class MissingCopiesTest {
    /** Three servers store all three copies, so there is no other place for those of one that is down. */
    private static String evidence(String downtime) {
        String text = """
                name: missing-copies
                system: {name: ring-fs, nodes: 6, options: {dead-after: 20s}}
                duration: 5s
                workload: {name: files, clients: 20, rate: 200/s, keys: {count: 60}}
                faults:
                  - kill: {target: {nodes: [n5]}, restart-after: %s}
                    at: 2s
                """.formatted(downtime);
        Scenario scenario = Objects.requireNonNull(
                ScenarioReader.read("missing-copies", text).scenario(), text);
        return Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.LEAN).result().checks().stream()
                .filter(check -> check.name().equals("copies-restored"))
                .map(CheckVerdict::message)
                .findFirst()
                .orElse("");
    }

    @ParameterizedTest
    @CsvSource({"1ms, no block was under-replicated for long.*", "2s, 'some blocks were under-replicated for 1\\.8.*'"})
    void copiesAreMissingWhileTheirServerIsDown(String downtime, String expected) {
        String evidence = evidence(downtime);
        assertTrue(evidence.matches(expected), evidence);
    }
}
