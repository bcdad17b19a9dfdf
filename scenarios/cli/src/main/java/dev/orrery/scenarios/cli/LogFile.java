package dev.orrery.scenarios.cli;

import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.TextStream;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.latency.LogAnalysis;
import dev.orrery.reports.latency.RequestTable;
import dev.orrery.reports.log.LogDetector;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.cli.options.LogFormatOption;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.history.HistoryFile;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.FolderName;
import dev.orrery.scenarios.placement.KeyFile;
import dev.orrery.scenarios.source.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open file that may be a request log. It is opened only once, because it may be a pipe. */
final class LogFile implements AutoCloseable {
    static final String RUN_DESCRIPTION =
            "For a JMeter file with several runs: a run's number, last or all. Default: last.";

    private final String word;
    private final LogOptions options;
    private final ProgressDisplay display;
    private @Nullable InputStream file;
    private @Nullable TextStream text;

    LogFile(String word, LogOptions options, CommandOutput output) {
        this.word = word;
        this.options = options;
        display = output.progress();
    }

    /** Returns the options for reading a number of logs. */
    static LogOptions options(LogFormatOption format, @Nullable String timeUnit, int files) throws FolderException {
        LatencyUnit unit = timeUnit == null ? null : LatencyUnit.named(timeUnit);
        if (timeUnit != null && unit == null) {
            throw new UsageException("--time-unit must be ns, us, ms or s, not '" + timeUnit + "'");
        }
        LogOptions given = format.options();
        return new LogOptions(given.format(), unit, files > 1, given.from(), given.until());
    }

    /** Measures the run that {@code --run} selects. */
    static LogAnalysis analysis(RequestTable table, List<Threshold> limits, @Nullable String run) {
        try {
            return new LogAnalysis(table, limits, run);
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(invalid);
        }
    }

    /** Returns the name of the directory for a file's report. */
    static String directoryName(String word) {
        Path name = Path.of(word).toAbsolutePath().normalize().getFileName();
        return name == null || word.equals(ScenarioSource.STANDARD_INPUT) ? "stdin" : FolderName.of(name.toString());
    }

    /** Returns whether the user or the file's first lines say that it is a request log. */
    boolean isLog() throws FolderException, UnreadableFileException {
        try {
            return options.format() != null || (!Files.isDirectory(Path.of(word)) && isLog(text()));
        } catch (IOException failed) {
            throw new KeyFile(word).unreadable(failed);
        }
    }

    /** Includes the files for which the log reader has the best error message. */
    private boolean isLog(TextStream input) throws IOException {
        return input.whyNotText() != null
                ? !HistoryFile.isJepsenStore(input.head().getBytes(StandardCharsets.ISO_8859_1))
                : LogDetector.isRequestLog(input, options) || LogDetector.isSummary(input);
    }

    /** Adds the requests to a table. */
    void readInto(RequestTable table) throws FolderException, UnreadableFileException {
        try {
            table.read(ScenarioSource.name(word), RequestReader.open(text(), options));
        } catch (IOException failed) {
            throw new KeyFile(word).unreadable(failed);
        } finally {
            display.end();
        }
    }

    /** Returns the content of a pipe that turned out to be something else, or null if the file can be opened again. */
    @Nullable
    InputStream pipedContent() {
        return text == null || Files.isRegularFile(Path.of(word)) ? null : text.content();
    }

    private TextStream text() throws IOException {
        if (text == null && word.equals(ScenarioSource.STANDARD_INPUT)) {
            text = TextStream.open(System.in);
        } else if (text == null) {
            Path path = Path.of(word);
            file = Files.newInputStream(path);
            text = TextStream.open(display.reading("reading requests", file, Files.size(path), word.endsWith(".gz")));
        }
        return text;
    }

    @Override
    public void close() throws FolderException {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException failed) {
            throw FolderException.of("read", Path.of(word), failed);
        }
    }
}
