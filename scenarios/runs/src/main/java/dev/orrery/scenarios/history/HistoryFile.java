package dev.orrery.scenarios.history;

import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A history that was read, with its format.
 *
 * @param format the format of the text
 */
public record HistoryFile(HistoryFormat format, History history) {
    /** The first bytes of the binary file in which Jepsen stores a test. */
    private static final byte[] JEPSEN_STORE = "JEPSEN".getBytes(StandardCharsets.US_ASCII);

    /** Other usual names of operations, by which no model calls them. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "del", "delete",
            "lock", "acquire",
            "unlock", "release",
            "send", "enqueue",
            "publish", "enqueue",
            "produce", "enqueue",
            "receive", "dequeue",
            "consume", "dequeue");

    /**
     * Returns this file with the names of operations that models have, if they are needed to find a model.
     *
     * @param models the names of the available models
     */
    public HistoryFile withKnownNames(Collection<String> models) {
        if (ModelGuess.of(history, models).isPresent()) {
            return this;
        }
        History renamed = history.with(operation -> operation.withName(standardName(operation.f())));
        return ModelGuess.of(renamed, models).isPresent() ? new HistoryFile(format, renamed) : this;
    }

    /** Returns the name by which the models know an operation, such as {@code acquire} for {@code lock}. */
    public static String standardName(String operation) {
        return SYNONYMS.getOrDefault(operation, operation);
    }

    /** Returns whether this is the binary file in which Jepsen stores a test, beside its {@code history.edn}. */
    public static boolean isJepsenStore(byte[] bytes) {
        return Arrays.equals(Arrays.copyOf(bytes, JEPSEN_STORE.length), JEPSEN_STORE);
    }

    /**
     * Reads a history.
     *
     * @param text one or several files, all in the same format
     * @param format the format; empty to detect it
     * @return the history; empty if no format matches the text
     * @throws UnreadableHistoryException at the first error
     */
    public static Optional<HistoryFile> read(HistoryText text, Optional<HistoryFormat> format)
            throws UnreadableHistoryException {
        Optional<HistoryFormat> known = format.isPresent() ? format : HistoryFormat.of(text.text());
        boolean mayDiffer = format.isEmpty() && text.files().size() > 1;
        for (HistoryText.File file : mayDiffer ? text.files() : List.<HistoryText.File>of()) {
            Optional<HistoryFormat> own = HistoryFormat.of(text.text().substring(file.begin()));
            if (!own.equals(known)) {
                throw text.error(
                        file.begin(),
                        "this file does not have the same format as the first file, "
                                + known.map(HistoryFormat::text).orElse("none"));
            }
        }
        return known.isEmpty()
                ? Optional.empty()
                : Optional.of(new HistoryFile(known.get(), known.get().read(text)));
    }
}
