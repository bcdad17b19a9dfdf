package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The result of a run lists refused membership changes, with their number and reason. */
final class RefusedChangeTest {
    private static final String SCENARIO = """
            name: refused
            system: {name: raft-kv, nodes: %d}
            duration: 16s
            workload: {name: register, clients: 1, rate: 1/s}
            faults: %s
            """;

    private static List<String> notFired(int nodes, String faults) throws IOException {
        String text = SCENARIO.formatted(nodes, faults);
        Scenario scenario = ScenarioReader.read("refused", text).scenario();
        assertNotNull(scenario);
        return Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.DEFAULT)
                .result()
                .plan()
                .neverFired();
    }

    @Test
    void serverNeededForAMajorityIsNotRemoved() throws IOException {
        assertEquals(
                List.of(
                        "f2: remove-node n3 was rejected 40 times: the new voters would be [n1, n2], of which n3 can reach 1,"
                                + " but 2 are needed"),
                notFired(
                        3,
                        "[{kill: {target: {nodes: [n2]}}, at: 3s}, {remove-node: {target: {nodes: [n3]}, leave-after: 1m}, at: 5s}]"));
    }

    @Test
    void lastServerIsNotRemoved() throws IOException {
        assertEquals(
                List.of("f1: remove-node n1 was rejected once: it is the last server"),
                notFired(1, "[{remove-node: {target: {nodes: [n1]}, leave-after: 1m}, at: 5s}]"));
    }
}
