package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.workload.Load;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without {@code clients}, the rate is the offered load. All runs use seed 1. */
final class OfferedLoadTest {
    static final String RETRY_STORM = """
            system: {name: load-balancer, nodes: 3, options: {timeout: 500ms, retries: 2, max-fails: 0}}
            duration: 30s
            cpu: {cores: 1, service-time: 30ms}
            workload: {name: requests, rate: 70/s, arrival: poisson, timeout: 2s}
            faults: [{slow: {target: all, factor: 4}, at: 2s, for: 3s}]
            thresholds: {answered: {limit: "> 99%", from: 20s}}
            """;

    private static final String RAFT =
            "system: {name: raft-kv, nodes: 3}\nduration: 5s\nwarm-up: 1s\nworkload: {name: register}\n";
    private static final String FAILOVER = RAFT + "faults: [{kill: leader, at: 2s}]\n";

    static FinishedRun run(String text, String... overrides) {
        return run(DefaultsTest.valid(text, overrides));
    }

    private static FinishedRun run(Scenario scenario) {
        return Runs.run(Subject.of(scenario, ""), new Seed(1), RunOptions.DEFAULT);
    }

    static List<String> warnings(FinishedRun run) {
        return run.result().plan().caveats().stream().map(FaultWarning::key).toList();
    }

    private static double answered(FinishedRun run) {
        return run.requests().value(MetricKind.ANSWERED).orElseThrow().value().doubleValue();
    }

    @Test
    void retryStormNeverRecoversUnlessRetriesAreOff() {
        assertEquals("0%", run(RETRY_STORM).result().thresholds().get(0).value());
        assertEquals(
                Verdict.PASS,
                run(RETRY_STORM, "system.options.retries=0").result().outcome().verdict());
    }

    @Test
    void onlyTooFewClientsCauseAWarning() {
        assertEquals(List.of("workload.clients"), warnings(run(RETRY_STORM, "workload.clients=5")));
        assertEquals(List.of(), warnings(run(RETRY_STORM, "workload.clients=500")));
        assertEquals(List.of(), warnings(run(RETRY_STORM)));
    }

    @Test
    void deadBackendFailsAQuarterOfTheRequestsThatTimeOutBeforeItsRestart() {
        FinishedRun run = run(
                "system: {name: load-balancer, servers: 4}\nduration: 10s\nworkload: {name: requests, rate: 200/s, timeout: 1s}\n"
                        + "faults: [{kill: n2, at: 2s, for: 5s}]");
        assertEquals(4 * 200 / 4, run.result().requests().counts().failed());
    }

    @Test
    void clientsGrowToTheRateTimesTheLatency() {
        FinishedRun run = run("system: load-balancer\nduration: 5s\nnetwork: {latency: 49ms}\nworkload: requests");
        assertEquals(100, answered(run));
        assertEquals(20, run.result().system().clients().size());
    }

    @Test
    void requestsAreThoseOfFiveFixedClients() {
        String writes = "workload.mix={write: 1}";
        assertEquals(requests(run(FAILOVER, writes, "workload.clients=5")), requests(run(FAILOVER, writes)));
    }

    private static List<String> requests(FinishedRun run) {
        return run.history().operations().stream()
                .map(each -> each.intendedAt() + " " + each.key() + " " + each.input())
                .sorted()
                .toList();
    }

