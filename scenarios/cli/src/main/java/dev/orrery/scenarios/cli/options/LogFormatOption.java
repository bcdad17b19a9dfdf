package dev.orrery.scenarios.cli.options;

import dev.orrery.reports.log.LogOptions;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.source.InputFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe the format of a request log, and select a period of it. */
public final class LogFormatOption {
    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            description = "For a request log: its nginx or Apache format string, @FILE with the server's configuration,"
                    + " or its CSV or JSON fields, as in end=ts,duration=took:ms. Default: detected.")
    private @Nullable String format;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "For a request log: skip the requests that started before a time on the log's clock, such as 14:05 or"
                            + " 2026-01-31T14:05:30, or before an offset from its first line, such as 90s.")
    private @Nullable String from;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "For a request log: skip the requests from this time or offset on.")
    private @Nullable String until;

    /** Returns the options for reading the log. */
    public LogOptions options() throws FolderException {
        String text = format == null || !format.startsWith("@")
                ? format
                : InputFile.read(Path.of(format.substring(1))).strip();
        return new LogOptions(text, null, false, from, until);
    }
}
