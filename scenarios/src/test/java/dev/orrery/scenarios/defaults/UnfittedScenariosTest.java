package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Correct systems pass plain scenarios whose duration and heal are not fitted to the checks. */
@Tag("seeds")
@Tag("slow")
final class UnfittedScenariosTest {
    private static final int SCENARIOS_PER_INCONCLUSIVE = 40;

    /** Returns a scenario with generous limits. */
    private static String scenario(long seed) {
        PlainScenario plain = new PlainScenario(seed);
        RandomStream random = plain.random;
        long seconds = random.pick(List.of(10, 15, 20, 30));
        long heal = random.below(3) == 0 ? random.between(seconds / 2, seconds - 1) : seconds;
        boolean isClosed = random.below(4) == 0;
        String faults = switch (random.below(3)) {
            case 0 ->
                "faults: [" + plain.fault("at: " + random.between(1, heal - 1) + "s", random.between(500, 4_000)) + "]";
            case 1 ->
                "faults: [" + plain.fault("every: " + random.between(3, 4) + "s", random.between(300, 1_500)) + "]";
            default -> "nemesis: " + random.pick(List.of("crashes", "partitions", "network", "all"));
        };
        List<String> limits = List.of("unavailable: \"< 2m\"", "answered: \">= 1%\"", "op-latency.p50: \"< 1m\"");
        return plain.head(isClosed) + "duration: " + seconds + "s\n" + faults + "\n"
                + (heal < seconds ? "heal: " + heal + "s\n" : "")
                + (random.below(3) == 0 ? "" : "thresholds: {" + random.pick(limits) + "}\n");
    }

    @Test
    void noneFailsAndAtMostOneInFortyIsInconclusive() {
        long[] seeds = GeneratedScenario.seeds("0..119", "0..1199").toArray();
        List<String> failed = new ArrayList<>();
        List<String> inconclusive = new ArrayList<>();

        for (long seed : seeds) {
            String text = scenario(seed);
            RunResult result = Runs.run(Subject.of(DefaultsTest.valid(text), text), new Seed(seed), RunOptions.LEAN)
                    .result();
            if (result.outcome().verdict() != Verdict.PASS) {
                (result.outcome().verdict() == Verdict.FAIL ? failed : inconclusive).add(describe(seed, text, result));
            }
        }

        assertEquals(List.of(), failed);
        assertTrue(SCENARIOS_PER_INCONCLUSIVE * inconclusive.size() <= seeds.length, inconclusive::toString);
    }

    private static String describe(long seed, String text, RunResult result) {
        return "\nseed " + seed + "\n" + text
                + result.checks().stream()
                        .filter(check -> check.verdict() != Verdict.PASS)
                        .toList()
                + result.thresholds();
    }
}
