package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The top of an HTML report agrees with the terminal, with seed 1. */
final class ReportHeadersTest {
    private static final String MISSED = "thresholds={op-latency.max: [{limit: '< 100ms', zone: a}]}";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void reportAndIndexCountTheTerminalsChecks() throws IOException {
        Matcher counts = Pattern.compile("PASSED +([^,\n]*)").matcher(execute("run", "--quiet"));
        assertTrue(counts.find());
        assertTrue(page("0x1").contains("Passed " + counts.group(1) + ","));
        orrery("report", folder.toString());
        assertTrue(Files.readString(folder.resolve("index.html")).contains("passed " + counts.group(1) + "."));
    }

    @Test
    void fileNameWithASpaceKeepsTheNextCommands() throws Exception {
        execute("run", "--set", MISSED);
        Report.writePage(folder.resolve("latest"));
        assertTrue(page("0x1").contains(">orrery shrink "));
    }

    @Test
    void zoneLatencyThatTimedOutIsALowerBound() throws IOException {
        assertTrue(execute("run", "--set", MISSED).contains("at least 300ms"));
    }

    @Test
    void sweepStartsWithTheValueOfAMissedLimit() throws IOException {
        execute("sweep", "--seeds", "1..1", "--set", MISSED);
        assertTrue(page("sweep").split("</section>", 2)[0].contains("worst &gt;=300ms with seed 0x1"));
    }

    @Test
    void comparisonOfSystemsHasAVerdict() throws IOException {
        execute("run", "--system", "raft-kv,multi-paxos-kv", "--set", MISSED);
        assertTrue(page("-and-").contains("class=\"verdict fail\""));
    }

    private String page(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return Files.readString(files.filter(file -> file.endsWith("report.html")
                            && folder.relativize(file).toString().contains(directory))
                    .findFirst()
                    .orElseThrow());
        }
    }

    private String execute(String command, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("my cluster.yaml"), """
                name: paused
                seed: 1
                duration: 3s
                system: {name: raft-kv, nodes: {count: 3, zones: [a, b, c]}}
                workload: {name: register, zones: [a], rate: 10/s, timeout: 300ms}
                faults: [{pause: all, at: 1s, for: 1s}]
                """);
        return orrery(Stream.concat(Stream.of(command, file.toString(), "--out", folder.toString()), Stream.of(options))
                        .toArray(String[]::new))
                .out();
    }
}
