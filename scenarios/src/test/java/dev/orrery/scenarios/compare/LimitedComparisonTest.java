package dev.orrery.scenarios.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.defaults.ZonedScenario;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.judge.ThresholdCheck;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The user's limits decide a comparison. The seeds start at 0. */
@Tag("seeds")
final class LimitedComparisonTest {
    private static final int SEEDS = 10;

    private static Comparison compare(List<Subject> subjects) {
        List<Variant> variants = IntStream.range(0, subjects.size())
                .mapToObj(i -> new Variant("v" + i, subjects.get(i)))
                .toList();
        return PairedRuns.compare(
                new ComparisonState(variants, SeedRange.parse(String.valueOf(SEEDS))),
                1,
                Long.MAX_VALUE,
                Progress.NONE,
                () -> {});
    }

    private static Subject raft(String election, String duration, String latency, int rate, String limits) {
        return Brittle.read("""
                name: limited
                system: {name: raft-kv, nodes: 3, options: {election-timeout: %s}}
                duration: %s
                warm-up: 1500ms
                network: {latency: %s}
                workload: {name: register, rate: %s/s}
                faults: [{kill: leader, at: 2s, for: 1500ms}]
                thresholds: {%s}
                """.formatted(election, duration, latency, rate, limits));
    }

    private static List<String> best(Comparison comparison) {
        return comparison.best().leaders().stream().map(Variant::name).toList();
    }

    /** The truth comes from single runs. Both limited metrics are better if they are lower, and a range is worse only as a whole. */
    @Test
    @Tag("slow")
    void variantThatIsWorseOnALimitInEverySeedAndNoBetterOnAnotherIsNeverBest() {
        int dominated = 0;
        for (long seed = 0; seed < (Boolean.getBoolean("orrery.allSeeds") ? 30 : 3); seed++) {
            RandomStream random = new RandomStream(seed);
            String limits = "thresholds: {%s}"
                    .formatted(
                            random.pick(List.of("p50: < 1m", "p50: {limit: < 1m, zone: b}", "p50: < 1m, p10: < 1m")));
            List<Subject> subjects = new ArrayList<>();
            for (int variant = 0; variant < 3; variant++) {
                // The differences in latency can be tiny, and the loss changes metrics without a limit.
                subjects.add(ZonedScenario.of(
                        seed,
                        limits
                                + "\nnetwork: {latency: %dus, loss: %d%%}"
                                        .formatted(
                                                2_000 + random.below(4) * random.pick(List.of(10, 1_000)),
                                                random.below(3))));
            }
            List<String> best = best(compare(subjects));
            List<List<List<Measured>>> values =
                    subjects.stream().map(LimitedComparisonTest::limitedValues).toList();
            for (int variant = 0; variant < subjects.size(); variant++) {
                List<List<Measured>> own = values.get(variant);
                if (values.stream().anyMatch(other -> isDominated(own, other))) {
                    dominated++;
                    assertNotEquals(List.of("v" + variant), best, "seed " + seed);
                }
            }
        }
        assertTrue(dominated > 0);
    }

    /** Returns, for each threshold, its value in each seed. */
    private static List<List<Measured>> limitedValues(Subject subject) {
        List<FinishedRun> runs = LongStream.range(0, SEEDS)
                .mapToObj(seed -> Runs.run(subject, new Seed(seed), RunOptions.LEAN.keepGoing(true)))
                .toList();
        return subject.scenario().thresholds().stream()
                .map(limit -> runs.stream()
                        .map(run -> Objects.requireNonNull(
                                ThresholdCheck.of(limit, run.measured()).found()))
                        .toList())
                .toList();
    }

    private static boolean isDominated(List<List<Measured>> one, List<List<Measured>> other) {
        List<Integer> leastSigns = IntStream.range(0, one.size())
                .mapToObj(limit -> IntStream.range(0, SEEDS)
                        .map(seed -> one.get(limit)
                                .get(seed)
                                .lowest()
                                .compareTo(other.get(limit).get(seed).highest()))
                        .min()
                        .orElseThrow())
                .toList();
        return leastSigns.contains(1) && !leastSigns.contains(-1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p50: < 1s                        | v0
            unavailable: < 5s                | v1
            p50: < 30ms, unavailable: < 9s   | v0
            p50: < 1s, unavailable: < 3s     | v1
            """)
    void smallestMarginChoosesBetweenSpeedAndFailover(String limits, String best) {
        Comparison comparison =
                compare(List.of(raft("700ms", "8s", "1ms", 50, limits), raft("100ms", "8s", "5ms", 50, limits)));

        assertEquals(List.of(best), best(comparison));
    }

    @Test
    void tinyLossOnALimitIsNotOutweighedByOtherMetrics() {
        Comparison comparison = compare(
                List.of(raft("700ms", "4s", "1ms", 50, "p10: < 1s"), raft("100ms", "4s", "1010us", 50, "p10: < 1s")));

        assertEquals(VariantResult.MIXED, comparison.results().getFirst().words());
    }

    @ParameterizedTest
    @CsvSource({"4s, 100", "8s, 50"})
    void changeThatRepeatsTheInputNamesNoWinner(String duration, int rate) {
        assertEquals(
                List.of("v0", "v1"),
                best(compare(List.of(raft("150ms", "4s", "1ms", 50, ""), raft("150ms", duration, "1ms", rate, "")))));
    }

    @ParameterizedTest
    @CsvSource({
        "p50: < 10.04ms, 50",
        "error-rate: <= 2%, 100",
        "'answered: ''>= 98%''', 100",
        "throughput: '> 40/s', 25"
    })
    void marginIsTheUnusedPartOfTheLimit(String limit, double percent) {
        Subject subject = raft("150ms", "4s", "1ms", 50, limit);
        LimitResult result = compare(List.of(subject, subject))
                .outcomes()
                .getFirst()
                .limits()
                .getFirst();

        assertEquals(percent, result.margin().orElseThrow(), 0.01);
    }

    /** These seeds generate closed loops, whose values are ranges. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(longs = {14, 30})
    void limitThatIsTightenedByItsMarginStillHoldsInEverySeed(long seed) {
        double margin = onlyLimit(seed, "p90: < 100s").margin().orElseThrow();
        long micros = (long) Math.ceil((100 - margin) * 1_000_000) + 1;

        assertEquals(Verdict.PASS, onlyLimit(seed, "p90: < " + micros + "us").verdict());
    }

    /** Seed 25 generates a closed loop with an outage. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"answered: \"> %s%%\", true", "error-rate: < %s%%, false", "failed: < %s%%, false"})
    void percentageThatIsTightenedByItsMarginStillHoldsInEverySeed(String limit, boolean isOfSuccesses) {
        double margin =
                onlyLimit(25, limit.formatted(isOfSuccesses ? 1 : 99)).margin().orElseThrow();
        long used = (long) Math.floor(0.99 * (100 - margin)) + 1;

        assertEquals(
                List.of(Verdict.PASS, Verdict.INCONCLUSIVE),
                Stream.of(used, used - 2)
                        .map(percent -> onlyLimit(25, limit.formatted(isOfSuccesses ? 100 - percent : percent))
                                .verdict())
                        .toList());
    }

    private static LimitResult onlyLimit(long seed, String limit) {
        Subject subject = ZonedScenario.of(seed, "network: {latency: 1ms..30ms}\nthresholds: {" + limit + "}");
        return compare(List.of(subject, subject)).outcomes().getFirst().limits().getFirst();
    }
}
