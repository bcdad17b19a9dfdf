package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import java.util.Optional;

/** The key steps of a failed run as its directory stores them. */
public final class KeyStepsText {
    private KeyStepsText() {}

    /** Runs a scenario again, and returns the text; empty if no check failed, or if the system's log explains more than its steps. */
    public static Optional<String> of(Subject subject, RunResult result, Progress progress) {
        return Signature.of(result)
                .filter(failure -> !subject.scenario().system().isExternal()
                        && !subject.scenario().system().nodes().isEmpty())
                .filter(failure ->
                        result.checks().stream().anyMatch(check -> check.name().equals(failure.check())))
                .map(failure -> Timeline.of(subject, result.source().seed(), failure.check(), progress))
                .filter(timeline -> !progress.isCancelled())
                .map(timeline -> String.join("\n", timeline.lines(false)) + "\n");
    }
}
