package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests threshold aliases, overrides and the explanation of an outage on a rolling restart behind a proxy, with seed 1. */
@Tag("slow")
final class RollingBackendsTest {
    @TempDir
    private Path directory;

    private String command(String command, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("rolling.yaml"), """
                name: rolling
                system: {name: load-balancer, nodes: 3}
                duration: 20s
                workload: {name: requests, clients: 5, rate: 10/s}
                faults: [{rolling: {down: 1s, pause: 1s, clean: true}, at: 2s}]
                thresholds: {answered: "> 1%", op-latency.p50: "< 1h"}
                """);
        List<String> words = new ArrayList<>(List.of(command, file.toString(), "--out", directory.toString()));
        words.addAll(command.equals("run") ? List.of("--seed", "1") : List.of("--seeds", "2"));
        words.addAll(List.of(options));
        var run = orrery(words.toArray(String[]::new));
        return run.out() + run.err();
    }

    private String written(String name) throws IOException {
        try (var files = Files.walk(directory)) {
            return Files.readString(
                    files.filter(file -> file.endsWith(name)).findFirst().orElseThrow());
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0, false"})
    void outageAndTimelineShowExcludedServers(int maxFails, boolean excludes) throws IOException {
        String out = command("run", "-v", "--set", "system.options.max-fails=" + maxFails);

        assertEquals(excludes, out.contains("proxy-1 excluded n3"), out);
        assertEquals(excludes, written("report.html").contains("n1 excluded"), "seed 1");
    }

    @Test
    void outageOfTheProxyIsNotBlamedOnItsEarlierState() throws IOException {
        String out = command("run", "-v", "--set", "faults.1={kill: proxy-1, at: 6100ms, for: 8s}");

        assertTrue(out.contains("proxy-1 (down)"), out);
        assertFalse(out.lines().anyMatch(line -> line.contains("proxy-1 excluded") && line.endsWith(" 13s")), out);
    }

    @ParameterizedTest
    @CsvSource({
        "error-rate=<= 35%, error-rate  35%, PASSED, 3",
        "error-rate=< 35%, error-rate  35%, FAILED, 3",
        "availability=>= 65%, answered  65%, PASSED, 2",
        "availability=> 65%, answered  65%, FAILED, 2",
        "latency.p50=< 5ms, ' latency.p50  4ms', PASSED, 2",
        "latency.max=< 5ms, ' latency.max  6ms', FAILED, 3"
    })
    void aliasIsMeasuredAndReplacesItsMetric(String limit, String line, String verdict, int limits) throws IOException {
        String out = command("run", "--set", "thresholds." + limit);

        assertTrue(out.replaceAll(" {2,}", "  ").contains(line) && out.contains(verdict), out);
        assertEquals(
                limits, out.lines().filter(each -> each.contains(", limit ")).count(), out);
    }

    @ParameterizedTest
    @CsvSource({
        "error-rate<30%, 25%, 0",
        "error-rate<20%, 25%, 1",
        "availability>80%, 75%, 1",
        "latency.p99<9ms, 7ms, 0"
    })
    void aliasLimitsALog(String limit, String value, int exit) throws IOException {
        Path log = Files.writeString(directory.resolve("log.csv"), """
                timeStamp,elapsed,label,responseCode,success
                1700000000000,7,a,200,true
                1700000001000,7,a,200,true
                1700000002000,7,a,500,false
                1700000003000,7,a,200,true
                """);
        var run = orrery(
                "report",
                log.toString(),
                "--threshold",
                limit,
                "--out",
                directory.resolve("out").toString());

        assertTrue(run.out().contains(": " + value), run.out() + run.err());
        assertEquals(exit, run.exitCode(), run.out() + run.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{count: 5, zones: [a, b]} | nodes=3 | aba",
                "{count: 5, zones: [a, b]} | servers=4 | abab",
                "{count: 5, zones: [a, b, c]} | nodes=2 | ab",
                "[{name: x, zone: b}, {name: y, zone: a}, z] | nodes=3 | bab",
                "{count: 5, zones: [a, b]} | nodes=[n1, n2] | ''",
                "[x, y] | nodes=3 | ''"
            })
    void anotherCountKeepsTheZones(String nodes, String override, String zones) throws IOException {
        String out = command("run", "--set", "system.nodes=" + nodes, "--set", "system." + override);

        assertEquals(zones, written("scenario.yaml").replaceAll("#.*|zone: (\\w)|[^#]", "$1"), out);
    }

    @Test
    void sweepOfSeveralValuesPointsToCompare() throws IOException {
        String options = "--base duration=15s --set system.nodes=2,4";
        String out = command("sweep", "--set", "system.nodes=2,4", "--set", "duration=15s");

        assertTrue(
                out.replace("\"", "").contains("orrery compare " + directory.resolve("rolling.yaml") + " " + options),
                out);
        assertTrue(command("compare", options.split(" ", -1)).contains("system.nodes=4"), "seeds 0 and 1");
        assertTrue(command("sweep", "--set", "description=a,b").contains("PASSED  2 seeds"), "seeds 0 and 1");
        assertFalse(command("sweep", "--set", "system.nodes=2,x").contains("orrery compare"));
    }
}
