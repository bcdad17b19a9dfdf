package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportCommandTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void reportOfARunIsWrittenWithCharts() throws IOException {
        Path scenario = folder.resolve("short.yaml");
        Files.writeString(
                scenario,
                "name: short\nsystem: {name: raft-kv, nodes: 3}\nworkload: {name: register}\nduration: 2s\nseed: 1\n");
        orrery("run", scenario.toString(), "--out", folder.toString(), "--quiet");
        Path run = folder.resolve("short").resolve("0x1");
        byte[] page = Files.readAllBytes(run.resolve("report.html"));

        Outcome outcome = orrery("report", run.toString());

        assertEquals(
                new Outcome(
                        0,
                        "  report      " + run.resolve("report.html") + "\n  charts      " + run.resolve("charts")
                                + "\n",
                        ""),
                outcome);
        assertEquals(-1, Arrays.mismatch(page, Files.readAllBytes(run.resolve("report.html"))));
        assertTrue(Files.exists(run.resolve("charts").resolve("timeline.svg")));
    }

    /** Write skew did not happen, since the deadlock stopped one of the two transactions. */
    @Test
    void pageOfASmallRunListsTheRefusedTransaction() throws IOException {
        orrery("run", "transactions/g2-item-write-skew", "--seed", "1", "--out", folder.toString(), "--quiet");
        String page = Files.readString(folder.resolve("transactions/g2-item-write-skew/0x1/report.html"));
        assertTrue(page.contains("answered 50%"));
        assertTrue(page.contains(">deadlock at key y"));
    }

    @Test
    void folderWithoutARunIsAUsageError() {
        assertEquals(
                new Outcome(
                        2,
                        "",
                        "error: no run found in " + folder + " or its subdirectories\ntry: orrery report --help\n"),
                orrery("report", folder.toString()));
        Path nowhere = folder.resolve("nowhere");
        assertEquals(
                new Outcome(
                        2,
                        "",
                        "error: the file or directory " + nowhere + " does not exist\ntry: orrery report --help\n"),
                orrery("report", nowhere.toString()));
    }

    @Test
    void latencyThatTimedOutIsALowerBound() throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), """
                {name: s, system: raft-kv, duration: 3s, workload: {name: register, rate: 10/s},
                 faults: [{pause: all, at: 1s}], thresholds: {op-latency.max: < 500ms}}
                """);
        orrery("run", file.toString(), "--seed", "1", "--out", folder.toString());
        assertTrue(Files.readString(folder.resolve("s/0x1/report.html")).contains("max: at least 1s"));
    }
}
