package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The report of {@code balance} on replicas and without keys, with its ranks, its advice and its charts of the ring. */
@Tag("slow")
final class HashingReportTest {
    private static final String ZONES = "-a rendezvous -r 3 --across-zones -n a1@a,a2@a,b1@b,b2@b,c1@c,c2@c";
    private static final String RELOCATED = " --then a1@a,a2@a,b1@b,b2@c,c1@c,c2@c";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void replicasAndTheirMovesEqualARecountFromPlace(int seed) throws IOException {
        Random random = new Random(seed);
        String common = "-a "
                + List.of("ring", "rendezvous", "maglev", "ketama").get(seed % 4) + " -r " + (2 + random.nextInt(2))
                + (seed % 3 == 0 ? "" : " --across-zones") + keys(1000, key -> "k" + key);
        String before = nodes(random);
        String after = nodes(random);
        List<String[]> old = place(common + " -n " + before);
        List<String[]> next = place(common + " -n " + after);
        Map<String, Integer> stored = new TreeMap<>();
        Map<String, Integer> gained = new TreeMap<>();
        for (int key = 0; key < old.size(); key++) {
            List<String> had = List.of(old.get(key));
            for (String node : List.of(next.get(key)).subList(1, next.get(key).length)) {
                stored.merge(node, 1, Integer::sum);
                if (!had.contains(node)) {
                    gained.merge(node, 1, Integer::sum);
                }
            }
        }
        String change = common + " -n " + before + " --then " + after;
        JsonNode moved = json(change).at("/changes/0");
        Map<String, Integer> printed = new TreeMap<>();
        place(change).forEach(line -> printed.merge(line[1] + " " + line[2], 1, Integer::sum));

        assertEquals(stored, sums(moved.get("nodes"), "name"));
        assertEquals(gained, sums(moved.get("replicaMoves"), "to"));
        assertEquals(printed, sums(moved.get("replicaMoves"), "from", "to"));
    }

    private static String nodes(Random random) {
        return IntStream.range(0, 7)
                .filter(node -> node < 3 || random.nextInt(4) > 0)
                .mapToObj(node -> "n" + node + "=" + (1 + random.nextInt(2)) + "@z" + random.nextInt(3))
                .collect(Collectors.joining(","));
    }

    private static Map<String, Integer> sums(JsonNode rows, String... fields) {
        Map<String, Integer> sums = new TreeMap<>();
        rows.forEach(row -> sums.merge(
                List.of(fields).stream().map(field -> row.get(field).asString()).collect(Collectors.joining(" ")),
                row.get("replicas").asInt(),
                Integer::sum));
        return sums;
    }

    @ParameterizedTest
    @CsvSource({"moved=5%, 1", "moved=20%, 0", "keys=1.5, 1", "1.5, 1", "requests=1.5, 0", "2.01, 0"})
    void thresholdCountsTheReplicasOfARelocatedNode(String threshold, int exitCode) throws IOException {
        Outcome outcome = balance(ZONES + RELOCATED + keys(20_000, key -> "k" + key)
                + " --no-ranking --no-charts --threshold " + threshold);

        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -a twemproxy --hash crc32 -n a:1,b:1,c:1 | keys=1.2     | 1
            -a redis -n a,b,c --then a,b,c,d         | moved=24.95% | 3
            -a redis -n a,b,c --then a,b,c,d         | moved=26%    | 0
            -a rendezvous -n a,b,c,d,e               | 1.002        | 3
            -a rendezvous -n a,b,c,d,e               | 1.1          | 0
            -n a,b,c                                 | requests=2   | 2
            """)
    void thresholdWithoutKeysPassesOnlyOnWhatIsKnown(String options, String threshold, int exitCode) {
        Outcome outcome = balance(options + " --no-ranking --no-charts --threshold " + threshold);

        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @Test
    void minimumOfAChangeRespectsTheZones() {
        // b1 goes from a sixth of the replicas to a third.
        assertEquals(
                1 / 6.0, json(ZONES + RELOCATED).at("/changes/0/replicaMinimum").asDouble(), 1e-6);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ring",
                "ketama",
                "partitions",
                "redis",
                "maglev",
                "nginx",
                "haproxy",
                "haproxy --method map-based",
                "envoy",
                "envoy --method maglev",
                "kafka"
            })
    void exactSharesAgreeWithManyKeys(String algorithm) throws IOException {
        String options = "-n a,b,c,d,e -a " + algorithm;
        JsonNode exact = json(options);
        JsonNode counted = json(options + keys(100_000, key -> Long.toHexString(new Random(31L * key).nextLong())));

        assertEquals("hash-space", exact.get("measuredOn").asString());
        for (int node = 0; node < 5; node++) {
            assertEquals(
                    counted.at("/nodes/" + node + "/share").asDouble(),
                    exact.at("/nodes/" + node + "/share").asDouble(),
                    0.005);
        }
    }

    @Test
    void algorithmWithoutATableIsMeasuredOnGeneratedKeys() {
        assertEquals(
                "generated-keys",
                json("-a rendezvous -n a,b,c").get("measuredOn").asString());
    }

    /** The values are from Lamping and Veach, A fast, minimal memory, consistent hash algorithm (2014). */
    @ParameterizedTest
    @CsvSource({"10, 0.3152", "100, 0.0997", "1000, 0.0316"})
    void ringHasThePublishedStandardError(int points, double published) {
        String nodes = IntStream.range(0, 300).mapToObj(node -> "n" + node).collect(Collectors.joining(","));

        // The standard error of this estimate is 4%.
        assertEquals(
                published,
                json("-n " + nodes + " --size " + points)
                        .at("/balance/keys/standardDeviation")
                        .asDouble(),
                0.12 * published);
    }

    @Test
    void renamingTheKeysChangesNeitherTheWinnerNorTheAdvice() throws IOException {
        Set<String> results = new TreeSet<>();
        for (String prefix : List.of("a", "b", "c", "d", "e", "f")) {
            String keys = keys(5001, key -> key == 0 ? "key,requests" : prefix + "-item-" + key + "," + 100_000 / key);
            JsonNode report = new JsonMapper()
                    .readTree(balance("-n n1,n2,n3,n4,n5,n6,n7,n8,n9,n10 --json --no-charts" + keys)
                            .out());
            results.add(report.at("/algorithms/0/algorithm").asString() + " "
                    + report.get("recommendation").asString().substring(0, 19));
            assertEquals(1, report.at("/algorithms/5/rank").asInt());
        }
        assertEquals(1, results.size(), results::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100000 | --size 10                     | keys=1.05
            100000 | --size 10                     | 1.05
            100000 | --size 4 --then a,b,c,d,e,f,g | keys=1.1
            50000  | --size 4 -r 3                 | 1.05
            50000  | -a ketama                     | keys=1.03
            300    | -a rendezvous                 | keys=1.05
            0      | --size 10                     | 1.02
            """)
    void followingTheAdviceMeetsTheThreshold(int count, String options, String threshold) throws IOException {
        String common = "-n a,b,c,d,e,f --no-ranking --no-charts --json --threshold " + threshold
                + (count == 0 ? "" : keys(count, key -> "user:" + key));
        JsonNode failed =
                new JsonMapper().readTree(balance(common + " " + options).out());
        Matcher advised = Pattern.compile("\\((--[^)]+)\\)")
                .matcher(failed.get("recommendation").asString());

        assertFalse(failed.get("passed").asBoolean());
        assertTrue(advised.find(), failed.get("recommendation")::toString);
        assertEquals(
                0,
                balance(common + options.replaceFirst("(--size|-a) \\S+", "") + " " + advised.group(1))
                        .exitCode(),
                advised.group());
    }

