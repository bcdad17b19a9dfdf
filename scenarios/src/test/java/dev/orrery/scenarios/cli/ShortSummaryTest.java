package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The default summaries are short, and show the same values as thresholds. Single runs use seed 1. */
@Tag("slow")
final class ShortSummaryTest {
    private static final String RAFT = """
            system: {name: raft-kv, nodes: {count: 5, zones: [a, b, c]}}
            duration: 6s
            warm-up: 1s
            workload: {name: register, rate: 50/s}
            """;

    private static final String POOL = """
            system: {name: load-balancer, nodes: 3, options: {retries: 0, max-fails: 0}}
            duration: 6s
            cpu: {cores: 8, service-time: 50ms}
            workload: {name: requests, rate: 100/s}
            """;

    private static final String CACHES = """
            system: {name: load-balancer, nodes: 3, options: {policy: hash, cache-size: 50, miss-cost: 500ms}}
            duration: 6s
            workload: {name: requests, rate: 20/s, keys: 100}
            """;

    @TempDir
    Path out;

    private List<String> orrery(String command, String scenario, String... options) throws IOException {
        String input = scenario.contains("\n")
                ? Files.writeString(out.resolve("s.yaml"), "name: s\n" + scenario)
                        .toString()
                : scenario;
        List<String> arguments = new ArrayList<>(List.of(command, input, "--out", out.toString()));
        arguments.addAll(command.equals("run") ? List.of("--seed", "1") : List.of());
        arguments.addAll(List.of(options));
        return CommandLineRun.orrery(arguments.toArray(String[]::new))
                .out()
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Returns the cells of the first line that contains a string. */
    private static List<String> cells(List<String> lines, String part) {
        return List.of(lines.stream()
                .filter(line -> line.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(part + " is not in " + lines))
                .strip()
                .split(" {2,}"));
    }

    /** Returns the value in a row and a column of the table. */
    private static String cell(List<String> lines, String row, String column) {
        List<String> columns = cells(lines, "  " + column);
        List<String> cells = cells(lines, row);
        return cells.get(cells.size() - columns.size() + columns.indexOf(column));
    }

    private JsonNode result() throws IOException {
        return JsonMapper.shared().readTree(Files.readString(out.resolve("s/0x1/result.json")));
    }

    @ParameterizedTest
    @CsvSource({
        "raft-leader-isolated, 10",
        "locks/holder-pauses, 8",
        "locks/raft-lease-lock, 20",
        "campaign/db-clients, 12"
    })
    void bundledScenarioFitsItsLinesAndColumns(String name, int maxLines) throws IOException {
        List<String> lines = orrery("run", name);
        assertTrue(lines.size() <= maxLines, lines::toString);
        assertEquals(
                List.of(),
                lines.stream()
                        .filter(line -> line.length() > 110 && !line.contains(out.toString()))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "partition: {shape: zone, target: {zone: a}} | partition zone a",
                "kill: {target: {zone: b}}                   | kill zone b",
                "pause: {target: leader}                     | pause n2 (leader)",
                "partition: {shape: halves}                  | partition (halves)",
                "partition: {target: n1, direction: to}      | partition to n1",
                "partition: {groups: [[n1, n3], [n2, n3]], direction: from} | partition from n1 to n2 (leader)",
                "partition: {between: [n1, [c1, n3]]}      | partition between n1 and c1, n3",
                "loss: {percent: 10%}                        | loss between all servers"
            })
    void rowHasTheFaultAsItWasWritten(String fault, String label) throws IOException {
        assertEquals(
                label,
                cells(orrery("run", RAFT + "faults: [{" + fault + ", at: 2s, for: 2s}]"), "2s..4s")
                        .get(1));
    }

    @ParameterizedTest
    @CsvSource({"unavailable, unavailable, < 9s", "p99, op-latency.p99, < 9s", "answered, answered, > 1%"})
    void columnHasTheValueOfItsThreshold(String column, String metric, String limit) throws IOException {
        List<String> lines = orrery(
                "run",
                RAFT + "faults: [{kill: {target: leader}, at: 1s}]\nthresholds: {" + metric + ": '" + limit + "'}");
        assertEquals(
                cell(lines, "1s..end", column) + ", limit " + limit,
                cells(lines, "limit").get(cells(lines, "limit").size() - 1));
    }

    @Test
    void timeUntilANewLeaderCountsFromTheStartOfItsRow() throws IOException {
        orrery("run", RAFT + "faults: [{kill: {target: leader}, at: 2s}]");
        long elected = result().get("roles")
                .valueStream()
                .filter(change -> change.get("role").asString().equals("leader"))
                .mapToLong(change -> change.get("t").asLong())
                .max()
                .orElseThrow();
        assertEquals(
                elected - 2_000_000_000L,
                result().at("/impact/periods/1/successions/leader/nanos").asLong());
    }

    @Test
    void newLeaderCountsUnderTheFaultThatHitItsPredecessor() throws IOException {
        List<String> lines =
                orrery("run", RAFT + "faults: [{partition: {target: leader}, at: 2s}, {kill: n1, at: 2100ms}]");
        assertEquals(
                List.of(false, true),
                Stream.of("2s..2.1s", "2.1s..end")
                        .map(row -> cell(lines, row, "new leader after").equals("-"))
                        .toList());
    }

    @Test
    void outageIsFollowedUntilItMissesItsLimit() throws IOException {
        List<String> lines = orrery(
                "run", RAFT + "faults: [{kill: [n1, n2, n3], at: 2s}]\nthresholds: {unavailable: '< 10s'}", "--quiet");
        assertTrue(lines.get(0).startsWith("FAILED"), lines::toString);
    }

    @Test
    void faultThatSparesTheLeaderHasNoNewLeader() throws IOException {
        List<String> lines = orrery("run", RAFT + "faults: [{kill: {target: follower}, at: 2s}]");
        assertEquals(List.of("period", "requests", "answered", "p99"), cells(lines, "period"));
    }

    @Test
    void leaderWithoutASuccessorGivesALowerBound() throws IOException {
        List<String> lines = orrery("run", RAFT + "faults: [{kill: [n1, n2, n3], at: 2s}]");
        assertEquals(">=36.8s", cell(lines, "2s..end", "new leader after"));
    }

    @Test
    void rowInTheWarmUpSaysSoAndHasNoPercentile() throws IOException {
        List<String> lines = orrery("run", RAFT + "faults: [{kill: n1, at: 400ms, for: 200ms}]");
        assertEquals(List.of("warm-up", "-"), List.of(cell(lines, "400ms", "requests"), cell(lines, "400ms", "p99")));
    }

    @Test
    void requestsThatACrashEndsCountUnderIt() throws IOException {
        List<String> lines = orrery("run", POOL + "faults: [{kill: n2, at: 3s}]");
        assertEquals("100%", cell(lines, "no fault", "answered"));
    }

    @Test
    void requestsThatTimeOutStayInTheRowOfTheirFault() throws IOException {
        List<String> lines = orrery(
                "run",
                POOL.replace("100/s", "100/s, timeout: 1s")
                        + "faults: [{pause: n1, at: 1s}, {slow: {target: n2, factor: 2}, at: 3s}]");
        assertEquals(200, Integer.parseInt(cell(lines, "1s..3s", "requests")), 10);
    }

    @Test
    void eachPauseHitsTheLatestHolder() throws IOException {
        orrery("run", """
                system: {name: redlock, servers: 3, options: {ttl: 1s}}
                duration: 6s
                workload: {name: critical-section, clients: 4, rate: 5/s, options: {length: 200ms}}
                faults: [{pause: {target: holder}, when: {event: lock-acquired, times: 3}, for: 3s}]
                """);
        assertEquals(
                3,
                result().get("plan")
                        .valueStream()
                        .map(fault -> fault.get("nodes"))
                        .distinct()
                        .count());
    }

    @Test
    void partialOutageNamesTheFaultsOfItsRow() throws IOException {
        orrery("run", POOL + "faults: [{slow: {target: n1, factor: 2}, at: 1s}, {kill: n2, at: 3s}]");
        assertEquals("[\"f1\",\"f2\"]", result().at("/partialOutages/0/faults").toString());
    }

    @Test
    void pausedServerIsNotOverloaded() throws IOException {
        orrery(
                "run",
                RAFT + "cpu: {service-time: 10us, queue: 10}\nfaults: [{pause: {target: leader}, at: 2s, for: 3s}]");
        assertEquals("", result().at("/capacity/remark").asString());
    }

    @Test
    void hitRateOfARowIsThatOfItsThreshold() throws IOException {
        List<String> lines = orrery(
                "run", CACHES + "faults: [{stop: n1, at: 3s}]\nthresholds: {hit-rate: {limit: '> 1%', from: 3s}}");
        assertTrue(
                cells(lines, "limit").toString().contains(cell(lines, "3s..end", "hit-rate") + ", limit"),
                lines::toString);
    }

    @Test
    void violationComesFirstAndHasItsFaultsInsteadOfTheTable() throws IOException {
        List<String> lines = orrery("run", "locks/holder-pauses");
        assertTrue(lines.get(1).contains("mutual-exclusion-at-resource"), lines::toString);
        assertEquals(
                "pause c1 (holder) at 154ms, pause c3 (holder) at 1.2s, pause c2 (holder) at 2.25s",
                cells(lines, "  faults").get(1));
        assertFalse(String.join("\n", lines).contains("p99"));
    }

    @Test
    void printedCommandExplainsTheViolation() throws IOException {
        String[] command =
                cells(orrery("run", "locks/holder-pauses"), "  explain").get(1).split(" ", 3);
        assertTrue(CommandLineRun.orrery(command[1], command[2].replace("'", ""))
                .out()
                .contains("step 120"));
    }

    @Test
    void detailsAreTables() throws IOException {
        List<String> lines =
                orrery("run", RAFT + "faults: [{partition: {target: {mode: majority}}, at: 2s, for: 2s}]", "-v");
        assertEquals(List.of("2s", "4s"), cells(lines, "3 of 5 voters").subList(1, 3));
    }

    @Test
    void sweepOfSeeds0To2ListsAMissedThresholdOnce() throws IOException {
        List<String> lines = orrery("sweep", RAFT + "thresholds: {op-latency.p50: '< 1ms'}", "--seeds", "3");
        assertEquals(
                1,
                lines.stream().filter(line -> line.contains("op-latency.p50")).count());
    }

    @Test
    void passingSweepOfSeeds0To2HasFourLinesAndItsAdviceWorks() throws IOException {
        List<String> lines = orrery("sweep", RAFT, "--seeds", "3");
        assertEquals(4, lines.size(), lines::toString);
        String option = lines.get(2).substring(lines.get(2).lastIndexOf(' ') + 1);
        assertTrue(
                orrery("sweep", RAFT, "--seeds", "3", "--quiet", option).get(0).startsWith("PASSED"));
    }

    @ParameterizedTest
    @CsvSource({"2810ms, 1", "1s, 0"})
    void sweepOfSeeds1To10ListsAFaultThatOnlySomeSeedsTested(String at, int expected) throws IOException {
        List<String> lines = orrery(
                "sweep",
                "system: {name: raft-kv, nodes: 3}\nduration: 3s\nworkload: register\nfaults: [{pause: leader, for: 100ms, when: {event: leader-elected, after: "
                        + at + "}}]",
                "--seeds",
                "1..10");
        assertEquals(
                expected,
                lines.stream().filter(line -> line.startsWith("  untested")).count());
    }

    @ParameterizedTest
    @CsvSource({"'[n1, n2, n3]', 1", "n1, 0"})
    void comparisonOfSeeds0And1SaysIfItIsInconclusive(String killed, int expected) throws IOException {
        List<String> lines = orrery(
                "compare",
                RAFT + "faults: [{kill: " + killed + ", at: 2s}]",
                "--set",
                "workload.rate=20/s",
                "--seeds",
                "2");
        assertEquals(
                expected,
                lines.stream().filter(line -> line.startsWith("INCONCLUSIVE")).count());
    }

    @Test
    void comparisonOfCachesWithSeeds0To2HasHitRatesAndNoOutageForAMiss() throws IOException {
        List<String> lines = orrery("compare", CACHES, "--set", "system.options.cache-size=5", "--seeds", "3");
        List<String> columns = cells(lines, "cache-size  ");
        List<String> row = cells(lines, "baseline");
        assertEquals(
                List.of("none", true),
                List.of(
                        row.get(columns.indexOf("unavailable")),
                        row.get(columns.indexOf("hit-rate")).endsWith("%")));
    }
}
