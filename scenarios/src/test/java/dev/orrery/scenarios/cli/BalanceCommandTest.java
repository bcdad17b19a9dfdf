package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class BalanceCommandTest {
    /** Redis has these keys in the slots 12182, 5061, 866 and 7365, which are on the nodes c, a, a and b. */
    private static final String TABLE = "key,requests,bytes\nfoo,6,600\nbar,2,100\nhello,1,50\nc,3,250\n";

    private static final List<String> HOT_ON_C = List.of("foo", "a", "somekey", "d");
    private static final String REDIS = "-a redis -n a,b,c";
    private static final String UNIFORM = lines(20_000, key -> "user:" + key);

    @TempDir
    private Path directory;

    @Test
    void eachNodeHasItsKeysRequestsAndBytes() throws IOException {
        assertEquals(
                List.of("a 2 3 150", "b 1 3 250", "c 1 6 600"),
                rows(json(TABLE, REDIS).get("nodes"), "name", "keys", "requests", "bytes"));
    }

    @Test
    void statisticsCompareWithTheMean() throws IOException {
        // The loads are 0.75, 0.75 and 1.5.
        assertEquals(
                "1.5 0.75 0.353553 c",
                row(
                        json(TABLE, REDIS).at("/balance/requests"),
                        "maxOverMean",
                        "minOverMean",
                        "standardDeviation",
                        "mostLoaded"));
    }

    @Test
    void theFairShareFollowsTheWeight() throws IOException {
        JsonNode report = json(UNIFORM, "-a rendezvous -n a,b=3");
        assertEquals(List.of("a 0.25", "b 0.75"), rows(report.get("nodes"), "name", "fairShare"));
        assertEquals(1, report.at("/balance/keys/maxOverMean").asDouble(), 0.04);
    }

    @Test
    void aKeyWithHalfOfAllRequestsExplainsTheWholeImbalance() throws IOException {
        JsonNode report = json(TABLE, REDIS);
        assertEquals("foo c 0.5", row(report.at("/hotKeys/0"), "key", "node", "fraction"));
        assertEquals("1.5 1.0", row(report.get("skew"), "floor", "unavoidableFraction"));
    }

    @Test
    void aPlannedChangeMovesTheKeysOfItsSlots() throws IOException {
        // redis-cli gives d the slots 0-1364, 5461-6826 and 10923-12287.
        JsonNode moved = json(TABLE, REDIS + " --then a,b,c,d").at("/changes/0");
        assertEquals("add d 2 7 0.25", row(moved, "change", "keys", "requests", "minimum"));
        assertEquals(List.of("a d 1 1", "c d 1 6"), rows(moved.get("moves"), "from", "to", "keys", "requests"));
    }

    @Test
    void byDefaultOneNodeIsAddedAndOneRemoved() throws IOException {
        assertEquals(
                List.of("add 10.0.0.5:80 0.2", "remove 10.0.0.2:80 0.25"),
                rows(
                        json(UNIFORM, "-n 10.0.0.1:80,10.0.0.2:80,10.0.0.3:80,10.0.0.4:80")
                                .get("changes"),
                        "change",
                        "minimum"));
    }

    @Test
    void theOnlyNodeOfAZoneHasAReplicaOfEveryKey() throws IOException {
        JsonNode report = json(UNIFORM, "-n a@x,b@x,c@x,d@y -r 2 --across-zones");
        assertEquals("d 20000", row(report.at("/nodes/3"), "name", "replicas"));
        assertEquals("2.0 d", row(report.at("/balance/replicas"), "maxOverMean", "mostLoaded"));
    }

    @Test
    void theOtherZoneTakesAllLoadIfAZoneFails() throws IOException {
        assertEquals(
                "zone x d 4.0",
                row(json(UNIFORM, "-n a@x,b@x,c@x,d@y").at("/failures/0"), "failed", "largestRecipient", "peakLoad"));
    }

    @Test
    void aFailureMovesExactlyTheKeysOfItsNodeInALargeFile() throws IOException {
        JsonNode report = json(lines(120_000, key -> "k" + key), "-n a,b,c");
        assertEquals(
                rows(report.get("nodes"), "name", "keys"),
                rows(report.get("failures"), "failed", "keys").stream().sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "1.5, 0",
        "1.49, 1",
        "keys=1.5, 0",
        "keys=1.4, 1",
        "bytes=1.8x, 0",
        "bytes=1.7x, 1",
        "'2.34 --then a,b,c,d', 0",
        "'2.3 --then a,b,c,d', 1",
        "'moved=50% --then a,b,c,d', 0",
        "'moved=49% --then a,b,c,d', 1",
        "0.25, 2",
        "25%, 2",
        "moved=0.1, 2",
        "replicas=1.1, 2"
    })
    void aThresholdDecidesTheExitCode(String threshold, int exitCode) throws IOException {
        Outcome outcome = balance(TABLE, REDIS + " --no-ranking --no-charts --threshold " + threshold);
        assertEquals(exitCode, outcome.exitCode(), outcome.toString());
    }

    @Test
    void anExceededThresholdShowsEnoughDecimals() throws IOException {
        String out = balance(TABLE, REDIS + " --no-ranking --no-charts --threshold 1.499")
                .out();
        assertTrue(out.contains("requests max/mean is 1.500x, limit 1.499x"), out);
    }

    @Test
    void moduloRanksBehindAllConsistentAlgorithms() throws IOException {
        List<String> ranked = rows(ranked(UNIFORM, "-a modulo -n a,b,c,d,e,f").get("algorithms"), "note");
        assertTrue(ranked.indexOf("current, disruptive") > ranked.lastIndexOf(""), ranked.toString());
    }

    @Test
    void theRecommendedVirtualNodesReachTheTarget() throws IOException {
        String advice =
                json(UNIFORM, "-n a,b,c,d,e,f --size 2").get("recommendation").asString();
        String size = advice.replaceAll("Use .* \\(--size (\\d+)\\).*", "$1");
        assertTrue(json(UNIFORM, "-n a,b,c,d,e,f --threshold 1.1 --size " + size)
                .get("passed")
                .asBoolean());
    }

    @Test
    void fewerVirtualNodesAreNeverRecommended() throws IOException {
        // With these names and keys, 64 virtual nodes happen to beat the default of 100.
        String advice = json(lines(50_000, key -> "" + (key + 1)), "-n a,b,c,d,e")
                .get("recommendation")
                .asString();
        assertTrue(advice.startsWith("Use 256 virtual nodes"), advice);
    }

    @Test
    void unevenReplicasAreMentioned() throws IOException {
        String out = balance(UNIFORM, "-n a@x,b@x,c@x,d@y -r 2 --across-zones --no-ranking --no-charts")
                .out();
        assertTrue(out.contains("d, gets 2.00x its fair share of replicas"), out);
    }

    @ParameterizedTest
    @CsvSource({
        "0, -a rendezvous, Keep this setup",
        "0, -a modulo, The change",
        "10000, -a rendezvous, Spread the hottest key"
    })
    void theRecommendationFitsTheCause(int hotRequests, String algorithm, String start) throws IOException {
        String advice = json(UNIFORM + "hot\n".repeat(hotRequests), algorithm + " -n a,b,c,d,e,f")
                .get("recommendation")
                .asString();
        assertTrue(advice.startsWith(start), advice);
    }

    @Test
    void aPlannedChangeThatMissesTheTargetIsNotRecommended() throws IOException {
        String out = balance(TABLE, REDIS + " --no-ranking --no-charts --then a,b,c,d --threshold 1.6")
                .out();
        assertTrue(out.contains("misses the target of 1.60x"), out);
    }

    @Test
    void hotKeysOnOneNodeAreNotBlamedOnTheAlgorithm() throws IOException {
        String advice = json(UNIFORM + lines(12_000, request -> HOT_ON_C.get(request % 4)), REDIS)
                .get("recommendation")
                .asString();
        assertTrue(advice.startsWith("Spread the hottest"), advice);
    }

    @Test
    void hashTagIsNotUnavoidable() throws IOException {
        JsonNode report = json(UNIFORM + lines(20_000, key -> "{tenant}:" + key), REDIS);
        assertEquals(0, report.at("/skew/unavoidableFraction").asDouble());
    }

    @Test
    void rankedAlgorithmsKeepAHashTagTogether() throws IOException {
        JsonNode report = ranked(lines(100, key -> "{tenant}:" + key), REDIS);
        assertEquals(
                List.of("bounded"),
                report.get("algorithms")
                        .valueStream()
                        .filter(row -> row.get("requestsMaxOverMean").asDouble() < 3)
                        .map(row -> row.get("algorithm").asString())
                        .toList());
    }

    @Test
    void theAdviceNeverKeepsASetupThatFailsAThreshold() throws IOException {
        String out = balance(TABLE, REDIS + " --no-ranking --no-charts --threshold 2 --threshold bytes=1.5")
                .out();
        assertFalse(out.contains("Keep this setup"), out);
    }

    @ParameterizedTest
    @CsvSource({"server x h:1~server y h:2, 0", "server a h:2~server b h:1, 20000"})
    void aKeyMovesIfTheAddressOfItsServerChanges(String servers, int moved) throws IOException {
        String backend = "backend u~balance uri~hash-type consistent~";
        JsonNode report = json(UNIFORM, files(backend + "server a h:1~server b h:2", backend + servers));
        assertEquals(moved, report.at("/changes/0/keys").asInt());
    }

    @ParameterizedTest
    @CsvSource({
        "hash $request_uri;, hash $request_uri;, 0",
        "hash $request_uri;, hash $uri;, 1",
        "hash $request_uri;, hash $remote_addr;, 2",
        "hash $request_uri;, '', 2",
        "'', '', 2"
    })
    void aThresholdOnMovesPassesOnlyIfTheyWereComputed(String before, String after, int exitCode) throws IOException {
        String upstream = "upstream u { %s server 192.0.2.1; server 192.0.2.2; }";
        Outcome outcome = balance(
                lines(100, key -> "/a?" + key),
                files(upstream.formatted(before), upstream.formatted(after))
                        + " --threshold moved=5% --no-ranking --no-charts");
        assertEquals(exitCode, outcome.exitCode(), outcome.toString());
    }

    @ParameterizedTest
    @CsvSource({"h, h:80, 0", "H:80, h, 0", "[::1], [::1]:80, 0", "h, h:8080, 20000", "unix:/a, unix:/A, 20000"})
    void anotherSpellingOfAnAddressIsTheSameServer(String before, String after, int moved) throws IOException {
        String upstream = "upstream u { hash $request_uri consistent; server %s; }";
        JsonNode report = json(UNIFORM, files(upstream.formatted(before), upstream.formatted(after)));
        assertEquals(moved, report.at("/changes/0/keys").asInt());
    }

    @ParameterizedTest
    @CsvSource({"h:80, 0", "h:81, 20000"})
    void aListAfterAnUpstreamHasTheSameDefaultPort(String list, int moved) throws IOException {
        JsonNode report = json(UNIFORM, files("upstream u { hash $request_uri; server h; }", list));
        assertEquals(moved, report.at("/changes/0/keys").asInt());
    }

    private String files(String nodes, String then) throws IOException {
        return "-n @" + Files.writeString(directory.resolve("nodes"), nodes.replace('~', '\n')) + " --then @"
                + Files.writeString(directory.resolve("then"), then.replace('~', '\n'));
    }

    @Test
    void theKeyOfAnAccessLogIsTheUrl() throws IOException {
        String log = lines(
                60,
                line -> "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"GET "
                        + (line % 3 == 0 ? "/item/" + line % 9 : "/logo.png") + " HTTP/1.1\" 200 900 \"-\" \"curl/8\"");
        assertEquals("a 40", row(json(log, "-a ketama -n a,b,c,d").at("/nodes/0"), "name", "requests"));
    }

    @Test
    void windowsLineEndingsDoNotChangeTheReport() throws IOException {
        assertEquals(
                json(UNIFORM, "-a ketama -n a,b,c,d").get("nodes"),
                json("\uFEFF" + UNIFORM.replace("\n", "\r\n"), "-a ketama -n a,b,c,d")
                        .get("nodes"));
    }

    @Test
    void aTableWithoutAKeyColumnNeedsAField() throws IOException {
        Outcome outcome = balance("time,user,item\n1,a,x\n2,b,y\n", REDIS);
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("--field"), outcome.err());
        assertFalse(Files.exists(directory.resolve("report")));
    }

    @Test
    void keysStayTextInThePageAndInCsv() throws IOException {
        balance("<script>x</script>\n=cmd()\n".repeat(2), "-n <b>,a --field line --no-ranking --no-charts");
        String page = Files.readString(directory.resolve("report/report.html"));
        assertTrue(page.contains("&lt;script&gt;x") && !page.contains("<script>x") && !page.contains("<b>,"));
        String csv = Files.readString(directory.resolve("report/hot-keys.csv"));
        assertTrue(csv.contains("cmd()") && csv.lines().noneMatch(line -> line.startsWith("=")), csv);
    }

    @Test
    void theChartOfTheLoadHasTheValuesOfTheTable() throws IOException {
        balance(TABLE, REDIS + " --no-ranking");
        List<String> chart = Files.readAllLines(directory.resolve("report/charts/load.csv"));
        assertTrue(chart.containsAll(List.of("c,keys,0.75", "c,requests,1.5", "c,bytes,1.8")), chart.toString());
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        assertTrue(Files.size(directory.resolve("report/charts/load.png")) > 0);
    }

    @Test
    void chartsOfAnEarlierReportAreRemoved() throws IOException {
        balance(TABLE, REDIS + " --no-ranking");
        Path stale = directory.resolve("report/charts/load.svg");
        assertTrue(Files.exists(stale));
        json(TABLE, REDIS);
        assertFalse(Files.exists(stale));
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private JsonNode json(String keys, String options) throws IOException {
        return ranked(keys, options + " --no-ranking");
    }

    private JsonNode ranked(String keys, String options) throws IOException {
        Outcome outcome = balance(keys, options + " --json --no-charts");
        assertEquals(0, outcome.exitCode(), outcome.toString());
        return new JsonMapper().readTree(outcome.out());
    }

    private Outcome balance(String keys, String options) throws IOException {
        Path file = Files.writeString(directory.resolve("keys"), keys, StandardCharsets.UTF_8);
        List<String> words = new ArrayList<>(List.of(
                "balance",
                "--keys",
                file.toString(),
                "--out",
                directory.resolve("report").toString()));
        words.addAll(List.of(options.split(" ", -1)));
        return orrery(words.toArray(String[]::new));
    }

    private static List<String> rows(JsonNode array, String... fields) {
        return array.valueStream().map(object -> row(object, fields)).toList();
    }

    private static String row(JsonNode object, String... fields) {
        return List.of(fields).stream()
                .map(field -> object.get(field).asString())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "requests<1.51, 0",
        "requests<1.5, 1",
        "requests<=1.5x, 0",
        "balance.requests<1.25, 1",
        "moved-keys<150%, 0",
        "requests>1.5, 2",
        "a:requests<2, 2"
    })
    void limitHasTheSpellingOfScenarios(String threshold, int exitCode) throws IOException {
        Outcome outcome = balance(TABLE, REDIS + " --no-ranking --no-charts --threshold " + threshold);
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }
}
