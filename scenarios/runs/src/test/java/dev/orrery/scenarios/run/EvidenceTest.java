package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Runs with seed 1 whose verdicts and explanations must match what happened. */
final class EvidenceTest {
    private static RunResult run(RunOptions options, String... lines) {
        String text = "name: x\n" + String.join("\n", lines);
        ScenarioReader.Reading reading = ScenarioReader.read("x", text);
        assertEquals(List.of(), reading.errors());
        return Runs.run(Subject.of(Objects.requireNonNull(reading.scenario()), text), new Seed(1), options)
                .result();
    }

    private static CheckVerdict check(String name, String... lines) {
        return run(RunOptions.LEAN, lines).checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void readYourWritesNeedsOverlappingQuorums() {
        for (String conflicts : List.of("siblings", "server-clock")) {
            for (int quorum = 1; quorum <= 2; quorum++) {
                CheckVerdict check = check(
                        "read-your-writes",
                        "system: {name: dynamo-kv, options: {ask: quorum, conflicts: %s, read-quorum: %s, write-quorum: %s}}"
                                .formatted(conflicts, quorum, quorum),
                        "workload: {name: mv-register, keys: {count: 2}}",
                        "network: {latency: 1ms..5ms}",
                        "duration: 3s",
                        "checks: [read-your-writes]");
                assertEquals(quorum == 2 ? Verdict.PASS : Verdict.FAIL, check.verdict(), "seed 1: " + check);
            }
        }
    }

    @Test
    void replacementThatCannotCompleteNamesTheQuorumAndTheLostOwner() {
        String scenario = """
                system: {name: dynamo-kv, nodes: 5, options: {partitions: 16, read-quorum: %s, write-quorum: 3}}
                duration: 4s
                workload: {name: mv-register, rate: 20/s}
                faults: [{replace-node: {node: n1}, at: 1s}]
                heal: {at: 2s, core: all, converge-within: 2s}""";
        CheckVerdict stuck = check("convergence", scenario.formatted(1));
        assertEquals(Verdict.FAIL, stuck.verdict(), "seed 1");
        assertTrue(stuck.message().matches(".*read-quorum 1.*3 of 3.*n1.*"), stuck::message);
        assertEquals(Verdict.PASS, check("convergence", scenario.formatted(2)).verdict(), "seed 1");
    }

    @Test
    void restartIsNoNewTermAndAWipeSuggestsAReplacement() {
        String scenario = """
                system: {name: raft-kv, nodes: 3}
                duration: 2s
                workload: {name: register, rate: 20/s}
                faults: [{kill: {role: follower, disk: %s, restart-after: 100ms}, at: 1s}]""";
        String counts = check("term-monotonic", scenario.formatted("keep")).message();
        assertEquals("3 1", counts.replaceAll("\\D+", " ").strip(), "terms and restarts of seed 1");
        CheckVerdict wiped = check("term-monotonic", scenario.formatted("wipe"));
        assertEquals(Verdict.FAIL, wiped.verdict(), "seed 1");
        assertTrue(wiped.message().contains("replace-node"), wiped::message);
    }

    @Test
    void idleLeaderIsNotBlamedForAClientThatWaitsForAPausedServer() {
        String outages = run(
                        RunOptions.DEFAULT,
                        "system: {name: raft-kv, nodes: 3}",
                        "duration: 4s",
                        "warm-up: 1s",
                        "workload: {name: register, clients: 1, rate: 1/s}",
                        "faults: [{pause: {role: leader}, at: 1500ms, for: 2s}]")
                .impact()
                .toString();
        assertTrue(outages.contains("node=n2, role=paused"), outages);
        assertFalse(outages.contains("pending"), outages);
    }

    @Test
    void requestCounterSurvivesARestart() {
        List<Long> counts = new ArrayList<>();
        Observer observer = new Observer() {
            @Override
            public void state(NodeId node, String name, long value, long at) {
                if (node.name().equals("n2") && name.equals("requests")) {
                    counts.add(value);
                }
            }
        };
        run(
                RunOptions.LEAN.observer(observer),
                "system: {name: dynamo-kv}",
                "duration: 3s",
                "workload: {name: mv-register}",
                "faults: [{kill: {node: n2, restart-after: 100ms}, at: 2s}]");
        assertTrue(counts.size() > 2);
        assertEquals(counts.stream().sorted().toList(), counts, "seed 1");
    }
}
