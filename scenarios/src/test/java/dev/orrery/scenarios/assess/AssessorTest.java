package dev.orrery.scenarios.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.config.ProductConfiguration;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts and the advice for clusters that were also measured with the real products. Seeds start at 0. */
@Tag("slow")
final class AssessorTest {
    private static final Progress SILENT = (done, total) -> {};

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis-sentinel   | 3 | down-after-milliseconds 60000                     | FAIL
            redis-sentinel   | 3 | min-replicas-to-write 1                           | FAIL
            postgres-patroni | 3 | ttl: 30                                           | FAIL
            postgres-patroni | 2 | ttl: 30                                           | FAIL
            postgres-patroni | 3 | synchronous_mode: true, synchronous_commit: local | FAIL
            postgres-patroni | 3 | synchronous_mode: true                            | PASS
            mongodb-7        | 3 | w: 1                                              | FAIL
            mongodb-7        | 3 | w: majority                                       | PASS
            """)
    void clusterFailsIfAPartitionLosesWrites(String product, int servers, String settings, Verdict verdict) {
        Assessment assessment = assess(product, servers, settings, "", 1, SILENT, "the leader is partitioned");

        assertEquals(verdict, assessment.verdict());
        assertEquals(verdict == Verdict.FAIL, assessment.modes().get(0).worst(Sample::lost) > 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres-patroni | synchronous_mode: true, synchronous_commit: on | the leader is partitioned | a follower loses power
            postgres-patroni | ttl: 20, loop_wait: 10, retry_timeout: 5      | the leader loses power    | the lock service pauses for 8 s, repeatedly
            etcd-3.5         | election-timeout: 500, heartbeat-interval: 50 | the leader loses power    | the leader pauses for 800ms
            zookeeper-3.9    | tickTime=2000, syncLimit=2                    | the leader loses power    | the leader pauses for 8s
            """)
    @Tag("long")
    void adviceHasTheGainAndTheCostOfTheRealProduct(String product, String setting, String better, String worse) {
        Mitigation mitigation = assess(product, 3, "", setting, 4, SILENT, better, worse)
                .mitigations()
                .get(0);

        assertTrue(modesOf(mitigation, true).contains(better), mitigation::toString);
        assertTrue(
                modesOf(mitigation, false).contains(worse),
                () -> modesOf(mitigation, false).toString());
    }

    @ParameterizedTest
    @CsvSource({"the leader loses power, 0", "the leader loses its majority, 2"})
    void outageLastsUntilTheFaultEndsOnlyWithoutAMajority(String failureMode, int runs) {
        assertEquals(
                runs,
                assess("etcd-3.5", 3, "", "", 2, SILENT, failureMode)
                        .modes()
                        .get(0)
                        .stuck());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd-3.5         | pre-vote: true                                        | PASS
            consul-1.20      | raft_multiplier = 1                                   | PASS
            mongodb-7        | w: majority                                           | PASS
            postgres-patroni | synchronous_mode: true                                | PASS
            postgres-patroni | synchronous_commit: off                               | FAIL
            redis-sentinel   | appendonly yes, appendfsync always                    | PASS
            redis-sentinel   | appendonly no                                         | FAIL
            kafka-3.9        | log.flush.interval.messages=1                         | PASS
            kafka-3.9        | min.insync.replicas=2                                 | FAIL
            """)
    void powerLossOfAllServersLosesUnflushedWrites(String product, String settings, Verdict verdict) {
        // A power loss just after a background sync loses nothing, so one seed is not enough.
        Assessment assessment = assess(product, 3, settings, "", 4, SILENT, "all servers lose power");
        assertEquals(1, assessment.tested().size());
        assertEquals(verdict, assessment.verdict());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka-3.9        | min.insync.replicas=1                                              | FAIL
            kafka-3.9        | log.flush.interval.messages=1, unclean.leader.election.enable=true | FAIL
            kafka-3.9        | log.flush.interval.messages=1                                      | PASS
            kafka-3.9        | min.insync.replicas=2                                              | PASS
            postgres-patroni | synchronous_mode: false                                            | FAIL
            postgres-patroni | synchronous_mode: true, synchronous_mode_strict: true              | PASS
            """)
    void leaderWithoutFollowersMustNotLoseItsWrites(String product, String settings, Verdict verdict) {
        Assessment assessment = assess(product, 3, settings, "", 1, SILENT, "followers drop out, then the leader dies");
        assertEquals(1, assessment.tested().size());
        assertEquals(verdict, assessment.verdict());
    }

    @Test
    void settingThatStopsAllWritesIsNotAdvised() {
        Assessment assessment =
                assess("redis-sentinel", 1, "", "min-replicas-to-write 1", 1, SILENT, "the leader loses power");
        assertEquals(List.of(), assessment.mitigations());
        assertEquals("requests fail even without a fault", assessment.rejected().get("min-replicas-to-write 1"));
    }

    @Test
    void warmUpOutlastsTheFirstElection() {
        Finding baseline =
                assess("etcd-3.5", 3, "election-timeout: 20000", "", 2, SILENT).baseline();
        assertTrue(baseline.worst(Sample::outage) < Finding.NOTICEABLE, baseline::toString);
    }

    @Test
    void remedyWithoutAnAffectedFailureModeStartsNoEmptyBatch() {
        Progress strict = (done, total) -> assertTrue(total > 0);
        assertEquals(
                List.of(),
                assess("kafka-3.9", 3, "", "min.insync.replicas=2", 1, strict).mitigations());
    }

    @Test
    void timeoutBeyondTheLongestFaultIsInconclusive() {
        assertEquals(
                Verdict.INCONCLUSIVE,
                assess("redis-sentinel", 3, "down-after-milliseconds 3600000", "", 1, SILENT)
                        .verdict());
    }

    @Test
    void interruptedAssessmentKeepsItsRunsAndDoesNotPass() {
        AtomicInteger finished = new AtomicInteger();
        Progress counting = (done, total) -> finished.set((int) done);
        Assessment assessment = assess(
                "etcd-3.5",
                3,
                "",
                "",
                1_000_000,
                counting.cancelledWhen(() -> finished.get() >= 4),
                "the leader loses power");

        assertEquals(Verdict.INCONCLUSIVE, assessment.verdict());
        assertEquals(1, assessment.tested().size());
    }

    private static List<String> modesOf(Mitigation mitigation, boolean gains) {
        return mitigation.effects(gains).stream()
                .map(effect -> effect.without().mode().name())
                .toList();
    }

    /** Runs the baseline and some failure modes, and tries one of the product's settings. */
    @Test
    void lockIsNotDeadlockedWhileAFaultBlocksIt() {
        String text =
                "{name: c, system: {name: raft-lock, servers: 3, options: {lease: 1s}}, workload: critical-section}";
        Subject lock =
                Subject.of(Objects.requireNonNull(ScenarioReader.read("c", text).scenario()), text);
        Assessment assessment = assess(lock, Product.of("", false), "", 1, SILENT, "the leader loses its majority");
        assertEquals(1, assessment.modes().get(0).stuck());
        assertEquals(Verdict.PASS, assessment.verdict());
    }

    private static Assessment assess(
            String name, int servers, String settings, String tried, int seeds, Progress progress, String... modes) {
        String text = "{name: c, system: {like: " + name + ", nodes: " + servers
                + "}, profile: lan, workload: {name: register, clients: 10, rate: 10/s, mix: {write: 1}}}";
        Subject cluster = Situation.changed(
                        Subject.of(
                                Objects.requireNonNull(
                                        ScenarioReader.read("c", text).scenario()),
                                text),
                        ProductConfiguration.valuesOf(name, settings.replace(", ", "\n"), List.of()))
                .orElseThrow();
        return assess(cluster, Product.of(name, false), tried, seeds, progress, modes);
    }

    private static Assessment assess(
            Subject cluster, Product product, String tried, int seeds, Progress progress, String... modes) {
        Timing timing = Timing.of(cluster.scenario());
        return new Assessor(SeedRange.parse(String.valueOf(seeds)), 1, (what, runs) -> runs.accept(progress))
                .assess(
                        product,
                        timing,
                        Situation.modes(cluster, timing, product).stream()
                                .filter(mode -> mode.name().equals("baseline")
                                        || List.of(modes).contains(mode.name()))
                                .toList(),
                        Remedy.all(product, List.of()).stream()
                                .filter(remedy ->
                                        !tried.isEmpty() && remedy.setting().equals(tried))
                                .toList());
    }
}
