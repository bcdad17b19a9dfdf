package dev.orrery.scenarios.rerun;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.diff.ComparedRun;
import dev.orrery.scenarios.diff.RunDifference;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.StoredComparison;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.source.RunArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;

/** Two runs, reduced to what can be compared between them. */
public final class RunPair {
    private static final int MAX_EVENTS = 1 << 21;

    private final List<String> notes = new ArrayList<>();

    /** Compares two runs, each of which is a run directory or a scenario with a seed. */
    public RunDifference compare(String first, String second) {
        ComparedRun one = read("a", first);
        ComparedRun other = read("b", second);

        if (!one.version().equals(other.version())) {
            notes.add(
                    "the runs come from different versions, so checks are compared by their verdicts and not by their messages");
            one = one.withoutMessages();
            other = other.withoutMessages();
        }
        if (one.hasSteps() != other.hasSteps()) {
            notes.add("one trace has no steps, so state and disks are not compared");
            one = one.withoutState();
            other = other.withoutState();
        }
        return RunDifference.between(one, other);
    }

    /** Returns notes about where the compared events came from. */
    public List<String> notes() {
        return notes;
    }

    /** Reads a run from its directory, or reruns it if it has no trace. */
    private ComparedRun read(String label, String word) {
        Path folder = Path.of(word);
        try {
            if (Files.isRegularFile(folder.resolve(RunFolder.RESULT))
                    && Files.isRegularFile(folder.resolve(RunFolder.TRACE))) {
                return ComparedRun.read(folder);
            }
            return rerun(label, RunArgument.read(word, null));
        } catch (IOException | RunFolderException | JacksonException failed) {
            throw new UsageException("cannot read the run in " + word + ": " + failed.getMessage(), failed);
        }
    }

    private ComparedRun rerun(String label, RunArgument argument) throws IOException, RunFolderException {
        RunOptions options = RunOptions.DEFAULT.recording(new Recording.Last(MAX_EVENTS, true));
        Path folder = argument.folder();
        RunResult stored = argument.recorded();
        if (folder == null || stored == null) {
            return ComparedRun.of(Runs.run(argument.subject(), argument.seed(), options));
        }

        FinishedRun run =
                Runs.run(argument.subject(), argument.seed(), Replay.optionsOf(stored, argument.subject(), options));
        String note = label + " has no trace, so its events come from a rerun with this version";
        Replay.Different files = StoredComparison.of(folder, run).difference();
        if (run.result().extent().digest() == stored.extent().digest() && files == null) {
            notes.add(note);
            return ComparedRun.of(run);
        }
        notes.add(note + ". That rerun differs from the stored run: see `orrery replay " + folder + "`");
        return ComparedRun.of(stored, run)
                .withStored("digest " + Codec.hexadecimal(stored.extent().digest())
                        + (files == null ? "" : ", " + files.recorded()));
    }
}
