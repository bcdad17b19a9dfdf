package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExplainRunTest {

    @TempDir
    private Path folder = Path.of("");

    private String scenario(String flaw) throws IOException {
        return Files.writeString(folder.resolve(flaw + ".yaml"), Brittle.text(flaw))
                .toString();
    }

    @Test
    void refusedOperationsAreExplainedByTheClientThatUsedTheKeyBefore() throws IOException {
        Path file = folder.resolve("log-file.yaml");
        Files.writeString(file, """
                name: log-file
                system: {name: ring-fs, nodes: 6, options: {lease: 10s}}
                duration: 15s
                workload:
                  name: files
                  clients: 2
                  think: 1h
                  options: {programs: 100}
                  operations:
                    - {client: c1, at: 1s, f: create, key: 1, value: /log}
                    - {client: c1, at: 1100ms, f: open, key: 1, value: /log}
                    - {client: c2, at: 5s, f: open, key: 1, value: /log}
                    - {client: c2, at: 8s, f: open, key: 1, value: /log}
                faults: [{kill: {target: {nodes: [c1]}}, at: 3s}]
                """);
        String text = orrery("explain", file.toString(), "--seed", "1").out().replaceAll("\\s+", " ");
        assertTrue(
                text.contains(
                                "c2's open on key 1 was rejected 2 times from 5s to 8s: ebusy ebusy: Another client has the file open")
                        && text.contains("c1 is killed"),
                text);
    }

    @Test
    @Tag("slow")
    void lateWriteIsAmongTheCausesOfALostUpdate() throws IOException {
        Path file = folder.resolve("late-write.yaml");
        Files.writeString(file, """
                name: late-write
                system: {name: raft-lease-lock, servers: 3, options: {lease: 3s, mutant: L01}}
                duration: 40s
                workload:
                  name: critical-section
                  clients: 2
                  think: 100ms
                  timeout: 40s
                  options: {length: 16s, patience: 40s}
                faults:
                  - partition: {shape: groups, groups: [[c1, n4], [c2, n1, n2, n3, n4]], block: queue}
                    at: 2s
                    for: 12s
                """);
        String text =
                orrery("explain", file.toString(), "--seed", "1", "--no-shrink").out();
        assertTrue(text.contains("c1 wrote too late"), text);
        assertTrue(text.matches("(?s).*n4 receives WriteCells ((?!from).)*from\\s+c1\\b.*"), text);
    }

    @Test
    void runIsExplainedFromItsFolder() throws IOException {
        orrery("run", scenario("all-of-it"), "--seed", "7", "--out", folder.toString(), "-q");
        Outcome explained = orrery(
                "explain",
                folder.resolve("brittle-all-of-it/0x7").toString(),
                "--points",
                "3",
                "--tries",
                "4",
                "-v",
                "--no-shrink");
        assertEquals(0, explained.exitCode(), explained.err());
        assertTrue(explained.out().contains("n1 is broken\n      Nothing is broken.\n"), explained.out());
        assertTrue(explained.out().contains("  f1  unnecessary  100ms pause: "), explained.out());
        assertTrue(explained.out().contains("  f2  necessary  210ms kill: "), explained.out());
        assertTrue(explained.out().contains("of 4 runs with the same events up to each"), explained.out());
        assertTrue(explained.out().contains("step         0  "), explained.out());
    }

    @Test
    void explanationIsAvailableAsJson() throws IOException {
        Outcome explained =
                orrery("explain", scenario("always"), "--seed", "7", "--points", "2", "--tries", "2", "--json");
        assertTrue(
                explained
                        .out()
                        .startsWith("{\"format\":\"orrery-explanation\",\"v\":2,\"scenario\":\"brittle-always\""),
                explained.out());
        assertTrue(explained.out().contains("\"turn\":null"), explained.out());
    }

    @Test
    void passingRunIsInconclusive() throws IOException {
        Outcome nothing = orrery("explain", scenario("none"), "--seed", "7");
        assertEquals(3, nothing.exitCode());
        assertEquals(
                "nothing to explain: brittle-none with seed 0x7 has neither a failure nor an outage\n", nothing.err());
    }

    @Test
    void bundledScenarioIsExplainedByName() {
        Outcome refused = orrery("explain", "raft-steady", "--seed", "1", "--points", "1");
        assertTrue(refused.err().startsWith("error: --points must be at least 2"), refused.err());
    }

    @Test
    void singlePointIsAUsageError() throws IOException {
        assertEquals(
                2,
                orrery("explain", scenario("always"), "--seed", "7", "--points", "1")
                        .exitCode());
    }
}
