package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.Optional;

/** The key steps of a failed run as its directory stores them. */
public final class KeyStepsText {
    private KeyStepsText() {}

    /**
     * Runs a scenario again, and returns the text; empty if no check failed, or if the system's log explains more than its steps.
     *
     * @param withSuspects whether to find the suspect steps, which takes seconds
     * @throws java.util.concurrent.CancellationException if the progress cancels that search
     */
    public static Optional<String> of(Subject subject, RunResult result, boolean withSuspects, Progress progress) {
        Seed seed = result.source().seed();
        return Signature.of(result)
                .filter(failure -> !subject.scenario().system().isExternal()
                        && !subject.scenario().system().nodes().isEmpty())
                .filter(failure ->
                        result.checks().stream().anyMatch(check -> check.name().equals(failure.check())))
                .map(Signature::check)
                .map(check -> Timeline.of(
                        subject,
                        seed,
                        check,
                        withSuspects ? SuspectLines.of(subject, seed, check, progress) : null,
                        progress))
                .filter(timeline -> !progress.isCancelled())
                .map(timeline -> String.join("\n", timeline.text()) + "\n");
    }
}
