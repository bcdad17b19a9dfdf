package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults of a scenario have their effect, and their executed plan is a scenario again. */
final class ExecutedFaultsTest {
    private static final String SCENARIO = """
            name: faults
            system: {name: raft-kv, nodes: 3}
            duration: 4s
            workload: {name: register, rate: 100/s}
            """;

    private static final String POWER_FAILURE = "{kill: {target: {mode: all}, restart-after: 500ms}, at: 2s}";

    private static RunResult run(String faults) throws IOException {
        String text = SCENARIO + faults;
        Scenario scenario = ScenarioReader.read("faults", text).scenario();
        assertNotNull(scenario, text);
        return Runs.run(Subject.of(scenario, text), new Seed(3), RunOptions.DEFAULT)
                .result();
    }

    private static List<String> failed(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .map(CheckVerdict::name)
                .toList();
    }

    @Test
    void powerFailureAfterIgnoredSyncsLosesACommittedEntry() throws IOException {
        assertEquals(List.of(), failed(run("faults: [" + POWER_FAILURE + "]")));
        assertEquals(
                List.of("leader-completeness"),
                failed(run("faults: [{disk-ignored-sync: {target: {mode: all}}, at: 1980ms, for: 100ms}, "
                        + POWER_FAILURE + "]")));
    }

    @Test
    void executedPlanOfASwizzleGivesTheSameRun() throws IOException {
        RunResult first = run("faults: [{clog: {strategy: swizzle, stagger: 500ms}, at: 1s, for: 1s}]");
        assertEquals(first.extent().digest(), run(first.plan().yaml()).extent().digest());
    }
}
