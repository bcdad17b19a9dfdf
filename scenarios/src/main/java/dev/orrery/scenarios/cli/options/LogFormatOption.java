package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.log.LogOptions;
import dev.orrery.scenarios.source.InputFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that describes the format of a request log. */
public final class LogFormatOption {
    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            description = "For a request log: its nginx or Apache format string, @FILE with the server's configuration,"
                    + " or its CSV or JSON fields, as in end=ts,duration=took:ms. Default: detected.")
    private @Nullable String format;

    /** Returns the options for reading the log. */
    public LogOptions options() throws FolderException {
        if (format == null || !format.startsWith("@")) {
            return LogOptions.DETECT.withFormat(format);
        }
        return LogOptions.DETECT.withFormat(
                InputFile.read(Path.of(format.substring(1))).strip());
    }
}
