package dev.orrery.scenarios.replay;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.replay.Replay.Different;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.EdnWriter;
import dev.orrery.sim.history.file.JepsenEvent;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of a rerun with the history and the result in a run directory. The digest covers no message contents and no
 * responses, so equal digests alone do not show that two runs were the same.
 *
 * @param difference the first difference, or null if there is none
 * @param compared the files that were compared
 * @param skipped the files that were not compared, each with the reason
 */
public record StoredComparison(@Nullable Different difference, List<String> compared, List<String> skipped) {
    /** The lines of a result that depend on the machine, the command line or the scenario's spelling instead of the run. */
    private static final Pattern INCIDENTAL = Pattern.compile(
            " {2}\"(orrery|scenario|description|overrides|scenarioSha256|wallNanos|versions|notices|reproduce|arguments|switchedOff)\":");

    private static final String NO_LINE = "(no more lines)";

    /** Copies the lists. */
    public StoredComparison {
        compared = List.copyOf(compared);
        skipped = List.copyOf(skipped);
    }

    /**
     * Compares a rerun with its directory.
     *
     * @throws RunFolderException if the directory's result is invalid
     */
    public static StoredComparison of(Path directory, FinishedRun rerun) throws IOException, RunFolderException {
        if (!Files.isRegularFile(directory.resolve(RunFolder.RESULT))) {
            return new StoredComparison(
                    null, List.of(), List.of("history and result: the run directory is incomplete"));
        }
        RunResult stored = SavedRun.result(directory);
        List<String> compared = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        Different difference = null;
        Path history = directory.resolve(RunFolder.HISTORY);
        boolean sameVersion =
                stored.source().version().equals(rerun.result().source().version());
        if (Files.isRegularFile(history)) {
            compared.add(RunFolder.HISTORY);
            difference = ofHistories(TextFile.read(history), rerun.history(), sameVersion);
        } else {
            skipped.add(RunFolder.HISTORY + ": the file is missing");
        }
        if (!sameVersion) {
            skipped.add(RunFolder.RESULT + ": written by a different version");
        } else if (stored.outcome().interrupted()) {
            skipped.add(RunFolder.RESULT + ": the run was interrupted");
        } else if (difference == null) {
            compared.add(RunFolder.RESULT);
            difference = ofLines(RunFolder.RESULT, storedResult(directory), lines(rerun.result()));
        }
        return new StoredComparison(difference, compared, skipped);
    }

    /** Returns the first difference between the histories of two runs, or null if there is none. */
    static @Nullable Different ofHistories(FinishedRun first, FinishedRun second) {
        return ofHistories(text(first.history()), second.history(), true);
    }

    private static @Nullable Different ofHistories(String stored, History rerun, boolean sameVersion) {
        String text = text(rerun);
        Different different =
                ofLines(RunFolder.HISTORY, stored.lines().toList(), text.lines().toList());
        // Other versions write other optional fields, so only what the clients saw counts there.
        return different == null || (!sameVersion && haveSameOperations(stored, text)) ? null : different;
    }

    private static boolean haveSameOperations(String first, String second) {
        try {
            return operations(first).equals(operations(second));
        } catch (UnreadableHistoryException corrupt) {
            return false;
        }
    }

    private static List<String> operations(String history) throws UnreadableHistoryException {
        List<String> events = new ArrayList<>();
        JepsenEvent.forEach(EdnReader.read(history), event -> {
            if (event.process() != null) {
                events.add(event.time() + " " + event.type() + " " + event.f() + " " + event.value());
            }
        });
        return events;
    }

    private static @Nullable Different ofLines(String file, List<String> stored, List<String> rerun) {
        for (int i = 0; i < Math.max(stored.size(), rerun.size()); i++) {
            String before = i < stored.size() ? stored.get(i) : NO_LINE;
            String after = i < rerun.size() ? rerun.get(i) : NO_LINE;
            if (!before.equals(after) && !INCIDENTAL.matcher(before).lookingAt()) {
                return new Different(0, before.strip(), after.strip(), "in line " + (i + 1) + " of " + file);
            }
        }
        return null;
    }

    private static List<String> storedResult(Path directory) throws IOException {
        return TextFile.read(directory.resolve(RunFolder.RESULT)).lines().toList();
    }

    private static List<String> lines(RunResult result) {
        return ResultJson.DOCUMENT.text(new ResultDocument(result, "")).lines().toList();
    }

    private static String text(History history) {
        StringBuilder text = new StringBuilder();
        try {
            EdnWriter.write(history, text);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }
}
