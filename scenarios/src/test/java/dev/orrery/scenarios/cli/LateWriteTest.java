package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a lost update names the late write, whichever of the two writes was accepted last. */
final class LateWriteTest {
    /** Cuts the client c1 off from the lock server, but not from the resource. */
    private static final String SCENARIO = """
            name: late-write
            system: {name: central-lock, servers: 1, options: {lease: 3s, mutant: L01, fencing: false}}
            duration: 60s
            workload: {name: critical-section, clients: 2, think: 100ms, options: {length: 1s..9s, patience: 60s}}
            faults:
              - partition: {shape: groups, groups: [[c1, n2], [c2, n1, n2]]}
                every: 10s
                for: 7s
            """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void lateWriteThatIsOverwritten() throws IOException {
        assertReported(
                "1", "c1 wrote too late: 7 under fence 8, after c2 had read 6 under fence 9; c2 then wrote 7 over it");
    }

    @Test
    void lateWriteOverwritesAnUnseenOne() throws IOException {
        assertReported(
                "2",
                "c1 wrote too late: it had read 5 and wrote 6 under fence 6, but c2 had meanwhile written 6 under fence 7");
    }

    @Test
    void threeHoldersAreListedWithCommas() {
        String out = orrery("run", "locks/holder-pauses", "--seed", "2", "-v", "--out", folder.toString())
                .out();
        assertTrue(out.contains("c1, c2 and c3 overlapped"), out);
    }

    private void assertReported(String seed, String expected) throws IOException {
        Path file = folder.resolve("late-write.yaml");
        Files.writeString(file, SCENARIO, StandardCharsets.UTF_8);

        String out = orrery("run", file.toString(), "--seed", seed, "--out", folder.toString())
                .out();

        assertTrue(out.contains(expected), out);
    }
}