    @Test
    void atTheLimitRequestsWaitAndAreCounted() {
        FinishedRun run = run(
                "system: load-balancer\nduration: 1500ms\nworkload: {name: requests, rate: 20000/s}\nfaults: [{kill: proxy-1, at: 0s}]");
        assertEquals(Load.MAX_ELASTIC_CLIENTS, run.result().system().clients().size());
        assertEquals(30_000, run.result().requests().counts().due());
        assertEquals(List.of("workload.clients"), warnings(run));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partition: {between: [c1, servers]}                   | 80
            partition: {between: [[c1, c2, c3, c4, c5], servers]} | 0
            loss: {target: c5, percent: 100%}                     | 80
            loss: {peers: clients, percent: 100%}                 | 0
            kill: c1                                              | 100
            pause: c1                                             | 80
            """)
    void faultOfAClientHitsItsWholeLoad(String fault, double percent) {
        assertEquals(percent, answered(run(RAFT + "faults: [{" + fault + ", at: 900ms}]", "duration=30s")), 1);
    }

    @Test
    void listedZonesGetEqualPartsOfTheLoad() {
        FinishedRun run =
                run(FAILOVER, "system.nodes={count: 3, zones: [a, b, c]}", "workload.zones=[a, b, c]", "duration=4s");
        assertEquals(
                List.of(100L, 100L, 100L),
                run.result().zones().stream()
                        .map(zone -> zone.requests().counts().due())
                        .toList());
    }

    @Test
    void contendersOfALockStayFixed() {
        FinishedRun run = run("system: redlock\nduration: 5s\nworkload: {name: critical-section, rate: 200/s}");
        assertEquals(5, run.result().system().clients().size());
        assertEquals(List.of("workload.clients"), warnings(run));
    }

    @ParameterizedTest
    @CsvSource({
        "workload.rate=50/s, true",
        "workload.dispatch=idle-client, true",
        "workload.clients=5, false",
        "workload.dispatch=own-client, false",
        "workload.arrival=stagger, false",
        "workload.think=1s, false"
    })
    void writtenScenarioKeepsItsClients(String setting, boolean isElastic) {
        Scenario scenario = DefaultsTest.valid(RAFT, setting);
        assertEquals(isElastic, scenario.workload().load().isElastic());
        assertEquals(
                scenario,
                ScenarioReader.read("written", ScenarioWriter.write(scenario)).scenario());
    }

    @ParameterizedTest
    @CsvSource({"0.1.0, false", "0.4.0+g82eb878, false", "0.5.0, true", "0.10.0, true"})
    void earlierReleasesKeepFiveClients(String version, boolean isElastic) {
        assertEquals(
                isElastic,
                DefaultsTest.valid(ReleaseDefaults.mark(RAFT, version))
                        .workload()
                        .load()
                        .isElastic());
    }

    @ParameterizedTest
    @CsvSource({"0.4.0", "0.5.0", "0.6.0", "0.7.0"})
    void writtenScenarioKeepsTheDefaultsOfItsRelease(String version) {
        Scenario stored = DefaultsTest.valid(ReleaseDefaults.mark(RAFT, version));
        assertEquals(
                stored,
                ScenarioReader.read("written", ScenarioWriter.write(stored)).scenario());
    }

    @Test
    void executedPlanGivesTheSameRunIfFaultsCoincideWithArrivals() {
        FinishedRun run = run(RAFT + "faults: [{kill: c1, every: 10ms, for: 2ms}]", "duration=2s");
        assertEquals(
                run.result().extent().digest(),
                run(run.executedScenario()).result().extent().digest());
    }

    @Test
    void manyUnknownWritesLeaveLinearizabilityDecidable() {
        Scenario scenario = DefaultsTest.valid(RAFT + "faults: [{pause: all, at: 2s, for: 5s}]", "duration=10s");
        assertEquals(
                Verdict.PASS,
                Runs.run(Subject.of(scenario, ""), new Seed(1), RunOptions.LEAN.blind(true))
                        .result()
                        .outcome()
                        .verdict());
    }

    @Test
    void deadClientSendsNothingUntilItsRestart() {
        assertEquals(
                60,
                run(RAFT + "faults: [{kill: c1, at: 1990ms}]")
                        .result()
                        .requests()
                        .counts()
                        .cancelled());
        assertEquals(
                400,
                run(RAFT + "faults: [{kill: c1, at: 1990ms, for: 100ms}]")
                        .result()
                        .requests()
                        .counts()
                        .ok());
    }

    @Test
    void smallConnectionPoolIsNamed() {
        assertEquals(
                List.of("workload.driver.max-pool-size"),
                warnings(run(RAFT, "workload.rate=500/s", "workload.driver.max-pool-size=1")));
        assertEquals(List.of(), warnings(run(RAFT, "workload.rate=500/s", "workload.driver.max-pool-size=20")));
    }

    @Test
    void seriesOfStallsMissesALimitOnOutages() {
        FinishedRun run = run(
                RAFT + "faults: [{pause: all, every: 910ms, for: 900ms}]\nthresholds: {unavailable: '< 500ms'}",
                "system.nodes=1",
                "duration=19200ms");
        assertEquals(Verdict.FAIL, run.result().outcome().verdict());
    }
}
