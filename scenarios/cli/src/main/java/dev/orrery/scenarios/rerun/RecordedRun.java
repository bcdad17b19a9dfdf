package dev.orrery.scenarios.rerun;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.replay.StoredComparison;
import dev.orrery.scenarios.replay.TraceFile;
import dev.orrery.scenarios.replay.UnreadableRunException;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A run directory or a trace, which is replayed and compared with everything that it stored. */
public final class RecordedRun {

    /** The comparison of a repeated run with the recorded one. */
    public enum Outcome {
        /** All recorded events are the same. */
        IDENTICAL(Verdict.PASS),
        /** All events are the same, but the recording has no end. */
        TRUNCATED(Verdict.INCONCLUSIVE),
        /** Some events are different. */
        DIFFERENT(Verdict.FAIL);

        private final Verdict verdict;

        Outcome(Verdict verdict) {
            this.verdict = verdict;
        }

        /** Returns the verdict for build servers. */
        public Verdict verdict() {
            return verdict;
        }
    }

    private final Path run;
    private final List<String> notes = new ArrayList<>();
    private final List<String> compared = new ArrayList<>(List.of("digest"));
    private final List<String> skipped = new ArrayList<>();

    /** Creates a recording that has not been read. */
    public RecordedRun(Path run) {
        this.run = run;
    }

    /** Replays the run. If the progress is cancelled, the result has no meaning. */
    public Replay replay(Progress progress) throws IOException, UnreadableRunException, RunFolderException {
        Replay replay = Files.isRegularFile(trace()) ? replayTrace(progress) : replayResult(progress);
        if (!progress.isCancelled() && replay instanceof Replay.Same same && Files.isDirectory(run)) {
            StoredComparison files = StoredComparison.of(run, same.run());
            compared.addAll(files.compared());
            skipped.addAll(files.skipped());
            return Objects.requireNonNullElse(files.difference(), replay);
        }
        return replay;
    }

    /** Returns what the replay compared. */
    public List<String> compared() {
        return compared;
    }

    /** Returns what the replay did not compare, each with the reason. */
    public List<String> skipped() {
        return skipped;
    }

    /** Returns possible reasons for a difference, other than a run that is not deterministic. */
    public List<String> notes() {
        return notes;
    }

    /** Returns the outcome in a word. */
    public static Outcome outcome(Replay replay) {
        return switch (replay) {
            case Replay.Different _ -> Outcome.DIFFERENT;
            case Replay.Truncated _ -> Outcome.TRUNCATED;
            case Replay.Same _, Replay.SamePath _ -> Outcome.IDENTICAL;
        };
    }

    private Path trace() {
        return Files.isDirectory(run) ? run.resolve(RunFolder.TRACE) : run;
    }

    private Replay replayTrace(Progress progress) throws IOException, UnreadableRunException {
        TraceFile file = TraceFile.read(trace());
        Subject subject = ScenarioText.parseStored(file.path(), file.source(), file.orrery());
        TraceFile.End end = file.end();
        if (end != null && !end.intact()) {
            notes.add("the trace was changed after the run: its hash does not match");
        }
        compared.add(String.valueOf(file.path().getFileName()));
        return withChanges(
                Replay.of(file, subject, progress),
                file.orrery(),
                file.sha256(),
                Subject.of(subject.scenario(), file.source()));
    }

    private Replay replayResult(Progress progress) throws IOException, RunFolderException {
        Path result = run.resolve(RunFolder.RESULT);
        Path scenario = run.resolve(RunFolder.SCENARIO);
        if (!Files.isRegularFile(result) || !Files.isRegularFile(scenario)) {
            throw new UsageException(
                    Files.exists(run)
                            ? run + " is not a complete run: it has neither a trace nor a result with its scenario"
                            : run + " does not exist");
        }
        RunResult recorded = SavedRun.result(run);
        String text = TextFile.read(scenario);
        Subject subject =
                ScenarioText.parseStored(scenario, text, recorded.source().version());
        skipped.add("message contents: the run has no trace, which `run --trace` records");
        return withChanges(
                Replay.of(recorded, subject, progress),
                recorded.source().version(),
                recorded.source().sha256(),
                Subject.of(subject.scenario(), text));
    }

    /** Notes how the inputs have changed. New files are mentioned only if the replay differs. */
    private Replay withChanges(Replay replay, String version, String sha256, Subject subject) throws IOException {
        Fingerprint stored = Fingerprint.read(trace().resolveSibling("."), version, sha256);
        Fingerprint current = Fingerprint.of(subject);
        boolean countsNewFiles =
                replay instanceof Replay.Different && !stored.files().isEmpty();
        stored.changes(countsNewFiles ? current : current.limitedTo(stored))
                .forEach(change -> notes.add("since the run, " + change));
        return replay;
    }
}
