package dev.orrery.scenarios.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.coverage.Holes.Hole;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that the holes of a run of Raft are named. */
final class HolesTest {
    private static final long DURATION_NANOS = 2_000_000_000L;
    private static final String QUIET = """
            name: quiet
            system: {name: raft-kv, nodes: 3}
            duration: 2s
            workload: {name: register, clients: 2, rate: 20/s}
            """;

    private static List<Hole> holes(String yaml) throws IOException {
        return Holes.of(coverage(yaml), DURATION_NANOS);
    }

    private static Coverage coverage(String yaml) throws IOException {
        ScenarioReader.Reading reading =
                ScenarioReader.read("test", new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)));
        assertNotNull(reading.scenario(), () -> yaml + reading.problems());
        CoverageLog log = new CoverageLog();
        FinishedRun run = Runs.run(Subject.of(reading.scenario(), yaml), new Seed(1), RunOptions.LEAN.observer(log));
        log.end(run);
        Coverage coverage = new Coverage();
        coverage.addPossible(reading.scenario());
        coverage.add(log);
        return coverage;
    }

    private static Optional<Hole> hole(List<Hole> holes, String what) {
        return holes.stream().filter(hole -> hole.what().equals(what)).findFirst();
    }

    private static List<String> names(String yaml, String what) throws IOException {
        return hole(holes(yaml), what).map(Hole::names).orElse(List.of());
    }

    @Test
    void optionsThatWereNeverChangedTogetherAreNamed() throws IOException {
        Coverage coverage =
                coverage(QUIET.replace("nodes: 3", "nodes: 3, options: {reads: read-index, heartbeat: 20ms}"));
        coverage.add(coverage(QUIET.replace("nodes: 3", "nodes: 3, options: {reads: read-index, snapshot-after: 5}")));

        assertEquals(
                List.of("heartbeat with snapshot-after"),
                hole(Holes.of(coverage, DURATION_NANOS), "option pairs")
                        .orElseThrow()
                        .names());
    }

    @Test
    void eachProposedFaultTriesTheFirstName() throws IOException {
        int tried = 0;
        for (Hole hole : holes(QUIET)) {
            if (hole.remedy().startsWith("- ") && !hole.what().equals("delayed messages")) {
                String cured = QUIET + "faults:\n  " + hole.remedy() + "\n";
                String first = hole.names().get(0);
                if (first.equals("clock-skew")) {
                    // Raft never reads the wall clock, and a fault without effect covers nothing.
                    assertTrue(names(cured, hole.what()).contains(first));
                    cured = cured.replace("raft-kv", "dynamo-kv")
                            .replace("name: register", "name: mv-register")
                            .replace("role: leader", "mode: all");
                }
                assertTrue(
                        !names(cured, hole.what()).contains(first)
                                || hole.what().equals("client faults"),
                        () -> hole + " remains");
                tried++;
            }
        }
        assertEquals(7, tried);
    }

    @Test
    void killedLeaderIsNoHoleOfLeaders() throws IOException {
        String killed = QUIET + "faults: [{kill: {target: {role: leader}, restart-after: 100ms}, at: 1s}]\n";
        assertEquals(List.of("stop", "pause", "slow"), names(killed, "crash or pause"));
        assertTrue(names(killed, "faults targeting roles").contains("kill of a follower"));
        assertTrue(!names(killed, "faults targeting roles").contains("kill of a leader"));
    }

    @Test
    void operationsThatNeverSucceededComeFirst() throws IOException {
        String readsOnly = """
                name: reads-only
                system: {name: dynamo-kv, nodes: 3, options: {read-quorum: 1, write-quorum: 3}}
                duration: 2s
                workload: {name: mv-register, clients: 2, rate: 20/s, mix: {read: 1, write: 1}}
                faults: [{kill: {target: {nodes: [n3]}}, at: 0s}]
                """;
        assertEquals(
                new Hole("successful operations", List.of("write of dynamo-kv"), ""),
                holes(readsOnly).get(0));
    }

    @Test
    void answerFalseIsNoSuccess() throws IOException {
        String neverWritten = """
                name: never-written
                system: {name: raft-kv, nodes: 3}
                duration: 2s
                workload: {name: register, clients: 2, rate: 20/s, mix: {read: 1, cas: 1}}
                """;
        assertEquals(List.of("cas of raft-kv"), names(neverWritten, "successful operations"));
    }

    @Test
    void faultsWithoutEffectOnASystemAreNotProposed() throws IOException {
        String withoutLeader = """
                name: without-leader
                system: {name: redlock}
                duration: 2s
                workload: {name: critical-section, clients: 2}
                """;
        assertEquals(List.of(), names(withoutLeader, "other"));
    }

    @Test
    void rolesThatNoNodeTookAreNamed() throws IOException {
        assertEquals(List.of("halted"), names(QUIET, "roles"));
    }

    @Test
    void answerToAnEarlierLeadershipIsLate() throws IOException {
        assertTrue(names(QUIET, "delayed messages").contains("AppendEntriesReply to a later leader"));
    }

    @Test
    void missingEventsAreThoseOfABundledScenario() throws IOException {
        assertEquals(
                "as in the scenario raft-joint-change",
                hole(holes(QUIET), "events").orElseThrow().remedy());
    }

    @Test
    void unreliableNetworkCoversLossAndDuplicates() throws IOException {
        assertEquals(
                "duplicate",
                names(QUIET + "network: {loss: 5%}", "degraded network").get(0));
        assertEquals(
                List.of("loss", "reorder"),
                names(QUIET + "network: {duplicate: 5%}", "degraded network").subList(0, 2));
    }

    @Test
    void proposedNetworkFaultsAffectServersThatTalkOnlyToClients() throws IOException {
        String redlock = """
                name: only-clients
                system: {name: redlock}
                duration: 2s
                workload: {name: critical-section, clients: 2}
                """;
        for (String what : List.of("degraded network", "partitions")) {
            Hole hole = hole(holes(redlock), what).orElseThrow();
            assertFalse(
                    names(redlock + "faults:\n  " + hole.remedy(), what)
                            .contains(hole.names().get(0)),
                    hole::toString);
        }
    }
}
