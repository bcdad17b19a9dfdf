package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.nodes.BalanceRun.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests of {@code balance --cache-size}. */
final class HitRateTest {
    private static final long SEED = 1;
    private static final String IN_TURN = "upstream u { server a:1; server b:1; }";
    private static final String HASHED = "upstream u { hash $request_uri consistent; server a:1; server b:1; }";

    /** A loop over 101 URLs. Caches of 70 keys hold it only if each URL stays on one of the two servers. */
    private static final List<String> LOOP = lines(2020, i -> access("GET", "/" + i % 101, 9));

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1", "2, 1"})
    void onlyHashingAndOneCacheHoldALoop(int policy, double hitRate) throws IOException {
        assertEquals(
                hitRate,
                run(IN_TURN, LOOP)
                        .json("--cache-size=70")
                        .at("/hitRates/" + policy + "/hitRate")
                        .asDouble());
    }

    @ParameterizedTest
    @CsvSource({"404, 1", "502, 0"})
    void serverErrorIsNeverAHit(int status, double hitRate) throws IOException {
        List<String> log = LOOP.stream()
                .map(line -> line.replace(" 200 ", " " + status + " "))
                .toList();

        assertEquals(
                hitRate,
                run(HASHED, log)
                        .json("--cache-size=70")
                        .at("/hitRates/0/hitRate")
                        .asDouble());
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "64KiB"})
    void weightedRoundRobinHasTheHitsOfPlainLruCaches(String size) throws IOException {
        boolean isBytes = size.endsWith("B");
        Random random = new Random(SEED);
        List<Map<Integer, Integer>> caches = List.of(new LinkedHashMap<>(), new LinkedHashMap<>());
        List<String> log = new ArrayList<>();
        int hits = 0;
        for (int request = 0; request < 2000; request++) {
            int key = random.nextInt(1 + random.nextInt(40));
            int blocks = key == 5 ? 17 : 1 + key % 4;
            log.add(access("GET", "/" + key, 4096 * blocks - 2000));
            Map<Integer, Integer> cache = caches.get(request % 3 == 1 ? 1 : 0);
            hits += cache.remove(key) != null && request >= 1000 ? 1 : 0;
            if (!isBytes || blocks <= 16) {
                cache.put(key, isBytes ? blocks : 1);
            }
            while (cache.values().stream().mapToInt(each -> each).sum() > (isBytes ? 16 : 7)) {
                cache.remove(cache.keySet().iterator().next());
            }
        }

        JsonNode report =
                run("upstream u { server a:1 weight=2; server b:1; }", log).json("--cache-size=" + size);

        assertEquals(hits / 1000.0, report.at("/hitRates/0/hitRate").asDouble(), "seed " + SEED);
    }

    @Test
    void failureFirstCostsAMissForEachKeyOfItsNode() throws IOException {
        JsonNode report = run(HASHED, LOOP).json("--cache-size=101");
        int lost = Math.max(
                report.at("/nodes/0/keys").asInt(), report.at("/nodes/1/keys").asInt());

        assertEquals(
                1 - lost / 1000.0, report.at("/hitRateChanges/2/hitRateAtFirst").asDouble(), 1e-5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$uri", "$host$uri", "$host$request_uri", "$uri$arg_other"})
    void eachQueryHasItsOwnEntryWhateverIsHashed(String key) throws IOException {
        String configuration = "log_format f '$host $request_method $request_uri $status $msec'; upstream u { hash "
                + key + " consistent; server a:1; server b:1; }";
        List<String> log =
                lines(400, i -> "shop.example GET /thumbnail?id=" + i % 100 + " 200 " + (1_772_618_400 + i) + ".000");

        assertEquals(
                0,
                run(configuration, log)
                        .json("--cache-size=20")
                        .at("/hitRates/0/hitRate")
                        .asDouble());
    }

    /** 8 KiB hold two small responses, but not two responses whose headers reach into a second block. */
    @ParameterizedTest
    @CsvSource({"2, 300, 1", "3, 300, 0", "2, 4000, 0"})
    void entryTakesWholeBlocks(int keys, int bytes, double hitRate) throws IOException {
        List<String> log = lines(60, i -> access("GET", "/" + i % keys, bytes));

        assertEquals(
                hitRate,
                run("a", log)
                        .json("--cache-size=8KiB")
                        .at("/hitRates/0/hitRate")
                        .asDouble());
    }

    @Test
    void originLoadIsTheRatioOfTheMisses() throws IOException {
        // Every fifth URL is new. One cache is too small for the loop over the others.
        List<String> log = lines(2000, i -> access("GET", i % 5 == 4 ? "/new/" + i : "/" + (i - i / 5) % 101, 9));

        assertEquals(
                5,
                run(HASHED, log)
                        .json("--cache-size=100")
                        .at("/hitRateChanges/2/originLoadWarm")
                        .asDouble());
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void plannedChangeCanSwitchThePolicyWithoutMovingKeys(boolean toHashing, double hitRate) throws IOException {
        Path then = Files.writeString(directory.resolve("then"), toHashing ? HASHED : IN_TURN);
        JsonNode report = run(toHashing ? IN_TURN : HASHED, LOOP).json("--cache-size=70", "--then=@" + then);

        assertEquals(
                List.of(hitRate, 0),
                List.of(
                        report.at("/hitRateChanges/0/hitRateWarm").asDouble(),
                        report.get("changes").size()));
    }

    @Test
    void changeThatLosesTheHashNeedsACacheSize() throws IOException {
        Path then = Files.writeString(directory.resolve("then"), IN_TURN);

        assertEquals(2, run(HASHED, LOOP).outcome("--then=@" + then).exitCode());
    }

    @Test
    void roundRobinHasNoResultsOfAPlacement() throws IOException {
        JsonNode report = run(IN_TURN, LOOP).json("--cache-size=70");

        assertEquals(
                List.of(),
                Stream.of("nodes", "balance", "skew", "hotKeys", "changes", "failures")
                        .filter(field -> !report.get(field).isEmpty())
                        .toList());
    }

    /** Each key gets four requests, 100 ms apart, and a miss takes 250 ms. */
    @Test
    void requestMissesWhileItsEntryIsBeingFetched() throws IOException {
        List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,url"));
        log.addAll(lines(80, i -> (100 * i + 1) + "," + (i % 4 == 3 ? 1 : 250) + ",/" + i / 4 % 5));

        assertEquals(
                0.25,
                run("a", log)
                        .json("--cache-size=1", "--log-format=url=url")
                        .at("/hitRates/0/hitRate")
                        .asDouble());
    }

    @Test
    void writeIsNeverAHit() throws IOException {
        List<String> log = lines(40, i -> access(i % 4 == 0 ? "POST" : "GET", "/", 9));

        assertEquals(
                0.75,
                run(HASHED, log)
                        .json("--cache-size=1")
                        .at("/hitRates/0/hitRate")
                        .asDouble());
    }

    @Test
    void smallResponseDoesNotShrinkAnEntry() throws IOException {
        List<String> log = lines(40, i -> access("GET", "/" + i % 2, i < 2 ? 6000 : 0));

        assertEquals(
                0,
                run("a", log)
                        .json("--cache-size=12KiB")
                        .at("/hitRates/0/hitRate")
                        .asDouble());
    }

    @ParameterizedTest
    @CsvSource({
        "70, 2020, hit-rate>=90%, 0",
        "70, 2020, hit-rate=100%, 0",
        "70, 2020, hit-rate>100%, 1",
        "9, 2020, hit-rate>=90%, 1",
        "70, 150, hit-rate>=90%, 3",
        "70, 150, hit-rate>=50%, 0",
        "70, 2020, hit-rate<90%, 2"
    })
    void thresholdFailsOnlyIfALongerWarmUpCannotHelp(int size, int requests, String limit, int exitCode)
            throws IOException {
        Outcome outcome =
                run(HASHED, LOOP.subList(0, requests)).outcome("--cache-size=" + size, "--threshold=" + limit);

        assertEquals(exitCode, outcome.exitCode(), outcome.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a,b                                               | --cache-size=0                  | --cache-size
            a,b                                               | --cache-size=1.5GB              | --cache-size
            a,b                                               | --cache-size=9 --replicas=2     | --replicas
            a,b                                               | --cache-size=1kB                | 4KiB
            a,b                                               | --threshold=hit-rate=9%         | --cache-size
            upstream u { server a; server b; }                | --quiet                         | --cache-size
            upstream u { server a; server b; }                | --then=a,b,c                    | --cache-size
            upstream u { ip_hash; server a; server b; }       | --cache-size=9                  | --field
            upstream u { hash $remote_addr$uri; server a; }   | --cache-size=9                  | --field
            backend u~balance first~server a x:1~server b x:2 | --cache-size=9                  | balance first
            backend u~cookie id insert~server a x:1 cookie a  | --cache-size=9                  | cookie
            """)
    void inputThatCannotBeHonouredGivesNoResult(String configuration, String options, String cause) throws IOException {
        Outcome outcome = run(configuration, LOOP).outcome(options.split(" ", -1));

        assertTrue(outcome.exitCode() == 2 && outcome.err().contains(cause), outcome.toString());
    }

    @ParameterizedTest
    @CsvSource({"'key,requests~a,5~b,2', 9", "a~a~b~b~c~c, 9", "a~b~a, 9kB"})
    void fileWithoutOrderOrSizesIsRejected(String keys, String size) throws IOException {
        assertEquals(
                2,
                run("a,b", List.of(keys.split("~", -1)))
                        .outcome("--cache-size=" + size)
                        .exitCode());
    }

    private BalanceRun run(String configuration, List<String> log) {
        return new BalanceRun(directory, configuration, log);
    }

    private static String access(String method, String url, int bytes) {
        return "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"" + method + " " + url + " HTTP/1.1\" 200 " + bytes;
    }
}
