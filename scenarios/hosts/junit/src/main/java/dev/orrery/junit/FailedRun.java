package dev.orrery.junit;

import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.LogExcerpt;
import dev.orrery.scenarios.run.NodeLog;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.RunSize;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The run of a failed seed: repeats it to write its page, and shrinks it while there is time. This happens on a thread of its own, because
 * the system under test may not return.
 */
final class FailedRun {

    private final TestMethod method;
    private final Seed seed;
    private final UnaryOperator<Trial> preparation;
    private final long shrinkNanos;
    private final Origin origin;
    private final List<String> lines = new ArrayList<>();

    /**
     * The way in which the test came to the failed seed, which a new case records.
     *
     * @param savedCase the text of the case that was replayed; empty for a search
     * @param searched the number of seeds that the test ran up to this seed; 0 if this seed was chosen
     */
    record Origin(String savedCase, int searched) {}

    /**
     * Creates the run of a failed seed.
     *
     * @param preparation prepares the trial before the method gets it
     * @param shrinkNanos the time for shrinking, in nanoseconds; 0 for none
     */
    FailedRun(TestMethod method, Seed seed, UnaryOperator<Trial> preparation, long shrinkNanos, Origin origin) {
        this.origin = origin;
        this.method = method;
        this.seed = seed;
        this.preparation = preparation;
        this.shrinkNanos = shrinkNanos;
    }

    /** Returns lines with the smallest run that fails in the same way, and the addresses of both pages. */
    List<String> describe() throws InterruptedException {
        SeedSearch.firstFailure(List.of(seed), false, (index, same, thread) -> write(thread))
                .ifPresent(failure -> add("  " + failure.thrown()));
        synchronized (lines) {
            return List.copyOf(lines);
        }
    }

    private void add(String line) {
        synchronized (lines) {
            lines.add(line);
        }
    }

    private void write(Progress thread) {
        Trial trial = preparation.apply(method.trial(seed, RunOptions.DEFAULT.progress(thread)));
        try {
            method.run(trial);
            add("  This seed passes when it is replayed: " + Determinism.cause(trial.classes()));
            return;
        } catch (Throwable again) {
            // The first failure is reported already.
        }
        Trial.Played last = trial.last();
        if (last == null) {
            return;
        }
        try {
            FailureFiles files = new FailureFiles(method, seed, thread);
            ScriptedTrial script = last.script();
            if (script == null) {
                describeScenario(last, files, thread);
            } else if (!last.run().result().system().nodes().isEmpty()) {
                describeScript(script, last.run(), files, thread);
            }
        } catch (FolderException failed) {
            add("  " + failed.getMessage());
        }
    }

    private void describeScenario(Trial.Played played, FailureFiles files, Progress thread) throws FolderException {
        Subject subject = played.subject();
        NodeOutput.install();
        files.ofRun(subject).forEach(this::add);
        RunResult result = played.run().result();
        Optional<Signature> failure = Signature.of(result);
        if (failure.isEmpty()) {
            add(
                    "  not shrunk, because no check failed: to shrink a failed assertion, state it as an Invariant or a Check");
        } else if (hasTimeToShrink(result.extent().wallNanos())) {
            Subject withOrigin =
                    Subject.of(subject.scenario(), SavedCase.inheriting(subject.scenario(), origin.savedCase()));
            Optional<ShrinkResult> shrunk = Shrinker.shrink(
                    withOrigin,
                    seed,
                    Shrinker.DEFAULT_MAX_RUNS,
                    thread,
                    limited(Progress.NONE, shrinkNanos)::isCancelled,
                    (dimension, soFar) -> {});
            if (shrunk.isPresent()) {
                Timeline timeline = describe(shrunk.get(), thread);
                files.ofCase(shrunk.get(), origin.searched(), timeline).forEach(this::add);
            }
        } else {
            files.addSteps(subject, explain(subject, result, failure.get(), thread));
        }
    }

    private void describeScript(ScriptedTrial script, FinishedRun run, FailureFiles files, Progress thread)
            throws FolderException {
        int faults = script.stage().admitted().size();
        long digest = run.result().extent().digest();
        List<String> locations = files.ofScript(script);
        if (script.stage().simulation().digest().value() != digest && !thread.isCancelled()) {
            add("  warning: this seed ran differently when it was replayed. The test must not depend on real time,"
                    + " unseeded randomness or the state of earlier runs: use sim.now() and sim.random()");
        }
        ScriptedTrial shrunk = null;
        String note = "";
        if (faults > 0 && hasTimeToShrink(run.result().extent().wallNanos())) {
            Progress limited = limited(thread, shrinkNanos);
            shrunk = FailedScript.shrink(script, limited);
            note = limited.isCancelled() ? timeLimit() : "";
        }
        if (shrunk == null) {
            LogExcerpt.of(NodeLog.of(script.stage().log())).forEach(line -> add("    " + line));
        }
        locations.forEach(this::add);
        if (shrunk != null) {
            locations = files.ofScript(shrunk);
            add("  shrunk from " + Counted.of(faults, "random fault") + " to "
                    + shrunk.stage().admitted().size() + note + ":");
            LogExcerpt.of(NodeLog.of(shrunk.stage().log())).forEach(line -> add("    " + line));
            locations.forEach(this::add);
        }
    }

    /** Returns whether shrinking is enabled and one run fits into its time limit. If the run is too long, a line says so. */
    private boolean hasTimeToShrink(long runNanos) {
        if (shrinkNanos > 0 && runNanos > shrinkNanos) {
            add("  not shrunk, because one run takes longer than " + Durations.format(shrinkNanos)
                    + "; to shrink it, add -Dorrery.shrink=10m");
        }
        return runNanos <= shrinkNanos;
    }

    private String timeLimit() {
        return " in " + Durations.format(shrinkNanos) + " (-Dorrery.shrink sets this limit)";
    }

    private static Progress limited(Progress progress, long nanos) {
        long end = System.nanoTime() + nanos;
        return progress.cancelledWhen(() -> System.nanoTime() - end > 0);
    }

    private Timeline describe(ShrinkResult shrunk, Progress progress) {
        RunSize size = shrunk.after();
        add("  shrunk to " + Counted.of(size.servers(), "server")
                + (size.clients() == 0
                        ? ""
                        : ", " + Counted.of(size.clients(), "client") + ", "
                                + Counted.of(size.operations(), "operation"))
                + " and " + Counted.of(size.faults(), "fault")
                + (shrunk.atFixedPoint() || shrunk.runs() >= Shrinker.DEFAULT_MAX_RUNS ? "" : timeLimit()) + ":");
        Timeline timeline = explain(shrunk.subject(), shrunk.run().result(), shrunk.signature(), progress);
        FailureText.violations(shrunk.run().result()).forEach(line -> add("  " + line));
        return timeline;
    }

    @SuppressWarnings("UnnecessaryMethodReference") // The run reports progress, but cannot be cancelled.
    private Timeline explain(Subject subject, RunResult result, Signature failure, Progress thread) {
        FailureCause cause = new FailureCause(method, preparation, subject, result, failure.check());
        cause.faults(thread::report).forEach(line -> add("    " + line));
        Timeline timeline = cause.timeline(thread::report);
        timeline.text().forEach(line -> add("    " + line));
        return timeline;
    }
}
