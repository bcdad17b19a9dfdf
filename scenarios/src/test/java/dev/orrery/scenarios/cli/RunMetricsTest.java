package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.series.BalancePlots;
import dev.orrery.reports.series.BreakdownPlots;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The load balance and the latency breakdown in each output of a run: blind writes to a ring with one virtual node, with seed 1. */
final class RunMetricsTest {
    @TempDir
    private Path directory = Path.of("");

    private String summary = "";

    @BeforeEach
    void run() throws IOException {
        Path scenario = Files.writeString(directory.resolve("ring.yaml"), """
                name: ring
                system: {name: dynamo-kv, nodes: 12, options: {replicas: 1, read-quorum: 1, write-quorum: 1, vnodes: 1, read-first: false}}
                duration: 1s
                network: {latency: 1ms}
                disk: {write: 0s, sync: 1ms}
                workload: {name: mv-register, rate: 100/s, keys: {count: 1000}, mix: {write: 1}}
                """);
        summary = orrery("run", scenario.toString(), "--seed", "1", "-v", "--out", directory.toString())
                .out();
    }

    private Path file(String name) {
        return directory.resolve("ring/0x1").resolve(name);
    }

    private JsonNode json() throws IOException {
        return new JsonMapper().readTree(Files.readString(file("result.json")));
    }

    @Test
    void summaryShowsBoth() {
        assertTrue(summary.contains("  p50 parts   network 4ms + disk 1ms\n"), summary);
        assertTrue(summary.contains("  balance     max/mean ownership 4.83x (n1), keys "), summary);
    }

    @Test
    void jsonHasBoth() throws IOException {
        assertEquals(4.83, json().at("/balance/ownership").asDouble());
        assertEquals(4_000_000, json().at("/latencyBreakdown/0/causes/network").asLong());
        assertEquals(json().at("/latency/0/p99"), json().at("/latencyBreakdown/1/total"));
    }

    @Test
    void chartsShowTheStoredNumbers() throws IOException {
        RunResult result =
                ResultJson.DOCUMENT.read(Files.readString(file("result.json"))).result();
        BarPlot balance = (BarPlot) BalancePlots.of(result).orElseThrow();
        assertEquals(4.83, balance.groups().get(0).values().get(0));
        BarPlot parts = (BarPlot) BreakdownPlots.of(result).orElseThrow();
        assertEquals(
                List.of("network 80.0", "disk 20.0"),
                parts.groups().stream()
                        .filter(part -> part.values().get(0) > 0)
                        .map(part -> part.name() + " " + part.values().get(0))
                        .toList());
    }

    @Test
    void chartsStartWithTheBalance() throws IOException {
        String page = Files.readString(file("report.html"));
        int balance = page.indexOf("<section id=\"balance\"");
        assertTrue(balance > 0 && balance < page.indexOf("<h2>Throughput and latency</h2>"));
        assertTrue(page.contains("<h2>Where the time goes</h2>"));
    }

    @Test
    void resultOfAnEarlierReleaseOpensWithoutThem() throws IOException {
        ObjectNode earlier = (ObjectNode) json();
        earlier.remove(List.of("balance", "latencyBreakdown"));
        Files.writeString(file("result.json"), earlier.toString());

        assertEquals(0, orrery("report", file("").toString()).exitCode());
        String page = Files.readString(file("report.html"));
        assertFalse(page.contains("<h2>Load balance</h2>") || page.contains("<h2>Where the time goes</h2>"));
    }
}
