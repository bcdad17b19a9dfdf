package dev.orrery.junit;

import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.run.NodeLog;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.DeltaDebugging;
import dev.orrery.sim.Progress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The failed run of a test that drives it step by step: its merged log, and the fewest random faults with which it still fails. */
final class FailedScript {
    private static final int MAX_CAUSES = 2;

    private FailedScript() {}

    /**
     * Returns a trial with fewer random faults that fails at the same line of code; null if all faults are needed.
     *
     * @param progress cancels the search, which then returns the best trial so far
     */
    static @Nullable ScriptedTrial shrink(ScriptedTrial trial, Progress progress) {
        String signature = signature(trial.stage().thrown());
        List<String> all = trial.stage().admitted();
        List<String> least = DeltaDebugging.least(all, some -> {
            if (progress.isCancelled()) {
                return false;
            }
            ScriptedTrial fewer = trial.only(Set.copyOf(some)::contains);
            fewer.run(RunOptions.LEAN.progress(progress));
            return signature(fewer.stage().thrown()).equals(signature);
        });
        return least.size() == all.size() ? null : trial.only(Set.copyOf(least)::contains);
    }

    /** Identifies a failure by its type and the lines of the user's code that led to it. */
    private static String signature(@Nullable Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .map(each -> each.getClass().getName())
                        .collect(Collectors.joining(" "))
                + (thrown == null ? "" : Arrays.toString(ScriptedTrial.userFrames(thrown)));
    }

    /** Writes the merged log into a run directory, and returns its file. */
    static Path writeLog(ScriptedTrial trial, Path directory) throws FolderException {
        Path file = directory.resolve(RunFolder.LOG);
        OutputFile.write(
                file, OutputKind.RUN, NodeLog.text(NodeLog.of(trial.stage().log())));
        return file;
    }
}