    @Test
    void advisedSizeBalancesFirstNodesAsWellAsReplicas() throws IOException {
        String nodes = IntStream.range(0, 12).mapToObj(i -> "ingester-" + i).collect(Collectors.joining(","));
        Matcher advised = Pattern.compile("--size \\d+")
                .matcher(json("-r 3 --size 128 -n " + nodes)
                        .get("recommendation")
                        .asString());

        assertTrue(advised.find());
        JsonNode after = json("-r 3 " + advised.group() + " -n " + nodes);
        assertEquals(1.05, after.at("/balance/keys/maxOverMean").asDouble(), 0.05);
    }

    @Test
    void boundedLoadsAreNotAdvisedForRequestsThatTheyDoNotBound() throws IOException {
        String keys = keys(41, key -> key == 0 ? "key,requests" : "k" + key + "," + (1 + key % 2 * 9));

        assertFalse(json("-a rendezvous -n a,b,c,d" + keys)
                .get("recommendation")
                .asString()
                .contains("--algorithm"));
    }

    @Test
    void chartsOfTheRingHaveTheNumbersOfTheReport() throws IOException {
        JsonNode report = new JsonMapper()
                .readTree(balance("-n a,b,c --size 20 --then a,b,c,d --no-ranking --json")
                        .out());

        assertEquals(report.at("/nodes/0/share").asDouble(), arcs("ring", "all arcs,.*,a,false"), 1e-4);
        assertEquals(report.at("/changes/0/nodes/3/share").asDouble(), arcs("ring-change", "before,.*,true"), 1e-4);
        double excess = 100 * (report.at("/balance/keys/maxOverMean").asDouble() - 1);
        assertEquals(excess, Double.parseDouble(rows("virtual-nodes", "now.*").get(0)[2]), 0.01);
    }

    @Test
    void chartOfAChangeWithReplicasMarksTheKeysThatMove() throws IOException {
        JsonNode report = new JsonMapper()
                .readTree(balance("-n a,b,c,d --size 20 -r 3 --then a,b,c,d,e --no-ranking --json")
                        .out());

        assertEquals(report.at("/changes/0/nodes/4/share").asDouble(), arcs("ring-change", "before,.*,true"), 1e-4);
    }

    private double arcs(String chart, String pattern) throws IOException {
        return rows(chart, pattern).stream()
                .mapToDouble(row -> Double.parseDouble(row[2]) - Double.parseDouble(row[1]))
                .sum();
    }

    private List<String[]> rows(String chart, String pattern) throws IOException {
        return Files.readAllLines(directory.resolve("report/charts/" + chart + ".csv")).stream()
                .filter(line -> line.matches(pattern))
                .map(line -> line.split(",", -1))
                .toList();
    }

    /** Writes a file of keys, and returns its option. */
    private String keys(int count, IntFunction<String> line) throws IOException {
        return " -k "
                + Files.write(
                                directory.resolve("keys"),
                                IntStream.range(0, count).mapToObj(line).toList())
                        .getFileName();
    }

    private List<String[]> place(String options) {
        // The command writes bytes, because keys need not be text.
        PrintStream out = System.out;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        try {
            command("place " + options);
        } finally {
            System.setOut(out);
        }
        return bytes.toString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split("\t", -1))
                .toList();
    }

    private JsonNode json(String options) {
        Outcome outcome = balance(options + " --json --no-charts --no-ranking");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        return new JsonMapper().readTree(outcome.out());
    }

    private Outcome balance(String options) {
        return command("balance --out report " + options);
    }

    private Outcome command(String line) {
        List<String> words = new ArrayList<>(List.of(line.strip().split(" +", -1)));
        words.replaceAll(
                word -> word.matches("keys|report") ? directory.resolve(word).toString() : word);
        return orrery(words.toArray(String[]::new));
    }
}
