package dev.orrery.scenarios.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.assess.FailureMode.Evidence;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The failure modes of a cluster in an assessment. */
@Tag("slow")
final class SituationTest {
    private static final String CLUSTER = """
            name: mine
            system: {like: etcd-3.5, nodes: {count: 3, zones: [a, b]}}
            workload: {name: register, rate: 100/s}
            faults: [{pause: {target: {mode: one}}, at: 1s, for: 1s}]
            heal: {at: 3s, converge-within: 2s}
            """;

    @Test
    void eachZoneIsLostInTurn() {
        List<String> names =
                modes(CLUSTER, "etcd-3.5").stream().map(FailureMode::name).toList();
        assertEquals(Situation.all().size() + 2, names.size());
        assertTrue(names.containsAll(List.of("zone a loses power", "zone b loses power")), names::toString);
    }

    @Test
    void failureModesThatDoNotApplyAreListedWithTheirReasons() {
        String ring = "{name: ring, system: {name: dynamo-kv}, workload: {name: mv-register, clients: 4, think: 10ms}}";
        assertEquals(
                List.of(
                        "a follower loses power: there are no followers",
                        "followers drop out, then a server dies: there is no lock service",
                        "the lock service is down: there is no lock service",
                        "the lock service pauses for 8 s, repeatedly: there is no lock service",
                        "a zone loses power: the servers have no zones",
                        "five times the load for 5 s: the workload has no rate"),
                modes(ring, "").stream()
                        .filter(mode -> mode.subject() == null)
                        .map(mode -> mode.name() + ": " + mode.reason())
                        .toList());
    }

    @Test
    void baselineHasNoFaults() {
        Subject baseline =
                Objects.requireNonNull(modes(CLUSTER, "etcd-3.5").get(0).subject());
        assertEquals(List.of(), baseline.scenario().faults().faults());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            like: etcd-3.5                                                | 10s
            like: redis-sentinel                                          | 1m
            like: redis-sentinel, options: {failover-after: 60s}          | 2m
            like: redis-sentinel, options: {failover-after: 5s, min-replicas: 1} | 20s
            like: consul-1.20                                             | 30s
            """)
    void longFaultOutlastsTheTimeouts(String system, String fault) {
        Subject cluster = subject("{name: c, system: {" + system + "}, workload: {name: register}}");
        assertEquals(Durations.parse(fault), Timing.of(cluster.scenario()).fault());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd-3.5         | the leader loses power    | VALIDATED
            kafka-3.9        | the leader loses power    | MODELLED
            consul-1.20      | the leader loses power    | MODELLED
            zookeeper-3.9    | the leader crashes and restarts in 1 s | CANNOT_SAY
            kafka-3.9        | the leader's disk is full | CANNOT_SAY
            postgres-patroni | twice the load            | CANNOT_SAY
            """)
    void evidenceDependsOnTheProduct(String product, String failureMode, Evidence evidence) {
        String text = "{name: c, system: {like: " + product + "}, workload: {name: register, rate: 10/s}}";
        assertEquals(
                List.of(evidence),
                modes(text, product).stream()
                        .filter(mode -> mode.name().equals(failureMode))
                        .map(FailureMode::evidence)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"2s, CANNOT_SAY", "5s, MODELLED"})
    void restartIsNotPredictedIfItCanTriggerASentinelFailover(String timeout, Evidence evidence) {
        String text = "{name: c, system: {like: redis-sentinel, options: {failover-after: " + timeout
                + "}}, workload: {name: register}}";
        assertEquals(
                List.of(evidence),
                modes(text, "redis-sentinel").stream()
                        .filter(mode -> mode.name().equals("an upgrade restarts all servers"))
                        .map(FailureMode::evidence)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.assess.RemedyTest#products")
    void knowledgeAboutAProductRefersToExistingFailureModes(String name) {
        Product product = Product.of(name, true);
        List<String> mentioned = new ArrayList<>(product.validated());
        mentioned.addAll(product.cannotSay().keySet());
        mentioned.addAll(product.minTimeouts().keySet());
        Situation.all().forEach(situation -> mentioned.removeIf(situation.name()::equals));

        assertEquals(List.of(), mentioned);
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.assess.RemedyTest#products")
    void eachProductSaysWhatItOmits(String name) {
        String omissions = Product.of(name, false).omissions();
        assertTrue(omissions.endsWith(" not simulated."), omissions);
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.assess.RemedyTest#products")
    void faultsAreValidForEachProduct(String name) {
        String text = "{name: c, system: {like: " + name
                + "}, profile: aws-three-zones, workload: {name: register, rate: 10/s, mix: {write: 1}}}";
        assertEquals(
                List.of(),
                modes(text, name).stream()
                        .filter(mode -> mode.reason().equals("the system does not support it"))
                        .toList());
    }

    private static List<FailureMode> modes(String text, String product) {
        Subject cluster = subject(text);
        return Situation.modes(cluster, Timing.of(cluster.scenario()), Product.of(product, false));
    }

    private static Subject subject(String text) {
        return Subject.of(
                Objects.requireNonNull(ScenarioReader.read("cluster.yaml", text).scenario()), text);
    }
}
