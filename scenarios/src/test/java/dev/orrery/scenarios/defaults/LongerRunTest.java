package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A longer run, with the same limits and {@code until}, gives the same values and verdicts, however late a fault starts. */
@Tag("seeds")
@Tag("slow")
final class LongerRunTest {
    private static final long DURATION_MILLIS = 6_000;

    private static final List<Limit> LIMITS = List.of(
            new Limit("op-latency.p50", "< 30ms"),
            new Limit("op-latency.p95", "< 200ms"),
            new Limit("op-latency.p99", "< 800ms"),
            new Limit("op-latency.max", "< 400ms"),
            new Limit("answered", ">= 99%"),
            new Limit("failed", "< 2%"),
            new Limit("throughput", "> 9/s"),
            new Limit("unavailable", "< 700ms"));

    private record Limit(String metric, String bound) {}

    static LongStream seeds() {
        return GeneratedScenario.seeds("0..23", "0..299");
    }

    /** Returns a scenario without its duration and thresholds, in which a fault starts 1 to 600 ms before the end. */
    private static String lateFault(long seed) {
        PlainScenario plain = new PlainScenario(seed);
        long at = DURATION_MILLIS - plain.random.between(1, 600);
        String timing = plain.random.below(3) == 0 ? "every: " + at / 2 + "ms" : "at: " + at + "ms";
        return plain.head(plain.random.below(4) == 0) + "faults: ["
                + plain.fault(timing, plain.random.between(200, 2_500)) + "]\n";
    }

    private static FinishedRun run(long seed, long millis, String period) {
        String thresholds = LIMITS.stream()
                .map(limit -> "%s: {limit: \"%s\"%s}".formatted(limit.metric, limit.bound, period))
                .collect(Collectors.joining(", "));
        String text = lateFault(seed) + "duration: " + millis + "ms\nthresholds: {" + thresholds + "}\n";
        return Runs.run(Subject.of(DefaultsTest.valid(text), text), new Seed(seed), RunOptions.LEAN);
    }

    private static List<String> verdicts(FinishedRun run, boolean hidesOutage) {
        return run.result().thresholds().stream()
                .map(limit -> limit.limit() + ": "
                        + (hidesOutage && limit.name().startsWith("unavailable") ? "" : limit.value()) + " "
                        + limit.verdict())
                .toList();
    }

    private static Measured outage(FinishedRun run) {
        Metric limited = run.executedScenario().thresholds().getLast().metric();
        return run.measured().metrics().measured(limited).orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void longerRunGivesTheSameValuesAndVerdicts(long seed) {
        FinishedRun run = run(seed, DURATION_MILLIS, "");
        FinishedRun longer = run(seed, DURATION_MILLIS + 32_000, ", until: " + DURATION_MILLIS + "ms");

        String context = "seed " + seed + "\n" + lateFault(seed);
        // An outage that lasts as long as the faults go on has only a lower bound.
        boolean isEndless = outage(run).highest().compareTo(Measured.UNBOUNDED) == 0;
        assertEquals(LIMITS.size(), run.result().thresholds().size());
        assertEquals(verdicts(longer, isEndless), verdicts(run, isEndless), context);
        assertTrue(outage(run).nanos() <= outage(longer).nanos(), context);
    }

    @ParameterizedTest
    @CsvSource({"< 10s, FAIL", "< 2m, FAIL", "> 2m, PASS"})
    void outageThatLastsAsLongAsItsFaultsIsALowerBoundBeyondItsLimit(String limit, Verdict verdict) {
        String text = lateFault(267) + "duration: 6s\nthresholds: {unavailable: '" + limit + "'}";

        FinishedRun run = Runs.run(Subject.of(DefaultsTest.valid(text), text), new Seed(267), RunOptions.LEAN);

        assertEquals(verdict, run.result().thresholds().getFirst().verdict(), "seed 267");
        assertTrue(outage(run).atLeast(), "seed 267");
    }

    /** A retry storm keeps the system down, and the repeated pause keeps the limit open. */
    @Test
    @Tag("long")
    void undecidedLimitDoesNotHideAFailedCheck() {
        String text = """
                system: {name: raft-kv, nodes: 3}
                duration: 6s
                cpu: {cores: 1, service-time: 2ms}
                workload: {name: register, rate: 110/s, timeout: 1s, driver: {attempt-timeout: 100ms}}
                faults: [{pause: [n1, n2, n3], at: 2s, for: 2s}, {pause: n1, every: 5s, for: 100ms}]
                checks: [election-safety]
                thresholds: {unavailable: '< 10m'}
                """;

        FinishedRun run = Runs.run(Subject.of(DefaultsTest.valid(text), text), new Seed(1), RunOptions.LEAN);

        assertEquals(Verdict.FAIL, run.result().outcome().verdict(), "seed 1");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void planRepeatsTheRunBeyondItsDuration(long seed) {
        String text =
                new PlainScenario(seed).head(false) + "duration: 6s\nnemesis: {profile: crashes, intensity: 90%}\n";
        FinishedRun run = Runs.run(Subject.of(DefaultsTest.valid(text), text), new Seed(seed), RunOptions.LEAN);
        String plan = ScenarioWriter.write(run.executedScenario());

        Scenario read = Objects.requireNonNull(ScenarioReader.read("plan", plan).scenario(), plan);

        assertEquals(
                run.result().extent().digest(),
                Runs.run(Subject.of(read, plan), new Seed(seed), RunOptions.LEAN)
                        .result()
                        .extent()
                        .digest(),
                plan);
    }
}
