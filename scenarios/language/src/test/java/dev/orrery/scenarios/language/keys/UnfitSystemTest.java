package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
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
    void oneElectionTimeoutForAllServersGivesAWarning() {
        String scenario = "name: x\nsystem: {name: %s, options: {election-timeout: %s}}\nworkload: {name: register}";
        for (String system : List.of("raft-kv", "multi-paxos-kv")) {
            assertTrue(problem(scenario.formatted(system, "1s..1s")).contains("start elections simultaneously"));
            assertEquals(List.of(), problems(scenario.formatted(system, "1s")));
        }
    }

    private static List<ProblemCode> codes(String system, String rest) {
        return problems("name: x\nsystem: {" + system + "}\nworkload: {name: register}\n" + rest).stream()
                .map(Problem::code)
                .toList();
    }

    @Test
    void faultInTheWarmUpGivesAWarning() {
        List<ProblemCode> warning = List.of(ProblemCode.FAULT_IN_WARM_UP);
        assertEquals(warning, codes("like: etcd-3.5", "faults: [{kill: {}, at: 2s}]"));
        assertEquals(warning, codes("name: raft-kv", "warm-up: 3s\nfaults: [{pause: {}, every: 2s, for: 1s}]"));
        assertEquals(List.of(), codes("like: etcd-3.5", "warm-up: 2s\nfaults: [{kill: {}, at: 2s}]"));
        assertEquals(List.of(), codes("like: etcd-3.5", "faults: [{delay: {by: 1ms}, at: 0s, for: 60s}]"));
    }

    @Test
    void wipedVoterGivesAWarningUnlessAFailureIsExpected() {
        String wipe = "faults: [{kill: {disk: wipe, restart-after: 1s}, at: 2s}]";
        assertEquals(List.of(ProblemCode.NEEDS_STABLE_STORAGE), codes("name: raft-kv", wipe));
        assertEquals(List.of(), codes("name: raft-kv", wipe + "\nexpect: term-monotonic"));
        assertEquals(List.of(), codes("name: raft-kv", wipe.replace("wipe", "keep")));
        assertEquals(List.of(), codes("name: primary-copy", wipe));
    }

    @Test
    void latencyOfAnOperationOutsideTheMixGivesAWarning() {
        assertEquals(
                List.of(ProblemCode.NEVER_APPLIES), codes("name: raft-kv", "thresholds: {delete-latency.max: < 1s}"));
        assertEquals(List.of(), codes("name: raft-kv", "thresholds: {cas-latency.max: < 1s}"));
    }

    @Test
    void healedCoreMayContainAServerThatAFaultAdds() {
        String plan = "faults: [{replace-node: {node: n1}, at: 1s}]\nheal: {at: 4s, core: [n2, n4]}";
        assertEquals(List.of(), codes("name: raft-kv, nodes: 3", plan));
        assertEquals(List.of(ProblemCode.UNKNOWN_NODE), codes("name: raft-kv, nodes: 3", plan.replace("n4", "n5")));
    }
}
