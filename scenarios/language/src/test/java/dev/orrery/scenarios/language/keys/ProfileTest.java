package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.ScenarioReader.Reading;
import dev.orrery.sim.random.Distribution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Profiles fill in what a scenario does not say, and nothing else. */
final class ProfileTest {
    private static final String CLUSTER = """
            name: mine
            system: {like: etcd-3.5, nodes: 4}
            profile: aws-three-zones
            workload: {name: register}
            """;

    private static Stream<String> scenarios() {
        return Stream.of(Profile.values())
                .flatMap(kind -> kind.descriptions().keySet().stream()
                        .map(name ->
                                (kind == Profile.PRODUCT ? "" : "system: {name: raft-kv}\n") + kind.example(name)));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void eachProfileIsAValidPartOfAScenario(String keys) {
        Reading reading = read("name: any\nworkload: {name: register, mix: {read: 1, write: 1}}\n" + keys + "\n");
        assertEquals(List.of(), reading.problems());
    }

    @Test
    void optionsComeFromTheProductAndTheNetworkFromThePlace() {
        Scenario scenario = valid(CLUSTER);
        assertEquals("1s..2s", scenario.system().options().texts().get("election-timeout"));
        assertEquals(3, scenario.network().distances().size());
    }

    @Test
    void whatTheScenarioSaysRemains() {
        Scenario scenario =
                valid(CLUSTER.replace("nodes: 4", "nodes: 4, options: {heartbeat: 70ms}") + "disk: {sync: 3ms}\n");
        assertEquals("70ms", scenario.system().options().texts().get("heartbeat"));
        assertEquals("1s..2s", scenario.system().options().texts().get("election-timeout"));
        assertEquals(Distribution.constant(3_000_000), scenario.disk().sync());
    }

    @Test
    void serversAndClientsTakeTurnsInTheZonesOfThePlace() {
        Scenario scenario = valid(CLUSTER);
        assertEquals(
                List.of("a", "b", "c", "a"),
                scenario.system().nodes().stream().map(node -> node.zone()).toList());
        assertEquals(List.of("a", "b", "c"), scenario.workload().zones().names());
    }

    @Test
    void placeTakesTheNamesOfTheScenariosZones() {
        Scenario scenario = valid(CLUSTER.replace("4", "[{name: x, zone: east-1}, {name: y, zone: east-2}]"));
        assertEquals(1, scenario.network().distances().size());
        assertEquals("east-2", scenario.network().distances().get(0).other());
    }

    @Test
    void moreZonesThanThePlaceHasAreAnError() {
        Reading reading = read(CLUSTER.replace("4", "{count: 4, zones: [k, l, m, n]}"));
        Problem problem = reading.problems().get(0);
        assertEquals(
                "the servers are in 4 zones, but this profile has 3: use fewer zones, or configure 'network' yourself",
                problem.message());
        assertEquals(3, problem.line());
    }

    @Test
    void unknownVersionNamesTheNearestOne() {
        Problem problem = read(CLUSTER.replace("3.5", "3.6")).problems().get(0);
        assertEquals("unknown product 'etcd-3.6'", problem.message());
        assertEquals("etcd-3.5", problem.suggestion());
    }

    @Test
    void optionsThatTheSystemLacksAreLeftOut() {
        Scenario scenario = valid("""
                name: ring
                system: {name: dynamo-kv}
                profile: lan
                workload: {name: mv-register}
                """);
        assertEquals(
                List.of(),
                List.copyOf(scenario.system().options().texts().keySet()).stream()
                        .filter("election-timeout"::equals)
                        .toList());
    }

    @Test
    void profilesAreNamedInATextWithTabs() {
        assertEquals(List.of("etcd-3.5", "aws-three-zones"), Profile.namedIn(CLUSTER.replace(": ", ":\t")));
    }

    @Test
    void explanationHasTheSources() {
        assertTrue(Profile.explain("etcd-3.5").orElseThrow().contains("# TickMs in server/embed/config.go\n"));
    }

    private static Scenario valid(String text) {
        Reading reading = read(text);
        assertEquals(List.of(), reading.problems());
        return Objects.requireNonNull(reading.scenario());
    }

    private static Reading read(String text) {
        return ScenarioReader.read("mine.yaml", text);
    }

    @Test
    void zoneThatIsNoStringIsAnError() {
        assertEquals(
                ProblemCode.WRONG_KIND,
                read(CLUSTER.replace("4", "{count: 4, zones: [[a, b]]}"))
                        .problems()
                        .get(0)
                        .code());
    }

    @Test
    void singleZoneHasNoDistances() {
        assertEquals(
                List.of(),
                valid(CLUSTER.replace("4", "{count: 4, zones: [k]}")).network().distances());
    }

    private static String wan(String nodes) {
        return "name: wan\nsystem: {name: raft-kv, nodes: " + nodes
                + "}\nprofile: wan-three-regions\nworkload: register\n";
    }

    private static Map<String, Long> roundTripMillis(String text) {
        Map<String, Long> times = new TreeMap<>(ZoneLinks.roundTrips(valid(text).network()));
        times.replaceAll((pair, nanos) -> Math.round(nanos / 1e6));
        return times;
    }

    private static List<String> notes(String text) {
        List<String> notes = new ArrayList<>();
        new Invocation(List.of(), false, notes::add)
                .run(() -> read(text).errors().size());
        return notes;
    }

    @ParameterizedTest
    @CsvSource({"a, b, c", "us-east, us-west, europe", "k, l, m", "us-east, us-west, eu", "a, x, europe"})
    void orderOfTheServersChangesNoDistance(String east, String west, String europe) {
        List<String> zones = new ArrayList<>(List.of(east, west, europe));
        BinaryOperator<String> pair = (one, other) -> String.join(" and ", new TreeSet<>(List.of(one, other)));
        Map<String, Long> expected =
                Map.of(pair.apply(east, west), 66L, pair.apply(east, europe), 64L, pair.apply(west, europe), 146L);
        for (int order = 0; order < 6; order++) {
            Collections.swap(zones, order % 2, order % 2 + 1);
            assertEquals(expected, roundTripMillis(wan("{zones: " + zones + "}")), zones::toString);
        }
    }

    @Test
    void storedScenarioKeepsTheRegionsOfItsRelease() {
        assertEquals(
                66,
                roundTripMillis(ReleaseDefaults.mark(wan("{count: 3, zones: [c, b, a]}"), "0.7.0"))
                        .get("b and c"));
    }

    @Test
    void clientsStayInRegionsWithoutServers() {
        assertEquals(
                List.of("us-east", "us-west", "europe"),
                valid(wan("{zones: {europe: 3}}")).workload().zones().names());
    }

    @Test
    void onlyUnknownZoneNamesGetANote() {
        assertEquals(List.of(), notes(wan("{zones: [c, us-west]}")));
        assertTrue(notes(wan("{zones: [us-west, eu, us-east]}")).get(0).endsWith("eu is its europe"));
    }

    @Test
    void serversTakeACountForEachZone() {
        assertEquals(
                List.of("c", "c", "a"),
                valid(wan("{zones: {c: 2, a: 1}}")).system().nodes().stream()
                        .map(node -> node.zone())
                        .toList());
    }

    @Test
    void countMustAgreeWithTheZones() {
        assertTrue(read(wan("{count: 5, zones: {c: 2, a: 1}}")).has(ProblemCode.NOT_A_NUMBER));
        assertEquals(
                3,
                valid(wan("{count: 3, zones: {c: 2, a: 1}}")).system().nodes().size());
    }

    @ParameterizedTest
    @CsvSource({
        "raft-lock, critical-section",
        "raft-lease-lock, critical-section",
        "raft-txn, bank",
        "lock-db, bank",
        "ring-fs, files"
    })
    void systemOnRaftTakesTheTimeoutsOfAProfile(String system, String workload) {
        String text = "name: any\nsystem: " + system + "\nworkload: " + workload + "\nprofile: lan\n";
        assertEquals("1s..2s", valid(text).system().options().texts().get("election-timeout"));
        assertEquals(List.of(), notes(text));
    }

    @Test
    void storedLockKeepsTheTimeoutsOfItsRelease() {
        String text = ReleaseDefaults.mark(
                "name: any\nsystem: raft-lock\nworkload: critical-section\nprofile: lan\n", "0.7.0");
        assertEquals("150ms..300ms", valid(text).system().options().texts().get("election-timeout"));
    }

    @Test
    void optionThatTheSystemLacksGetsANote() {
        assertTrue(notes("name: ring\nsystem: dynamo-kv\nworkload: mv-register\nprofile: lan\n")
                .get(0)
                .contains("election-timeout"));
    }
}
