package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The assessment of a cluster, with the seeds 0 to 3. */
final class AssessCommandTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    @Tag("slow")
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
        assertTrue(page.contains("All guarantees held"), page);
    }

    @Test
    @Tag("slow")
    void isolatedPrimaryLosesAcknowledgedWrites() throws IOException {
        Path cluster = Files.writeString(folder.resolve("c.yaml"), """
                name: mine
                system: {name: primary-copy, nodes: 3}
                workload: {name: register, clients: 4, rate: 20/s}
                checks: [no-confirmed-write-lost]
                """);
        Outcome outcome = orrery("assess", cluster.toString(), "--seeds", "4", "--json", "--out", folder.toString());
        assertEquals(1, outcome.exitCode(), outcome::toString);

        JsonNode isolated = JsonMapper.shared().readTree(outcome.out()).at("/situations/2");
        assertEquals("the leader is partitioned", isolated.path("if").asString());
        assertEquals("no-confirmed-write-lost failed", isolated.at("/broken/0").asString());
        assertTrue(isolated.path("writesLost").asDouble() > 0, isolated::toString);
        String page = Files.readString(folder.resolve("mine/assess/0x0..0x3/report.html"));
        assertTrue(page.contains("Guarantees violated if the leader"), page);
        assertTrue(page.contains("no-confirmed-write-lost: n1 discarded"), page);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd-3.5      | 1 | quota-backend-bytes: 9 | 0 | PASSED  all guarantees held      | nothing was taken
            etcd-3.5      | 1 | election-timeout: 5s   | 3 | INCONCLUSIVE  no run failed, but | election-timeout is ignored
            etcd-3.5      | 1 | unsafe-no-fsync: true  | 3 | INCONCLUSIVE  no run failed, but | :1: unsafe-no-fsync is not simulated
            etcd-3.5      | 0 | pre-vote: true         | 3 | INCONCLUSIVE  no run failed, but no write succeeded | report
            kafka-3.9     | 1 | acks: 0                | 1 | guarantees violated              | :1: acks=0 is not simulated
            """)
    @Tag("long")
    void verdictSaysWhatItDoesNotCover(
            String product, int writes, String file, int exitCode, String verdict, String warning) throws IOException {
        Outcome outcome = assess("like: " + product, writes == 0 ? "read" : "write", file);
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains(verdict), outcome::toString);
        assertTrue((outcome.out() + outcome.err()).contains(warning), outcome::toString);
        assertFalse(outcome.out().contains("ends → until"), outcome::toString);
    }

    @Test
    void voidedResultIsNotValidated() throws IOException {
        Outcome outcome = assess("like: etcd-3.5", "write", "unsafe-no-fsync: true");
        assertFalse(outcome.out().contains("  validated"), outcome::toString);
    }

    @Test
    void configurationMustFitTheScenariosSystem() throws IOException {
        Outcome outcome = assess("name: raft-kv", "write", "acks=1");
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.err().contains("the settings are for kafka-3.9, but the scenario's system.name is raft-kv"),
                outcome::toString);
        assertEquals(0, assess("nodes: 3", "write", "pre-vote: true").exitCode());
    }

    private Outcome assess(String system, String operation, String configuration) throws IOException {
        Path cluster = Files.writeString(
                folder.resolve("c.yaml"),
                "{name: c, system: {" + system + "}, workload: {name: register, rate: 5/s, mix: {" + operation
                        + ": 1}}}");
        Path file = Files.writeString(folder.resolve("settings"), configuration);
        return orrery(
                "assess", cluster.toString(), "--config", file.toString(), "--seeds", "1", "--out", folder.toString());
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
        assertTrue(outcome.err().contains("cannot create the directory " + file), outcome::toString);
        assertEquals("", outcome.out());
    }
}
