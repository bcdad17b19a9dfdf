package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Records.Zone;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measurements and verdicts from handwritten records, without a simulation. */
final class RecordedVerdictTest {
    private static final Zone HIT = new Zone("a", 5, true);
    private static final Zone SPARED = new Zone("b", 5, false);
    private static final String PAUSE = "faults: [{pause: n1, at: 2s, for: 3s}]\n";

    private static Verdict verdict(Records record) {
        return record.judged().outcome().verdict();
    }

    private static List<String> doubts(Records record) {
        return record.judged().checks().stream()
                .filter(check -> check.verdict() == Verdict.INCONCLUSIVE)
                .map(CheckVerdict::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"5000, 10000, INCONCLUSIVE", "8800, 10000, INCONCLUSIVE", "9200, 10000, PASS", "2000, 9500, PASS"})
    void finalOutageIsInconclusiveIfItExceedsTheTimeout(long from, long until, Verdict expected) {
        assertEquals(expected, verdict(new Records("").requests(from, until, HIT)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "unavailable: '>= 0s' | PASS",
                "unavailable: '> 4s' | PASS",
                "unavailable: '> 6s' | INCONCLUSIVE",
                "error-rate: '> 10%' | INCONCLUSIVE",
                "answered: '>= 10%' | INCONCLUSIVE",
                "unavailable: '< 8s' | INCONCLUSIVE",
                "unavailable: {limit: '>= 0s', until: 4s} | INCONCLUSIVE",
                "unavailable: '< 2s' | FAIL"
            })
    void onlyALimitThatExpectsTheFinalOutageAllowsIt(String limit, Verdict expected) {
        assertEquals(expected, verdict(new Records("thresholds: {" + limit + "}").requests(5000, 10_000, HIT)));
    }

    @Test
    void deadZoneIsInconclusive() {
        assertEquals(List.of("works-at-the-end"), doubts(new Records("").requests(5000, 10_000, HIT, SPARED)));
    }

    @ParameterizedTest
    @CsvSource({"a, PASS", "b, INCONCLUSIVE"})
    void limitForAZoneAllowsOnlyTheOutageOfThatZone(String zone, Verdict expected) {
        Records record = new Records("thresholds: {unavailable: {limit: '>= 0s', zone: " + zone + "}}");
        assertEquals(expected, verdict(record.requests(5000, 10_000, HIT, SPARED)));
    }

    @Test
    void unavailableIncludesTheOutageOfOneZone() {
        MeasuredRun run = new Records("").requests(2000, 5000, HIT, SPARED).measured();
        assertEquals(
                2905 * Records.MS,
                run.metrics()
                        .measured(Metric.of(MetricKind.UNAVAILABLE))
                        .orElseThrow()
                        .nanos());
    }

    @ParameterizedTest
    @CsvSource({"10ms, FAIL", "30ms, PASS"})
    void limitWithoutAZoneHasTheValueOfTheWorstZone(String limit, Verdict expected) {
        RunResult.Threshold result = new Records("thresholds: {op-latency.p50: '< " + limit + "'}")
                .requests(0, 0, HIT, SPARED, new Zone("far", 25, false))
                .judged()
                .thresholds()
                .get(0);
        assertEquals(List.of(expected, "25ms", "far"), List.of(result.verdict(), result.value(), result.zone()));
    }

    @Test
    void throughputIsTheSumOfAllZones() {
        assertEquals(
                Verdict.PASS, verdict(new Records("thresholds: {throughput: '> 15/s'}").requests(0, 0, HIT, SPARED)));
    }

    @ParameterizedTest
    @CsvSource({"5000, INCONCLUSIVE", "9500, PASS", "-1, PASS"})
    void severalLeadersCountOnceAllFaultsHaveEnded(long faultEnd, Verdict expected) {
        assertEquals(
                expected,
                verdict(new Records(PAUSE)
                        .requests(0, 0, HIT)
                        .fired(2000, faultEnd)
                        .leader(1, 100)
                        .leader(2, 2200)));
    }

    @Test
    void faultThatNeverFiredIsInconclusive() {
        assertEquals(
                List.of("faults-fire"),
                doubts(new Records(PAUSE).requests(0, 0, HIT).neverFired()));
    }

    @ParameterizedTest
    @CsvSource({"2900, INCONCLUSIVE", "2000, PASS"})
    void faultInTheWarmUpCountsIfItMissesTheLimit(long failsUntil, Verdict expected) {
        Records record = new Records(PAUSE + "warm-up: 4s\nthresholds: {answered: '>= 99%'}");
        assertEquals(expected, verdict(record.requests(2000, failsUntil, HIT).fired(2000, 3000)));
    }
}
