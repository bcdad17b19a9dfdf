package dev.orrery.scenarios.output;

import static dev.orrery.reports.document.Codec.NUMBER;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.InvalidDocumentException;
import dev.orrery.reports.document.JsonReader;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.run.NodeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The evidence about a failing run: its log, and the results of {@code orrery shrink} and {@code orrery explain}.
 *
 * @param shrunk the sizes of the run before and after shrinking; null if it was not shrunk
 * @param likelihood the probability of the failure over time; null if the run was not explained
 * @param log the merged log of faults and native programs; empty if the run has none
 * @param arguments the scenario and the options for the commands that analyse the run; empty if they are unknown
 */
public record Insight(
        @Nullable Shrunk shrunk,
        @Nullable FailureProbability likelihood,
        List<NodeLog.Line> log,
        List<String> arguments) {

    /** Labels of the measures of a run's size, by their names in the file. */
    private static final Map<String, String> SIZES = Map.ofEntries(
            Map.entry("events", "events"),
            Map.entry("servers", "servers"),
            Map.entry("clients", "clients"),
            Map.entry("operations", "operations"),
            Map.entry("keys", "keys"),
            Map.entry("faults", "faults"),
            Map.entry("messagesByChance", "randomly affected messages"),
            Map.entry("decisions", "decisions"));

    /**
     * A failing run beside the smallest one that fails in the same way.
     *
     * @param before the measures of size by their names in the file
     * @param after the same measures of the smallest run
     */
    public record Shrunk(Map<String, Long> before, Map<String, Long> after) {
        private static final Codec<Shrunk> CODEC = Codec.object(keys -> new Shrunk(
                keys.key("before", Shrunk::before, Codec.map(NUMBER)),
                keys.key("after", Shrunk::after, Codec.map(NUMBER))));

        /** Returns the measures that readers understand. */
        public List<Size> sizes() {
            List<Size> sizes = new ArrayList<>();
            before.forEach((name, size) -> {
                String label = SIZES.get(name);
                if (label != null) {
                    sizes.add(new Size(label, size, after.getOrDefault(name, 0L)));
                }
            });
            return sizes;
        }
    }

    /** A measure of size, before and after shrinking. */
    public record Size(String what, long before, long after) {}

    private static final Codec<Insight> EXPLANATION = Codec.object(keys -> new Insight(
            null, keys.nullable("likelihood", Insight::likelihood, FailureProbability.CODEC), List.of(), List.of()));

    /** Reads the files that exist, and adds a notice for each that is damaged. */
    static Insight read(Path folder, List<String> arguments, List<String> notices) throws IOException {
        Shrunk shrunk = read(folder.resolve(RunFolder.SHRINKING), Shrunk.CODEC, notices);
        Insight explanation = read(folder.resolve(RunFolder.EXPLANATION), EXPLANATION, notices);
        Path log = folder.resolve(RunFolder.LOG);
        return new Insight(
                shrunk,
                explanation == null ? null : explanation.likelihood(),
                Files.isRegularFile(log) ? NodeLog.parse(TextFile.read(log)) : List.of(),
                arguments);
    }

    /** Reads only the result of shrinking, which outlives a run. */
    static Insight readShrunk(Path folder, List<NodeLog.Line> log, List<String> arguments, List<String> notices)
            throws IOException {
        return new Insight(read(folder.resolve(RunFolder.SHRINKING), Shrunk.CODEC, notices), null, log, arguments);
    }

    private static <V> @Nullable V read(Path file, Codec<V> codec, List<String> notices) throws IOException {
        if (Files.notExists(file)) {
            return null;
        }
        try {
            return codec.read(JsonReader.read(TextFile.read(file)));
        } catch (JacksonException | InvalidDocumentException broken) {
            notices.add(file.getFileName() + " is corrupt, so it is not shown: " + broken.getMessage());
            return null;
        }
    }
}
