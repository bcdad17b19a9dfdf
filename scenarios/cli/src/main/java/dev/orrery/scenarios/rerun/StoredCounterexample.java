package dev.orrery.scenarios.rerun;

import dev.orrery.scenarios.explain.Explanation;
import dev.orrery.scenarios.explore.PathTrace;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.replay.RecordedPath;
import dev.orrery.scenarios.replay.TraceFile;
import dev.orrery.scenarios.replay.UnreadableRunException;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The counterexample that an exhaustive search has saved as a trace. */
public record StoredCounterexample(TraceFile file, RecordedPath path) {
    /** Reads the counterexample in a directory. Returns null if the directory has a run, or no trace. */
    public static @Nullable StoredCounterexample in(Path directory) throws UnreadableRunException {
        Path trace = directory.resolve(RunFolder.TRACE);
        if (!Files.isRegularFile(trace)) {
            return null;
        }
        try {
            TraceFile file = TraceFile.read(trace);
            RecordedPath path = file.counterexample();
            return path == null ? null : new StoredCounterexample(file, path);
        } catch (IOException failed) {
            throw new UsageException("cannot read " + trace + ": " + failed.getMessage(), failed);
        }
    }

    /** Replays the steps and explains them. Returns empty if they no longer violate a check. */
    public Optional<Explanation> explain() {
        Subject subject = ScenarioText.parseStored(file.path(), file.source(), file.orrery());
        try {
            PathTrace trace = new PathTrace(subject, file.seed(), path.extent(), path.steps());
            return Optional.ofNullable(trace.violation())
                    .map(violated -> Explanation.of(subject.scenario(), trace, trace.result(violated, 0)));
        } catch (IllegalArgumentException impossible) {
            throw new UsageException(
                    "the steps of the counterexample are no longer possible: " + impossible.getMessage(), impossible);
        }
    }
}
