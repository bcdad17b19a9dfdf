package dev.orrery.scenarios.replay;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.explore.PathTrace;
import dev.orrery.scenarios.replay.TraceFile.End;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.util.List;

/** The result of repeating a recorded run. */
public sealed interface Replay {

    /** The number of events between two checkpoints of a digest. */
    long EVENTS_PER_CHECKPOINT = 1 << 16;

    /**
     * All events are identical.
     *
     * @param run the repeated run
     */
    record Same(FinishedRun run) implements Replay {
        /** Returns the result of the repeated run. */
        public RunResult result() {
            return run.result();
        }
    }

    /**
     * All steps of a counterexample are identical.
     *
     * @param steps the number of steps
     */
    record SamePath(int steps) implements Replay {}

    /**
     * The trace is truncated, and all its events are identical.
     *
     * @param events the number of events in the trace
     */
    record Truncated(long events) implements Replay {}

    /**
     * The repeated run is different.
     *
     * @param event the number of the first different event, from 1; 0 if it is unknown
     * @param recorded the line in the file
     * @param replayed the line of the repeated run
     * @param where the location of the difference, such as {@code since event 7} or {@code in line 2 of history.edn}
     */
    record Different(long event, String recorded, String replayed, String where) implements Replay {
        /** Creates the difference in a known event. */
        public Different(long event, String recorded, String replayed) {
            this(event, recorded, replayed, "since event " + event);
        }
    }

    /**
     * Repeats the run of a trace, and compares all events.
     *
     * @param subject the scenario of the trace
     * @param progress receives the progress of the run; if it cancels the run, only the events until then are compared
     * @throws IOException if the file cannot be read
     */
    static Replay of(TraceFile file, Subject subject, Progress progress) throws IOException {
        RecordedPath path = file.counterexample();
        if (path != null) {
            return ofCounterexample(file, path, subject);
        }
        End end = file.end();
        if (end == null || end.at() >= subject.scenario().duration()) {
            Replay whole = upTo(Long.MAX_VALUE, file, subject, progress);
            // A run that was interrupted after its duration ended sooner than the repeated one.
            if (end != null
                    && end.at() > subject.scenario().duration()
                    && whole instanceof Different different
                    && different.recorded().contains("\"k\":\"end\"")) {
                return upTo(end.events(), file, subject, progress);
            }
            return whole;
        }
        Replay replay = upTo(end.events(), file, subject, progress);
        // An event that throws is not counted, so the repeated run may have stopped just before it.
        return replay instanceof Different different && different.replayed().contains("\"k\":\"end\"")
                ? upTo(end.events() + 1, file, subject, progress)
                : replay;
    }

    private static Replay upTo(long maxEvents, TraceFile file, Subject subject, Progress progress) throws IOException {
        try (TraceComparison comparison = TraceComparison.of(file)) {
            End end = file.end();
            FinishedRun run = Runs.run(
                    subject,
                    file.seed(),
                    RunOptions.DEFAULT
                            .keepGoing(file.keepGoing())
                            .recording(new Recording.Stream(comparison, false, file.steps()))
                            .maxEvents(maxEvents)
                            .runsOn(end == null
                                    || end.at() != subject.scenario().duration())
                            .progress(progress.cancelledWhen(comparison::isOver)));
            RunResult result = run.result();
            Different difference = comparison.difference();
            if (difference != null) {
                return difference;
            }
            if (end == null) {
                return new Truncated(comparison.compared());
            }
            String digest = Codec.hexadecimal(result.extent().digest());
            boolean same = digest.equals(end.digest()) && result.extent().events() == end.events();
            return same
                    ? new Same(run)
                    : new Different(
                            comparison.compared() + 1,
                            "the end, after " + end.events() + " events, digest " + end.digest(),
                            "the end, after " + result.extent().events() + " events, digest " + digest);
        }
    }

    /** Repeats the steps of a counterexample. */
    private static Replay ofCounterexample(TraceFile file, RecordedPath path, Subject subject) throws IOException {
        try (TraceComparison comparison = TraceComparison.of(file)) {
            PathTrace again = new PathTrace(subject, file.seed(), path.extent(), path.steps());
            again.write(comparison);
            Different difference = comparison.difference();
            if (difference != null) {
                return difference;
            }
            return file.end() == null
                    ? new Truncated(comparison.compared())
                    : new SamePath(path.steps().size());
        } catch (IllegalArgumentException impossible) {
            return new Different(1, "a counterexample", String.valueOf(impossible.getMessage()));
        }
    }

    /**
     * Returns the options that repeat a recorded run: whether it continues after violations, and where it ended.
     *
     * @param subject the scenario in the folder of the result
     */
    static RunOptions optionsOf(RunResult recorded, Subject subject, RunOptions options) {
        boolean complete = (!recorded.outcome().interrupted()
                        && recorded.extent().virtualNanos()
                                >= subject.scenario().duration())
                || recorded.checks().stream().anyMatch(check -> check.name().equals(StandingCheck.NO_EXCEPTION.text()));
        return options.keepGoing(recorded.source().keepGoing())
                .runsOn(recorded.extent().virtualNanos() != subject.scenario().duration())
                .maxEvents(complete ? Long.MAX_VALUE : recorded.extent().events());
    }

    /**
     * Repeats a recorded run, and compares the digests over all events.
     *
     * @param subject the scenario in the folder of the result
     * @param progress receives the progress of the run; if it cancels the run, the result is a difference
     */
    static Replay of(RunResult recorded, Subject subject, Progress progress) {
        RunOptions options = optionsOf(recorded, subject, RunOptions.DEFAULT.progress(progress));
        FinishedRun run = Runs.run(subject, recorded.source().seed(), options);
        RunResult result = run.result();
        if (result.extent().digest() == recorded.extent().digest()
                && result.extent().events() == recorded.extent().events()) {
            return new Same(run);
        }
        List<Long> checkpoints = result.checkpoints();
        int same = 0;
        while (same < checkpoints.size()
                && same < recorded.checkpoints().size()
                && checkpoints.get(same).equals(recorded.checkpoints().get(same))) {
            same++;
        }
        String where = same == 0 ? "in the digest" : "in the digest, after event " + same * EVENTS_PER_CHECKPOINT;
        return new Different(0, end(recorded), end(result), where);
    }

    private static String end(RunResult result) {
        return "digest " + Codec.hexadecimal(result.extent().digest()) + " after "
                + result.extent().events() + " events";
    }
}
