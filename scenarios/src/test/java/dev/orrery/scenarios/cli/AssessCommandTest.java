package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The assessment of a cluster, with the seeds 0 to 3. */
final class AssessCommandTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void lostLeaderIsNoticedForTheTimeOfAnElection() throws IOException {
        Path cluster = Files.writeString(folder.resolve("c.yaml"), """
                name: mine
                system: {like: etcd-3.5, nodes: 3}
                profile: lan
                workload: {name: register, clients: 10, rate: 20/s}
                """);
        Outcome outcome = orrery("assess", cluster.toString(), "--seeds", "4", "--json", "--out", folder.toString());
        assertEquals(0, outcome.exitCode(), outcome::toString);

        JsonNode found = JsonMapper.shared().readTree(outcome.out());
        JsonNode lost = found.path("situations").path(1);
        assertEquals("the leader loses power", lost.path("if").asString());
        // The first of two servers with timeouts from 1s to 2s stands for election after 1.33s on average.
        double seconds = lost.path("unavailableNanos").asDouble() / 1e9;
        assertTrue(seconds > 1 && seconds < 1.8, lost::toString);
        String page = Files.readString(folder.resolve("mine/assess/0x0..0x3/report.html"));
        assertTrue(page.contains("<p>All guarantees held in "), page);
        assertTrue(page.contains("the leader loses power"), page);
    }

    @Test
    void pageNamesBrokenPromises() throws IOException {
        Path cluster = Files.writeString(folder.resolve("c.yaml"), """
                name: mine
                system: {name: primary-copy, nodes: 3}
                workload: {name: register, clients: 4, rate: 20/s}
                checks: [no-confirmed-write-lost]
                """);
        Outcome outcome = orrery("assess", cluster.toString(), "--seeds", "4", "--out", folder.toString());
        assertEquals(1, outcome.exitCode(), outcome::toString);
        String page = Files.readString(folder.resolve("mine/assess/0x0..0x3/report.html"));
        assertTrue(page.contains("<p>Guarantees violated if the leader "), page);
        assertTrue(page.contains("<td>no-confirmed-write-lost: n1 discarded "), page);
    }

    @Test
    void clusterThatPlansSomethingForLaterIsRefused() throws IOException {
        Path cluster = Files.writeString(folder.resolve("c.yaml"), """
                name: mine
                system: {name: raft-kv}
                workload: {name: register, operations: [{at: 50s, client: c1, f: read, key: 1}]}
                """);
        Outcome outcome = orrery("assess", cluster.toString(), "--out", folder.toString());
        assertEquals(2, outcome.exitCode(), outcome::toString);
    }

    @Test
    void outputDirectoryIsCheckedBeforeAnyRun() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        Outcome outcome =
                orrery("assess", "etcd-cluster", "--out", file.resolve("runs").toString());
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains("cannot write to the directory " + file), outcome::toString);
        assertEquals("", outcome.out());
    }

    @Test
    void anotherSystemReplacesAProductAndTabsSeparateKeys() throws IOException {
        Path cluster = Files.writeString(folder.resolve("c.yaml"), """
                name:\tmine
                system: {like:\tetcd-3.5, nodes: 3}
                duration: 2s
                workload: {name: register, clients: 2}
                """);
        for (String system : new String[] {"raft-kv", "multi-paxos-kv"}) {
            Outcome outcome =
                    orrery("run", cluster.toString(), "--seed", "1", "--system", system, "--out", folder.toString());
            assertEquals(0, outcome.exitCode(), outcome::toString);
            assertTrue(outcome.out().lines().findFirst().orElse("").contains("  " + system), outcome::out);
        }
    }
}
