package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** All commands take the same limits, and report them in the same way. */
final class OneJudgeTest {
    private static final String SHOP = """
            name: shop
            system: {name: raft-kv, nodes: {zones: [west, east, south]}}
            duration: 2s
            workload: {name: register, rate: 40/s, zones: [west, east]}
            """;

    @TempDir
    private Path folder = Path.of("");

    private String write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        return Files.writeString(folder.resolve(name), text).toString();
    }

    /** Writes a log of 900 requests to three servers in turn. A function gives the milliseconds and the status of each. */
    private String log(String name, IntFunction<String> row) throws IOException {
        return write(
                name,
                IntStream.range(0, 900)
                        .mapToObj(i -> 100 * i + "," + row.apply(i) + ",e" + i % 2 + ",s" + i % 3 + "\n")
                        .collect(Collectors.joining("", "start_ms,latency_ms,status,label,server\n", "")));
    }

    private Outcome run(String... words) {
        return orrery(Stream.concat(Stream.of(words), Stream.of("--out=" + folder.resolve("out")))
                .toArray(String[]::new));
    }

    private static JsonNode json(Outcome outcome) {
        assertFalse(outcome.out().isEmpty(), outcome::toString);
        return new JsonMapper().readTree(outcome.out());
    }

    @ParameterizedTest
    @CsvSource({
        "p97.5, 878ms",
        "latency.p975, 878ms",
        "op-latency.p97.50, 878ms",
        "p5, 45ms",
        "p0.5, 5ms",
        "p10.0, 90ms",
        "p100.0, 900ms"
    })
    void anyPercentileHasOneMeaningInLogsAndScenarios(String name, String value) throws IOException {
        String limit = name + "=1s";
        JsonNode report =
                json(run("report", log("a.csv", i -> i + 1 + ",200"), "--threshold", limit, "--json", "--no-charts"));
        Outcome scenario = orrery("validate", write("shop.yaml", SHOP + "thresholds: {" + name + ": < 1s}"));

        assertEquals(value, report.at("/thresholds/0/value").asString());
        assertEquals(0, scenario.exitCode(), scenario::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "p99 <= +10%, 0",
        "p99 < +10%, 1",
        "p99 < +11ms, 0",
        "e1:mean < +9ms, 1",
        "failed < +0.5pp, 0",
        "throughput >= -5%, 0",
        "p99 < 105ms, 1",
        "failed < +1%, 2",
        "e9:p99 < +10%, 3"
    })
    void limitOnAChangeDecidesTheExitCode(String limit, int exitCode) throws IOException {
        Outcome outcome =
                run("compare", log("a.csv", _ -> "100,200"), log("b.csv", _ -> "110,200"), "--threshold", limit);

        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 200, s1", "3, 3, 200, ''", "1, 1, 500, s1", "1, 1, 200, ''"})
    void comparisonNamesAServerOnlyIfItAloneHasChanged(int servers, int factor, int status, String named)
            throws IOException {
        RandomStream random = new RandomStream(1);
        String before = log("a.csv", _ -> random.between(40, 80) + ",200");
        String after = log(
                "b.csv",
                i -> servers == 3 || i % 3 == 1
                        ? factor * random.between(40, 80) + "," + status
                        : random.between(40, 80) + ",200");

        String findings =
                json(run("compare", before, after, "--json")).get("findings").toString();

        assertEquals(
                named,
                Stream.of("s0", "s1", "s2").filter(findings::contains).collect(Collectors.joining()),
                "seed 1: " + findings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            report a.csv --no-charts --threshold p99<50ms --threshold failed<1%                    | 2 | 1 | 0
            report a.csv --no-charts --threshold e9:p99<1s                                         | 1 | 0 | 1
            report a.csv --threshold p99<soon                                                      | 1 | 0 | 1
            compare a.csv a.csv --threshold p99<+1%                                                | 1 | 0 | 0
            balance -n a,b,c --no-ranking --no-charts --threshold keys=1.001 --threshold moved=99% | 3 | 1 | 0
            compare shop.yaml --seeds 2 --set network.latency=30ms --threshold west:p50=50ms       | 2 | 1 | 0
            """)
    void junitHasACaseForEachThresholdOrVariant(String command, int tests, int failures, int errors)
            throws IOException {
        String words =
                command.replace("a.csv", log("a.csv", _ -> "100,200")).replace("shop.yaml", write("shop.yaml", SHOP));
        Outcome outcome = run((words + " --junit=" + folder.resolve("junit.xml")).split(" ", -1));

        String xml = Files.readString(folder.resolve("junit.xml"));
        assertTrue(
                xml.contains("tests=\"%d\" failures=\"%d\" errors=\"%d\"".formatted(tests, failures, errors)),
                () -> xml + outcome);
    }

    @Test
    void limitOnTheCommandLineKeepsTheScenariosOwnLimit() throws IOException {
        String file = write("shop.yaml", SHOP + "thresholds: {p99: < 1us}");

        Outcome outcome =
                run("compare", file, "--seeds=1", "--set=network.latency=2ms", "--threshold=west:p99<1s", "--json");

        assertEquals(
                List.of("fail", "pass", "fail", "pass"),
                json(outcome).get("thresholds").findValuesAsString("verdict"));
    }

    @ParameterizedTest
    @CsvSource({"0..1, pass", "3..5, inconclusive"})
    void comparisonOfAHuntJudgesALimitInTheSameSeedsAsItsSweep(String seeds, String verdict) throws IOException {
        String file = write("shop.yaml", SHOP + "hunt: true\nthresholds: {p50: < 1s}");

        Outcome comparison = run("compare", file, "--seeds=" + seeds, "--set=network.latency=2ms", "--json");

        assertEquals(
                List.of(verdict, verdict), json(comparison).get("thresholds").findValuesAsString("verdict"));
        assertEquals(run("sweep", file, "--seeds=" + seeds).exitCode(), comparison.exitCode(), comparison::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"p99<1m", "read:failed<1%"})
    void truncatedHistoryCannotMeetALimitThatItsLostOperationsMayMiss(String limit) throws IOException {
        run("run", write("shop.yaml", SHOP), "--seed=1");
        List<String> lines = Files.readAllLines(folder.resolve("out/shop/0x1/history.edn"));
        String cut = write("cut.edn", String.join("\n", lines.subList(0, lines.size() / 2)));

        Outcome outcome =
                orrery("report", cut, "--threshold=" + limit, "--no-charts", "--out=" + folder.resolve("cut"));

        assertEquals(3, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"unavailable<1s, 1", "east:unavailable<1s, 1", "answered>=75%, 1", "p10<1m, 3", "west:unavailable<1s, 0"
    })
    void zoneWithoutOperationsInAHistoryIsStillJudged(String limit, int exitCode) throws IOException {
        String scenario = SHOP.replace("2s", "4s")
                + "warm-up: 1s\nfaults: [{partition: {target: {zone: east}}, at: 1200ms, for: 1500ms}]";
        run("run", write("shop.yaml", scenario), "--seed=1");
        // The first measured request is from the west, and the second is from the east.
        String history = Files.readString(folder.resolve("out/shop/0x1/history.edn"));
        String cut =
                write("cut.edn", history.substring(0, history.lastIndexOf('{', history.indexOf(":time 1025000000,"))));

        Outcome outcome =
                orrery("report", cut, "--threshold=" + limit, "--no-charts", "--out=" + folder.resolve("cut"));

        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @Test
    void headlineOfALocksHistoryHasTheRunsRequestsAndWait() throws IOException {
        String file = write(
                "lock.yaml",
                "name: lock\nsystem: central-lock\nduration: 5s\nworkload: {name: critical-section, rate: 10/s}\nthresholds: {p99: < 1m}");
        JsonNode result = json(run("run", file, "--seed=1", "--json"));

        String report = orrery(
                        "report",
                        folder.resolve("out/lock/0x1/history.edn").toString(),
                        "--no-charts",
                        "--out=" + folder.resolve("report"))
                .out();

        String p99 =
                Durations.brief(Durations.parse(result.at("/thresholds/0/value").asString()));
        assertTrue(
                Pattern.compile("sequences +" + result.at("/requests/ok").asLong() + " ")
                        .matcher(report)
                        .find(),
                report);
        assertTrue(Pattern.compile("p99 +" + p99 + " \\(p50").matcher(report).find(), report);
    }

    @Test
    void limitOnAPathWithoutItsMethodSuggestsTheEndpoint() throws IOException {
        String log = write("log.csv", "start_ms,latency_ms,status,label\n0,5,200,GET /cart\n100,5,200,GET /card\n");

        JsonNode limit = json(run("report", log, "--threshold=/cart:p99<1s", "--no-charts", "--json"))
                .at("/thresholds/0");

        assertEquals("inconclusive", limit.get("verdict").asString());
        assertTrue(limit.get("value").asString().contains("GET /cart"), limit::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"runs/bad.yaml", "case/scenario.yaml", "linked/bad.YML"})
    void suiteRunsEveryFileThatOrreryDidNotWrite(String file) throws IOException {
        write("suite/good.yaml", SHOP);
        write("suite/case/result.json", "{}");
        write("suite/.hidden/broken.yaml", "{");
        write("suite/" + file, SHOP.replace("shop", "bad") + "thresholds: {p50: < 1us}");

        Outcome outcome = run("run", folder.resolve("suite").toString(), "--seed=1");

        assertEquals(1, outcome.exitCode(), outcome::toString);
    }

    @Test
    void suiteSkipsItsOwnOutputAndIndexesOnlyItsLatestResults() throws IOException {
        write("shop.yaml", SHOP + "thresholds: {p50: < 1us}");
        assertEquals(1, run("sweep", folder.toString(), "--seeds=2").exitCode());
        write("shop.yaml", SHOP + "thresholds: {p50: < 1s}");

        Outcome outcome = run("sweep", folder.toString(), "--seeds=2");

        String index = Files.readString(folder.resolve("out/index.html"));
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertEquals(
                List.of("pass"),
                Pattern.compile("class=\"badge (\\w+)")
                        .matcher(index.substring(0, index.indexOf("id=\"earlier\"")))
                        .results()
                        .map(badge -> badge.group(1))
                        .toList());
    }

    @Test
    void sweepShowsItsZonesAndLinksToTheRunOfItsWorstSeed() throws IOException {
        String file = write("shop.yaml", SHOP + "network: {latency: 1ms..9ms}\nthresholds: {p99: < 1s}");
        String seed = Seed.parse(json(run("sweep", file, "--seeds=4", "--json"))
                        .at("/thresholds/0/worstSeed")
                        .asString())
                .brief();
        Path sweep = folder.resolve("out/shop/sweep/0x0..0x3");

        String page = Files.readString(sweep.resolve("report.html"));

        assertTrue(page.contains("href=\"" + seed + "/report.html\"") && page.contains(">south<"));
        assertTrue(Files.exists(sweep.resolve(seed).resolve("report.html")));
    }
}
