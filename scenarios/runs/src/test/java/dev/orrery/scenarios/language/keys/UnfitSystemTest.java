package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scenarios whose answer would mislead, since the system is not as their author assumes. */
final class UnfitSystemTest {

    private static List<Problem> problems(String text) {
        return ScenarioReader.read("x.yaml", text).problems();
    }

    private static String problem(String text) {
        List<Problem> problems = problems(text);
        assertEquals(1, problems.size(), problems::toString);
        return problems.get(0).toString();
    }

    @Test
    void linearizabilityOfAStoreThatKeepsSiblingsGivesAWarning() {
        String scenario = "name: x\nsystem: {name: dynamo-kv}\nworkload: {name: %s, mix: {read: 1, write: 1}}%s";
        assertTrue(
                problem(scenario.formatted("register", "")).matches(".*UNFIT_CHECK.*use the workload mv-register.*"));
        assertEquals(List.of(), problems(scenario.formatted("register", "\nchecks: [convergence]\nheal: {at: 1s}")));
        assertEquals(List.of(), problems(scenario.formatted("mv-register", "")));
    }

    @Test
    void unservedOperationNamesTheWorkloadsThatTheSystemServes() {
        assertTrue(problem("name: x\nsystem: {name: dynamo-kv}\nworkload: {name: register}")
                .contains("it supports the workloads mv-register"));
    }

    @Test
    void slowDiskThatALeaderDoesNotWaitForGivesAWarning() {
        String scenario = """
                name: x
                system: {name: raft-kv, options: {max-entries: 9%s}}
                workload: {name: register}
                faults: [{disk-slow: {target: {%s}, factor: 9}, at: 1s, for: 1s}]
                """;
        assertTrue(problem(scenario.formatted("", "role: leader")).contains("async-storage: false"));
        assertEquals(List.of(), problems(scenario.formatted("", "mode: all")));
        assertEquals(List.of(), problems(scenario.formatted(", async-storage: true", "role: leader")));
        assertEquals(List.of(), problems(scenario.formatted(", async-storage: false", "role: leader")));
    }

    @Test
    void oneElectionTimeoutForAllServersGivesAWarning() {
        String scenario = "name: x\nsystem: {name: %s, options: {election-timeout: %s}}\nworkload: {name: register}";
        for (String system : List.of("raft-kv", "multi-paxos-kv")) {
            assertTrue(problem(scenario.formatted(system, "1s..1s")).contains("start elections simultaneously"));
            assertEquals(List.of(), problems(scenario.formatted(system, "1s")));
        }
    }
}
