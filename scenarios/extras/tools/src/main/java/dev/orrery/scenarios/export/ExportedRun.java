package dev.orrery.scenarios.export;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.export.Window;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A run to export. Scenario and seed determine it, so {@link #again} reproduces everything that its folder does not
 * contain.
 *
 * @param folder the folder of the run; null if only scenario and seed are known
 * @param scenario reads the scenario, which needs its system, so it is called only to repeat the run
 * @param seed the seed
 * @param result the recorded result of the run; null if only scenario and seed are known
 * @param around the last event to show, for formats that show a part of a run; null for the first violation, or the end
 *     if there is none
 * @param progress receives the progress of a repeated run, and does not cancel it
 */
public record ExportedRun(
        @Nullable Path folder,
        Supplier<Subject> scenario,
        Seed seed,
        @Nullable RunResult result,
        Window.@Nullable Place around,
        Progress progress) {

    /** Returns the name of the scenario. */
    String name() {
        return result == null
                ? scenario.get().scenario().name()
                : result.source().scenario();
    }

    /**
     * Returns the operations of the clients. They are read from the folder, so that runs of earlier versions can be
     * exported too; without a readable history there, the run is repeated.
     *
     * @throws NotDeterministicException if the run was repeated with another result than the recorded one
     */
    History history() throws IOException, NotDeterministicException {
        Path file = folder == null ? null : folder.resolve(RunFolder.HISTORY);
        if (file != null && Files.exists(file)) {
            try {
                return EdnReader.read(TextFile.read(file));
            } catch (UnreadableHistoryException damaged) {
                return again(RunOptions.LEAN).history();
            }
        }
        return again(RunOptions.LEAN).history();
    }

    /**
     * Repeats the run, to see more of it than its folder contains.
     *
     * @param options the recording and the observers; the end of the run and whether it continues after a violation are
     *     as recorded, and the progress goes to {@link #progress}
     * @throws NotDeterministicException if the result differs from the recorded one
     */
    public FinishedRun again(RunOptions options) throws NotDeterministicException {
        Subject subject = scenario.get();
        if (result == null) {
            return Runs.run(subject, seed, options.progress(progress));
        }
        FinishedRun run = Runs.run(subject, seed, Replay.optionsOf(result, subject, options.progress(progress)));
        long digest = run.result().extent().digest();
        if (digest != result.extent().digest()) {
            throw new NotDeterministicException(
                    "the replayed run has digest " + Codec.hexadecimal(digest) + ", but its directory records "
                            + Codec.hexadecimal(result.extent().digest()) + ": the run is from orrery "
                            + result.source().version()
                            + ", or its scenario was changed");
        }
        return run;
    }
}
