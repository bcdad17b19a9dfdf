package dev.orrery.scenarios.diff;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.replay.StoredComparison;
import dev.orrery.scenarios.replay.TraceFile;
import dev.orrery.scenarios.replay.TracedRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.sim.Progress;
import dev.orrery.sim.runtime.TemporaryFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;

/** Two runs, reduced to what can be compared between them. */
public final class RunPair {
    private final List<String> notes = new ArrayList<>();

    /** The traces of reruns. They are files, because two long runs do not fit in memory together. */
    private final List<Path> temporary = new ArrayList<>();

    private record Side(ComparedRun result, Path trace) {}

    /**
     * Compares two runs, each of which is a run directory or a scenario with a seed.
     *
     * @param progress receives the virtual time of each rerun
     */
    public RunDifference compare(String first, String second, Progress progress) {
        try {
            Side a = read("a", first, progress);
            Side b = read("b", second, progress);
            ComparedRun one = a.result();
            ComparedRun other = b.result();
            if (!one.version().equals(other.version())) {
                notes.add(
                        "the runs come from different versions, so checks are compared by their verdicts and not by their messages");
                one = one.withoutMessages();
                other = other.withoutMessages();
            }
            try (BufferedReader linesA = lines(a.trace());
                    BufferedReader linesB = lines(b.trace())) {
                return RunDifference.between(one, other, ComparedTraces.of(linesA, linesB, notes));
            }
        } catch (IOException | UncheckedIOException | RunFolderException | JacksonException failed) {
            throw new UsageException(
                    "cannot read the runs " + first + " and " + second + ": " + failed.getMessage(), failed);
        } finally {
            temporary.forEach(file -> file.toFile().delete());
        }
    }

    /** Returns notes about where the compared events came from. */
    public List<String> notes() {
        return notes;
    }

    /** Reads a run from its directory, or reruns it unless the directory has the whole trace. */
    private Side read(String label, String word, Progress progress) throws IOException, RunFolderException {
        Path folder = Path.of(word);
        Path kept = folder.resolve(RunFolder.TRACE);
        if (Files.isRegularFile(folder.resolve(RunFolder.RESULT))
                && Files.isRegularFile(kept)
                && TraceFile.isWhole(kept)) {
            return new Side(ComparedRun.of(SavedRun.result(folder)), kept);
        }
        RunArgument argument = RunArgument.read(word, null);
        Path trace = TemporaryFiles.create("trace", ".jsonl");
        temporary.add(trace);
        try (OutputStream out = Files.newOutputStream(trace)) {
            RunOptions options = RunOptions.DEFAULT.progress(progress).recording(new Recording.Stream(out));
            return new Side(rerun(label, argument, options), trace);
        }
    }

    private ComparedRun rerun(String label, RunArgument argument, RunOptions options)
            throws IOException, RunFolderException {
        Path folder = argument.folder();
        RunResult stored = argument.recorded();
        if (folder == null || stored == null) {
            return ComparedRun.of(
                    Runs.run(argument.subject(), argument.seed(), options).result());
        }
        FinishedRun run =
                Runs.run(argument.subject(), argument.seed(), Replay.optionsOf(stored, argument.subject(), options));
        String note = label + " has no whole trace, so its events come from a rerun with this version";
        // The two histories of a long run do not fit in memory as text, so its digest must suffice.
        boolean isLong = stored.extent().events() > TracedRun.MAX_TRACED_BY_DEFAULT;
        Replay.Different files =
                isLong ? null : StoredComparison.of(folder, run).difference();
        if (run.result().extent().digest() == stored.extent().digest() && files == null) {
            notes.add(note);
            return ComparedRun.of(run.result());
        }
        String replay = Reproduction.anywhere(List.of("replay", folder.toString()));
        notes.add(note + ". That rerun differs from the stored run: see `" + replay + "`");
        return ComparedRun.of(stored)
                .withStored("digest " + Codec.hexadecimal(stored.extent().digest())
                        + (files == null ? "" : ", " + files.recorded()));
    }

    /** Opens a trace. A corrupt character is a difference, not a reason to stop. */
    private static BufferedReader lines(Path trace) throws IOException {
        return new BufferedReader(new InputStreamReader(Files.newInputStream(trace), StandardCharsets.UTF_8));
    }
}
