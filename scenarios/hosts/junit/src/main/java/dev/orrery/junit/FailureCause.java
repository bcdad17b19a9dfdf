package dev.orrery.junit;

import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.explain.Ablation;
import dev.orrery.scenarios.explain.Explanation;
import dev.orrery.scenarios.explain.RunExplainer;
import dev.orrery.scenarios.explain.SuspectLines;
import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.result.ExecutedPlan.Step;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The lines that show how a trial's run came to fail a check: its faults, its suspect steps and its key steps.
 *
 * @param preparation prepares the trial before the method gets it
 */
record FailureCause(
        TestMethod method, UnaryOperator<Trial> preparation, Subject subject, RunResult result, String check) {
    private static final int MAX_FAULTS = 12;

    /** Returns the steps, which the HTML report shows too. */
    Timeline timeline(Progress progress) {
        return Timeline.of(subject, result.source().seed(), check, lines(progress), progress);
    }

    private @Nullable SuspectLines lines(Progress progress) {
        long nanos = Settings.suspectNanos();
        long started = System.nanoTime();
        try {
            Progress limited = progress.cancelledWhen(() -> System.nanoTime() - started >= nanos);
            return SuspectLines.of(subject, result.source().seed(), check, method.type(), this::catalog, limited);
        } catch (CancellationException outOfTime) {
            return null;
        }
    }

    List<String> faults(Progress progress) {
        Seed seed = result.source().seed();
        Optional<Ablation> ablation = Settings.explains()
                ? new RunExplainer(2, 1, RunExplainer.Depth.FACTS, progress)
                        .explain(subject, seed)
                        .map(Explanation::ablation)
                : Optional.empty();
        List<String> lines = new ArrayList<>();
        List<Step> faults = result.plan().steps();
        for (Step fault : faults) {
            String verdict = ablation.map(known -> " (" + known.verdict(fault.id()) + ")")
                    .orElse("");
            if (lines.size() < MAX_FAULTS || ablation.isPresent()) {
                lines.add("fault " + fault.id() + verdict + "  " + RunWording.fault(fault));
            }
        }
        if (lines.size() < faults.size()) {
            lines.add("and " + (faults.size() - lines.size()) + " more, which the report lists");
        }
        return lines;
    }

    /** Runs the test from the classes of another loader, and returns the system that it has created. */
    private Catalog catalog(ClassLoader loader) {
        try {
            TestMethod copy = new TestMethod(method, loader);
            Trial.Played played =
                    copy.attempt(preparation.apply(copy.trial(result.source().seed(), RunOptions.LEAN)));
            return Catalog.of(Objects.requireNonNull(played, "the test did not run its trial")
                    .subject()
                    .scenario());
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
