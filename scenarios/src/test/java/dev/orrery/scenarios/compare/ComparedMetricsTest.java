package dev.orrery.scenarios.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A comparison has every metric of the catalogue, with the value that a threshold sees. */
final class ComparedMetricsTest {
    private static final String RAFT =
            "system: {name: raft-kv, nodes: 3}, workload: {name: register, clients: 3, rate: 20/s}";

    private static Subject subject(String keys) {
        return Brittle.read("{name: metrics, duration: 4s, warm-up: 500ms, " + keys + "}");
    }

    private static VariantResult compare(String baseline, String variant, String seeds) {
        List<Variant> variants = List.of(new Variant("a", subject(baseline)), new Variant("b", subject(variant)));
        return PairedRuns.compare(
                        new ComparisonState(variants, SeedRange.parse(seeds)),
                        1,
                        Long.MAX_VALUE,
                        Progress.NONE,
                        () -> {})
                .results()
                .get(0);
    }

    @Test
    void everyMetricHasTheValueOfItsThreshold() {
        String lock = "system: {name: central-lock, servers: 1, options: {lease: 1s}}, workload: ";
        Set<MetricKind> missing = EnumSet.copyOf(MetricKind.LIMITED);
        missing.add(MetricKind.EVENT);
        for (String keys : List.of(
                RAFT + ", faults: [{pause: leader, at: 1s, for: 1s}]",
                RAFT.replace("raft-kv", "primary-copy"),
                RAFT.replace("raft-kv", "dynamo-kv").replace("register", "mv-register")
                        + ", faults: [{add-node: {}, at: 2s}]",
                "system: {name: load-balancer, options: {cache-size: 5}}, workload: requests",
                lock
                        + "{name: leader-election, timeout: 2s}, faults: [{pause: {target: {role: holder}}, at: 1s, for: 2s}]",
                lock + "{name: scheduled-job, options: {period: 1s}}")) {
            List<Difference> rows = compare(keys, keys, "1").differences().stream()
                    .filter(row -> !row.measure().kind().isShareOfRuns())
                    .toList();
            // A limit below 0 is always missed, so that each result has a value.
            String limits = rows.stream()
                    .map(Difference::measure)
                    .filter(row -> !row.measure().isLatency() || row.name().startsWith("op-"))
                    .map(row -> row.name() + ": < "
                            + row.measure().unit().text(BigDecimal.ZERO).replace("0/s", "0.0/s"))
                    .collect(Collectors.joining(", "));
            RunResult run = Runs.run(
                            subject(keys + ", thresholds: {" + limits + "}"),
                            new Seed(0),
                            RunOptions.DEFAULT.keepGoing(true))
                    .result();
            for (RunResult.Threshold threshold : run.thresholds()) {
                Difference row = named(rows, threshold.name());
                MetricKind measure = row.measure().measure();
                // A comparison has no outage if a run lists none.
                boolean isJustLatency =
                        measure == MetricKind.UNAVAILABLE && run.outages().isEmpty();
                assertEquals(
                        isJustLatency
                                ? 0
                                : measure.unit().parse(threshold.value()).doubleValue(),
                        row.figures().baseline(),
                        0.0051,
                        () -> threshold + ", seed 0 of " + keys);
                missing.remove(measure);
            }
        }
        assertEquals(Set.of(), missing);
    }

    @Test
    void deposedLeadersFailedRequestsDoNotOutweighAFasterTakeover() {
        String keys =
                "system: {name: central-lock, options: {lease: %s, checks-lease: true}}, workload: {name: leader-election, options: {length: 100ms}},"
                        + " faults: [{pause: holder, at: 600ms, for: 600ms}, {kill: holder, at: 1500ms}]";
        VariantResult shorter = compare(keys.formatted("2s"), keys.formatted("300ms"), "12");

        assertEquals(
                -1,
                Math.signum(named(shorter.differences(), "answered").figures().variant() - 100));
        assertEquals("better", shorter.words(), "seeds 0 to 11");
    }

    @Test
    void outcomesAreJudgedByAnsweredAlone() {
        List<Difference> rows =
                compare(RAFT, RAFT + ", faults: [{kill: all, at: 1s}]", "12").differences();
        assertEquals("worse", named(rows, "answered").words(), "seeds 0 to 11");
        assertEquals("more", named(rows, "failed").words(), "seeds 0 to 11");
    }

    @ParameterizedTest
    @CsvSource({"2s, 3700ms", "200ms, 3200ms", "1800ms, 2800ms"})
    void outageThatNeverEndsIsALowerBound(String earlier, String last) {
        String keys =
                RAFT + ", faults: [{pause: all, at: 600ms, for: %s}, {kill: all, at: %s}]".formatted(earlier, last);
        assertTrue(
                named(compare(keys, keys, "1").differences(), "unavailable")
                        .variant()
                        .atLeast(),
                "seed 0");
    }

    private static Difference named(List<Difference> rows, String name) {
        return rows.stream()
                .filter(row -> row.measure().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void givingUpSoonerIsNotFaster() {
        String keys = RAFT.replace("clients: 3", "timeout: %s") + ", faults: [{pause: all, at: 3s, for: 800ms}]";
        List<Difference> rows =
                compare(keys.formatted("600ms"), keys.formatted("200ms"), "2").differences();
        assertEquals(
                Difference.Certainty.CUT_SHORT, named(rows, "op-latency.p99").certainty(), "seeds 0 and 1");
        assertFalse(named(rows, "op-latency.p50").variant().atLeast(), "seeds 0 and 1");
        assertTrue(named(rows, "op-latency.p99").baseline().atLeast(), "seeds 0 and 1");
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "', network: {latency: 20ms}', 1", "', thresholds: {balance.requests: < 9x}', 1"})
    void balanceNamesAWinnerOnlyIfItIsLimited(String further, int leaders) {
        String keys = "system: {name: load-balancer, options: {policy: %s}}, workload: {name: requests, keys: 1}";
        List<Variant> variants = List.of(
                new Variant("a", subject(keys.formatted("round-robin"))),
                new Variant("b", subject(keys.formatted("hash") + further)));
        BestVariant best = PairedRuns.compare(
                        new ComparisonState(variants, SeedRange.parse("12")),
                        1,
                        Long.MAX_VALUE,
                        Progress.NONE,
                        () -> {})
                .best();

        assertEquals(variants.subList(0, leaders), best.leaders(), "seeds 0 to 11");
    }

    @Test
    void adviceHasTheMeasurementThatDecided() {
        String keys = "system: {name: load-balancer}, workload: {name: requests}, network: {latency: %s}";
        List<Variant> variants = List.of(
                new Variant("far", subject(keys.formatted("20ms"))),
                new Variant("near", subject(keys.formatted("1ms"))));
        Comparison comparison = PairedRuns.compare(
                new ComparisonState(variants, SeedRange.parse("12")), 1, Long.MAX_VALUE, Progress.NONE, () -> {});

        String gain = comparison.results().get(0).reason();
        assertFalse(gain.isEmpty(), "seeds 0 to 11");
        assertTrue(comparison.best().sentence().contains(gain), comparison.best()::sentence);
    }
}
