package dev.orrery.junit;

import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.run.NodeLog;
import dev.orrery.scenarios.run.NodeLog.Line;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.shrink.DeltaDebugging;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Counted;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final int MAX_LINES = 16;
    private static final int MAX_EARLIER_FAULTS = 12;
    private static final int MAX_LINE_LENGTH = 200;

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
        RunFolder.NewFile.write(file, NodeLog.text(trial.stage().log()));
        return file;
    }

    /** Returns the last lines of the merged log, after the last faults before them. */
    static List<String> ending(ScriptedTrial trial) {
        List<Line> log = condensed(trial.stage().log());
        int first = Math.max(0, log.size() - MAX_LINES);
        List<Line> faults = log.subList(0, first).stream()
                .filter(line -> line.source().equals("fault"))
                .toList();
        int width = NodeLog.width(log);
        List<String> lines = new ArrayList<>();
        if (faults.size() > MAX_EARLIER_FAULTS) {
            lines.add("…");
        }
        faults.stream()
                .skip(Math.max(0, faults.size() - MAX_EARLIER_FAULTS))
                .forEach(line -> lines.add(line.format(width)));
        if (first > faults.size()) {
            lines.add("…");
        }
        for (Line line : log.subList(first, log.size())) {
            String text = line.format(width);
            lines.add(text.length() > MAX_LINE_LENGTH ? text.substring(0, MAX_LINE_LENGTH) + "…" : text);
        }
        return lines;
    }

    /** Omits stack frames, and shows only the first of several equal lines in a row. */
    private static List<Line> condensed(List<Line> log) {
        List<Line> all = log.stream()
                .filter(line -> !line.text().matches("at \\S+\\(.*|\\.\\.\\. \\d+ .*"))
                .toList();
        List<Line> lines = new ArrayList<>();
        for (int first = 0, next; first < all.size(); first = next) {
            Line line = all.get(first);
            next = first + 1;
            while (next < all.size()
                    && all.get(next).source().equals(line.source())
                    && all.get(next).text().equals(line.text())) {
                next++;
            }
            String times = next - first > 1 ? "(" + Counted.times(next - first) + ") " : "";
            lines.add(new Line(line.at(), line.source(), times + line.text()));
        }
        return lines;
    }
}
