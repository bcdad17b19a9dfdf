package dev.orrery.scenarios.cli.tools;

import dev.orrery.scenarios.source.HistorySource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The argument that names a history, with its format. */
public final class HistoryArgument {

    @Parameters(
            paramLabel = "HISTORY",
            arity = "1..*",
            description = "A file, a run directory, a Maelstrom store, or - for standard input. Several files, one per"
                    + " client, are merged by timestamp.")
    private List<String> words = List.of();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "The input format (see below). Default: detected from the content.")
    private @Nullable String format;

    /** Returns the history, which has not been read yet. */
    public HistorySource source() {
        return new HistorySource(words, format);
    }
}
