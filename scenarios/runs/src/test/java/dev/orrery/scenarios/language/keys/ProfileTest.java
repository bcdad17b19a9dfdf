package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.ScenarioReader.Reading;
import dev.orrery.sim.random.Distribution;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
}
