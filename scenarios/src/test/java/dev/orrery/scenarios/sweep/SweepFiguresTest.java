package dev.orrery.scenarios.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.defaults.ZonedScenario;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestCounts;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every figure of a sweep equals the same statistic over its single runs. A seed generates a scenario with zones. */
@Tag("seeds")
final class SweepFiguresTest {
    private static final int RUNS = 5;
    private static final String LIMITS =
            "thresholds: {unavailable: < 700ms, p90: < 100ms, answered: '>= 95%', op-latency.p50: {limit: < 20ms, zone: b}}";

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("orrery.allSeeds") ? 60 : 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void figuresAreThoseOfTheSingleRuns(long seed) throws FolderException {
        Subject subject = ZonedScenario.of(seed, LIMITS);
        Summary sweep = new Summary(Sweeps.sweep(subject.text(), String.valueOf(RUNS), 1));
        List<FinishedRun> all = LongStream.range(0, RUNS)
                .mapToObj(each -> Runs.run(subject, new Seed(each), RunOptions.DEFAULT))
                .toList();
        List<RunResult> runs = all.stream()
                .filter(run -> !run.isUntested())
                .map(FinishedRun::result)
                .toList();

        assertEquals(
                all.stream()
                        .map(run -> run.result().requests().counts())
                        .reduce(RequestCounts.NONE, RequestCounts::plus),
                sweep.requests(),
                subject.text());
        sweep.tally().impact.spreads.forEach((name, spread) -> assertSpread(runs, name, spread, subject.text()));
        sweep.tally().impact.kinds.forEach((kind, figures) -> assertKind(all, kind, figures, subject.text()));
        assertEquals(
                runs.stream()
                        .flatMap(run -> run.thresholds().stream())
                        .filter(limit -> limit.notExercised() == null)
                        .map(RunResult.Threshold::name)
                        .collect(Collectors.toSet()),
                sweep.thresholds().stream().map(Summary.Threshold::name).collect(Collectors.toSet()),
                subject.text());
        sweep.thresholds().forEach(row -> assertThreshold(runs, row, subject.text()));
    }

    private static void assertSpread(List<RunResult> runs, String name, SeedSpread spread, String scenario) {
        long[] values =
                runs.stream().mapToLong(run -> value(run, name)).sorted().toArray();
        SeedSpread median = new SeedSpread();
        median.add(new SeedSpread.Sample(values[(values.length - 1) / 2], false, 0));

        assertEquals(values[values.length - 1], spread.worst().getFirst().nanos(), name + "\n" + scenario);
        assertEquals(median.percentile(50), spread.percentile(50).replace(">=", ""), name + "\n" + scenario);
    }

    private static long value(RunResult run, String name) {
        if (name.equals(SweepImpact.OUTAGE)) {
            return Stream.concat(run.outages().stream(), run.zones().stream().flatMap(zone -> zone.outages().stream()))
                    .mapToLong(outage -> outage.length())
                    .reduce(0, Math::max);
        }
        LatencyFigures latency =
                run.requests().latency(run.impact().operation()).orElseThrow();
        return name.startsWith("p50") ? latency.p50() : latency.p99();
    }

    private static void assertKind(List<FinishedRun> runs, String kind, SweepImpact.Kind figures, String scenario) {
        List<ImpactPeriod> periods = runs.stream()
                .flatMap(run -> run.result().impact().periods().stream())
                .filter(period -> period.effective() && period.kindLabel().equals(kind))
                .toList();

        assertEquals(
                List.of(longest(periods, ImpactPeriod::unavailable), longest(periods, ImpactPeriod::p99)),
                List.of(figures.outage().nanos(), figures.p99().nanos()),
                kind + "\n" + scenario);
    }

    private static long longest(List<ImpactPeriod> periods, Function<ImpactPeriod, Measured> figure) {
        return periods.stream()
                .flatMap(period -> Stream.ofNullable(figure.apply(period)))
                .mapToLong(Measured::nanos)
                .reduce(0, Math::max);
    }

    private static void assertThreshold(List<RunResult> runs, Summary.Threshold row, String scenario) {
        Map<Long, BigDecimal> values = new TreeMap<>();
        long missed = 0;
        for (RunResult run : runs) {
            for (RunResult.Threshold limit : run.thresholds()) {
                if (limit.name().equals(row.name()) && limit.verdict() != Verdict.INCONCLUSIVE) {
                    values.put(
                            run.source().seed().value(),
                            run.details().measured(limit).value());
                    missed += limit.verdict() == Verdict.FAIL ? 1 : 0;
                }
            }
        }
        assertEquals(values.isEmpty(), row.doubt() != null, row + "\n" + scenario);
        if (values.isEmpty()) {
            return;
        }
        BigDecimal worst =
                row.limit().startsWith("<") ? Collections.max(values.values()) : Collections.min(values.values());

        assertEquals(
                List.of((long) values.size(), missed, worst),
                Arrays.asList(row.seeds(), row.missed(), values.get(row.worstSeed())),
                row + "\n" + scenario);
    }
}
