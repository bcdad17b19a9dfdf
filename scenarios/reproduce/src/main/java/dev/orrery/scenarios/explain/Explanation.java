package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.explore.PathTrace;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a failed run.
 *
 * @param signature the signature of the failure
 * @param result the result of the run
 * @param verdict the verdict of the failed check; null if a threshold was missed, or for an outage
 * @param meaning the description of the failed check; empty if the scenario does not name it
 * @param past the events that may have influenced the failure
 * @param slow the operations that waited; null if a check failed
 * @param ablation the necessary faults; null for the counterexample of an exhaustive search, which has no planned faults, for a run that passed,
 *     and if it would take too long
 * @param probability the probability of the failure over time; null for a counterexample, which has no random choices, and if no check failed
 * @param runs the number of runs that the explanation took
 * @param timeline the steps that led to the violation; null if no check failed
 * @param skipped the analyses for which the time did not suffice
 * @param log an excerpt of the merged log if a program failed; otherwise empty
 */
public record Explanation(
        Signature signature,
        RunResult result,
        @Nullable CheckVerdict verdict,
        String meaning,
        CausalPast past,
        @Nullable SlowOperations slow,
        @Nullable Ablation ablation,
        @Nullable FailureProbability probability,
        int runs,
        @Nullable Timeline timeline,
        List<String> skipped,
        List<String> log) {
    /** Returns the explanation of a run that did not fail, which consists of the operations that waited or were rejected. */
    static Explanation ofWaiting(String name, String meaning, FinishedRun run, SlowOperations slow) {
        return new Explanation(
                new Signature(name, ""),
                run.result(),
                null,
                meaning,
                slow.past(),
                slow,
                null,
                null,
                1,
                null,
                List.of(),
                List.of());
    }

    /** Returns the explanation of a counterexample, which has no faults or random choices to vary. */
    public static Explanation of(Scenario scenario, PathTrace way, RunResult result) {
        Signature signature = Signature.of(result).orElseThrow();
        return new Explanation(
                signature,
                result,
                result.checks().get(0),
                meaning(scenario, signature),
                CausalPast.ofViolation(way.replay().trace(), List.of()),
                null,
                null,
                null,
                0,
                Timeline.of(way.replay().trace(), scenario, result, signature.check(), null, Progress.NONE),
                List.of(),
                List.of());
    }

    static String meaning(Scenario scenario, Signature signature) {
        return scenario.checks().stream()
                .filter(check -> check.name().equals(signature.check()))
                .map(Check::description)
                .findFirst()
                .orElse("");
    }
}
