package dev.orrery.scenarios.export;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import java.io.IOException;
import java.io.Writer;
import java.util.List;

/**
 * The format {@code tla}: a TLA+ module that defines {@code Trace}, the sequence of the steps of a run, so that TLC can check the run
 * against a specification. The first {@link TlaTrace} that describes the system is written.
 */
final class TlaModule {
    /** The number of events kept in memory; a recorder reads each one when it happens. */
    private static final int EVENTS = 1 << 14;

    private TlaModule() {}

    static void write(ExportedRun run, Writer out) throws IOException, NotDeterministicException {
        // A database may use Raft for its groups or locks.
        List<TlaTrace> traces = List.of(new TransactionTrace(), new RaftTrace());
        Observer recorders =
                Observer.all(traces.stream().map(TlaTrace::recorder).toArray(Observer[]::new));
        FinishedRun repeated =
                run.again(RunOptions.LEAN.recording(new Recording.Last(EVENTS)).observer(recorders));
        for (TlaTrace trace : traces) {
            if (trace.isRecorded()) {
                trace.write(run, out);
                return;
            }
        }
        throw new UsageException("tla exports only runs of Raft and of transaction commit, and "
                + repeated.result().system().name() + " uses neither");
    }
}
