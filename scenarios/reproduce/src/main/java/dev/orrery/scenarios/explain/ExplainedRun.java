package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.FieldState;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Progress;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.trace.Trace;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjLongConsumer;

/**
 * A run with the events that explain it. The events of a long run do not fit in memory, so it is repeated as far as a question needs.
 *
 * @param progress receives the virtual time; if it cancels a run, a {@link CancellationException} is thrown
 */
record ExplainedRun(Subject subject, Seed seed, FinishedRun run, Progress progress) {
    private static final int EVENTS_IN_MEMORY = 1 << 19;

    /** Runs a scenario to its end. */
    static ExplainedRun of(Subject subject, Seed seed, Progress progress) {
        FinishedRun run = record(subject, seed, RunOptions.DEFAULT.progress(progress), (trace, event) -> {});
        requireNotCancelled(progress);
        return new ExplainedRun(subject, seed, run, progress);
    }

    /** Runs a scenario, passes each event to a reader, and keeps the latest steps. */
    static FinishedRun record(Subject subject, Seed seed, RunOptions options, ObjLongConsumer<Trace> reader) {
        Observer inspector = new Observer() {
            @Override
            public void enters(Simulation simulation) {
                simulation.recordSteps(FieldState.inspecting());
                Objects.requireNonNull(simulation.trace()).follow(reader);
                NodeOutput.trace(simulation);
            }
        };
        RunOptions recording = options.recording(new Recording.Last(EVENTS_IN_MEMORY, true));
        return NodeOutput.muted(() -> Runs.run(subject, seed, recording.observer(inspector)));
    }

    /** Passes each event up to a virtual time in nanoseconds to a reader, and returns a trace whose latest events include that time. */
    Trace readUntil(long time, ObjLongConsumer<Trace> reader) {
        Trace trace = run.trace();
        if (trace.leftOut() == 0) {
            for (long event = trace.first(); event <= trace.last() && trace.time(event) <= time; event++) {
                reader.accept(trace, event);
            }
            return trace;
        }
        AtomicBoolean isPast = new AtomicBoolean();
        RunOptions options = RunOptions.LEAN.progress(progress.cancelledWhen(isPast::get));
        FinishedRun rerun = record(subject, seed, options, (growing, event) -> {
            if (growing.time(event) <= time) {
                reader.accept(growing, event);
            } else {
                isPast.set(true);
            }
        });
        requireNotCancelled(progress);
        return rerun.trace();
    }

    static void requireNotCancelled(Progress progress) {
        if (progress.isCancelled()) {
            throw new CancellationException();
        }
    }
}
