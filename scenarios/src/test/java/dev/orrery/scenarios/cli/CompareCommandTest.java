package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.invocation.Reproduction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class CompareCommandTest {
    private static final String SHOP = """
            name: shop
            system: {name: raft-kv, nodes: 3}
            duration: 500ms
            network: {latency: 1ms}
            workload: {name: register, clients: 2, rate: 100/s}
            """;

    @TempDir
    private Path folder = Path.of("");

    private String file = "";

    @BeforeEach
    void writeScenario() throws IOException {
        file = write("shop.yaml", SHOP);
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private Outcome compare(String... options) {
        List<String> words = new ArrayList<>(List.of("compare", file, "--out", folder.toString()));
        words.addAll(List.of(options));
        if (!words.contains("--seeds")) {
            words.addAll(List.of("--seeds", "12"));
        }
        return orrery(words.toArray(String[]::new));
    }

    private static List<String> variants(JsonNode json) {
        List<String> names = new ArrayList<>(List.of(json.get("baseline").asString()));
        json.get("variants").forEach(variant -> names.add(variant.get("name").asString()));
        return names;
    }

    @ParameterizedTest
    @CsvSource({"'', 3, false", "', cost: 1ms', 0, true"})
    void guessedTimeGivesNoBestVariant(String cost, int exitCode, boolean hasBest) {
        Outcome outcome = compare(
                "--base=duration=1s",
                "--base=faults=[{slow: {target: n1, factor: 2" + cost + "}, at: 500ms, for: 100ms}]",
                "--set=network.latency=9ms",
                "--json");

        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        assertEquals(
                hasBest, !new JsonMapper().readTree(outcome.out()).get("best").isEmpty(), outcome::toString);
    }

    @Test
    void slowerNetworkIsFoundToBeWorseWithItsInterval() {
        Outcome outcome = compare("--set", "network.latency=2ms", "--json");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        JsonNode slower =
                new JsonMapper().readTree(outcome.out()).get("variants").get(0);
        assertEquals("worse", slower.get("result").asString());
        JsonNode median = slower.get("measures").get(0);
        assertEquals("op-latency.p50", median.get("name").asString());
        assertEquals("found", median.get("certainty").asString());
        assertTrue(median.get("low95").asLong() >= 1_000_000, median::toString);
    }

    @Test
    @Tag("slow")
    void sameSeedsGiveTheSameDocumentOnAnyNumberOfThreads() {
        String[] options = {"--set", "network.latency=2ms", "--json", "--jobs", "1"};
        String document = compare(options).out();
        options[4] = "3";
        assertEquals(document, compare(options).out());
    }

    @Test
    void optionWithoutAnEffectShowsNoDifference() {
        Outcome outcome = compare("--set", "description=another");
        assertTrue(outcome.out().contains("  NO DIFFERENCE FOUND\n"), outcome::out);
    }

    @Test
    void tooFewSeedsAreTheResult() {
        Outcome outcome = compare("--set", "network.latency=2ms", "--seeds", "3");
        assertTrue(outcome.out().contains("  TOO FEW SEEDS: "), outcome::out);
    }

    /** The variant refuses the write of a worker that lost its lock; nothing here is random. */
    @Test
    void keptPromiseDecidesOverOneOperationMoreOrLess() throws IOException {
        file = write("paused-worker.yaml", """
                name: paused-worker
                system: {name: central-lock, servers: 1, options: {lease: 5s, mutant: L01, fencing: false}}
                duration: 2m
                workload: {name: critical-section, clients: 3, think: 500ms, timeout: 1m, options: {length: 1s, patience: 1m}}
                faults:
                  - pause: {target: {reporter: true}}
                    when: {event: lock-acquired, after: 500ms, fence: ">= 5"}
                    for: 30s
                expect: mutual-exclusion-at-resource
                """);
        Outcome outcome = compare("--set", "system.options.fencing=true");
        assertTrue(outcome.words().contains("BETTER: mutual-exclusion-at-resource failed in 0 seeds"), outcome::out);
        assertTrue(outcome.out().contains("all seeds gave the same"), outcome::out);
    }

    @Test
    void clientsWhoWaitInVainCountWithTheirWaiting() {
        Outcome outcome =
                compare("--base", "duration=3s", "--set", "faults=[{kill: {target: {mode: all}}, at: 1s}]", "--json");
        JsonNode dead = new JsonMapper().readTree(outcome.out()).get("variants").get(0);
        assertEquals("worse", dead.get("result").asString());
        JsonNode median = dead.get("measures").get(0);
        assertEquals("op-latency.p50", median.get("name").asString());
        assertTrue(median.get("variant").asLong() > 100_000_000, median::toString);
    }

    @Test
    void baseIsSetInAllVariantsAndNamedInTheCommand() {
        Outcome outcome = compare("--base", "network.latency=5ms", "--set", "system.nodes=1", "--json");
        JsonNode json = new JsonMapper().readTree(outcome.out());
        assertEquals(List.of("unchanged", "system.nodes=1"), variants(json));
        JsonNode median = json.get("variants").get(0).get("measures").get(0);
        assertTrue(median.get("baseline").asLong() >= 10_000_000, median::toString);
        assertTrue(json.get("reproduce").asString().contains("--base network.latency=5ms --set system.nodes=1"));
    }

    @Test
    @Tag("slow")
    void pageDrawsMeasuresOverTheVariedValue() throws IOException {
        compare("--set", "network.latency=2ms,3ms", "-q");
        String page = Files.readString(
                folder.resolve("shop/compare/network.latency=2ms+network.latency=3ms/0x0..0xB/report.html"));
        assertTrue(page.contains("<h3>Operation latency</h3>"));
    }

    @Test
    @Tag("slow")
    void valuesOfSeveralOptionsAreCombined() {
        Outcome outcome = compare("--set", "system.nodes=1,3", "--set", "network.latency=2ms,3ms", "--json");
        assertEquals(
                List.of(
                        "unchanged",
                        "system.nodes=1, network.latency=2ms",
                        "system.nodes=1, network.latency=3ms",
                        "system.nodes=3, network.latency=2ms",
                        "system.nodes=3, network.latency=3ms"),
                variants(new JsonMapper().readTree(outcome.out())));
    }

    @Test
    void ownValueOfTheScenarioIsNotRunAgain() {
        Outcome outcome = compare("--set", "system.nodes=1,3", "--json");
        assertEquals(List.of("unchanged", "system.nodes=1"), variants(new JsonMapper().readTree(outcome.out())));
        assertTrue(outcome.err().contains("'system.nodes=3' is the same as 'unchanged'"), outcome::err);
    }

    @Test
    void equalValuesInDifferentSpellingsAreOneVariant() {
        Outcome outcome = compare("--set", "system.options.election-timeout=150ms,1s,1000ms..2s", "--json");
        assertEquals(2, variants(new JsonMapper().readTree(outcome.out())).size());
    }

    @Test
    void systemsAreComparedWithTheFirstOne() {
        Outcome outcome = compare("--system", "multi-paxos-kv,raft-kv", "--json");
        assertEquals(List.of("multi-paxos-kv", "raft-kv"), variants(new JsonMapper().readTree(outcome.out())));
    }

    @Test
    void scenariosAreComparedWithTheFirstOne() throws IOException {
        String other = write("other.yaml", SHOP.replace("1ms", "3ms"));
        Outcome outcome = compare(other, "--json");
        assertEquals(List.of(file, other), variants(new JsonMapper().readTree(outcome.out())));
    }

    @Test
    void missedThresholdIsAFailureWithACommandThatReproducesIt() {
        Outcome outcome = compare("--set", "thresholds.throughput=> 500/s");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.out()
                        .contains("run " + Reproduction.quoted(file.toString()) + " --seed 0x0 --set "
                                + Reproduction.quoted("thresholds.throughput=> 500/s") + "\n"),
                outcome::out);
    }

    @Test
    void expectedFailureIsNoFailureOfAVariant() throws IOException {
        file = write("brittle.yaml", Brittle.text("always") + "expect: unbroken\n");
        Outcome outcome = compare("--set", "network.latency=1ms", "--seeds", "2", "-v");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().matches("(?s).*unbroken failed +equal.*"), outcome::out);
    }

    @Test
    void latencyIsComparedInEachZone() throws IOException {
        file = write(
                "shop.yaml",
                SHOP.replace("nodes: 3", "nodes: [{name: n1, zone: a}, {name: n2, zone: b}]")
                        .replace("/s}", "/s, zones: [a, b]}"));
        Outcome outcome = compare("--set", "network.latency=2ms", "-v");
        assertTrue(outcome.out().contains("\n  op-latency.p50 in zone b  "), outcome::out);
    }

    @Test
    void pageShowsResultCurvesAndMethod() throws IOException {
        compare("--set", "network.latency=2ms", "-q");
        String page = Files.readString(folder.resolve("shop/compare/network.latency=2ms/0x0..0xB/report.html"));
        assertTrue(page.contains("Longest outage by seed"));
        assertTrue(page.contains("paired randomization test"));
        assertTrue(page.contains("orrery compare " + file + " --set network.latency=2ms --seeds 0x0..0xB"));
    }

    @Test
    void singleVariantIsAnError() {
        Outcome outcome = compare();
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("add --set KEY=VALUE, --system NAME or another scenario"), outcome::err);
        assertFalse(Files.exists(folder.resolve("shop")));
    }

    @Test
    @Tag("slow")
    void limitedMetricsStayOutOfTheChartsBySeed() throws IOException {
        assertEquals(
                chartsBySeed(""),
                chartsBySeed("thresholds: {unavailable: {limit: '< 5s', zone: a}, read-latency.p99: '< 5s'}"));
    }

    private List<String> chartsBySeed(String thresholds) throws IOException {
        file = write(
                "shop.yaml",
                SHOP.replace("nodes: 3", "nodes: {count: 3, zones: [a, b]}").replace("/s}", "/s, zones: [a, b]}")
                        + thresholds);
        Outcome outcome = compare("--set", "network.latency=2ms");
        assertTrue(outcome.out().contains("report.html"), outcome::toString);
        String page = Files.readString(folder.resolve("shop/compare/network.latency=2ms/0x0..0xB/report.html"));
        return page.substring(page.indexOf("p99 latency by seed"))
                .lines()
                .filter(line -> line.contains("<path"))
                .toList();
    }
}
