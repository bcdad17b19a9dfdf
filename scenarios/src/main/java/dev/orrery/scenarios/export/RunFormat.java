package dev.orrery.scenarios.export;

import dev.orrery.reports.export.HistoryExporter;
import dev.orrery.reports.export.TraceExporter;
import dev.orrery.scenarios.folder.NotDeterministicException;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A format of another tool for runs. Each format is a stateless class that is listed in {@link #all}. */
public interface RunFormat {

    /** Returns the name, in lower case with hyphens; it differs from the names of all formats of histories. */
    String name();

    /** Returns the form of the text and the tools that read it, in one line. */
    String description();

    /**
     * Writes a run.
     *
     * @param out receives the text; the caller closes it
     * @throws UsageException if the format cannot express the run; then nothing was written
     * @throws NotDeterministicException if the run was repeated with another result than the recorded one
     */
    void write(ExportedRun run, Writer out) throws IOException, NotDeterministicException;

    /** Returns all formats. */
    static List<RunFormat> all() {
        return Stream.of(
                        TraceExporter.all().stream().map(TraceFormat::new),
                        HistoryExporter.all().stream().map(LatencyFormat::new),
                        Stream.of(new TlaModule()))
                .<RunFormat>flatMap(formats -> formats)
                .toList();
    }

    /** Returns the format with this name. */
    static Optional<RunFormat> named(String name) {
        return all().stream().filter(format -> format.name().equals(name)).findFirst();
    }

    /** Returns the names of all formats. */
    static List<String> names() {
        return all().stream().map(RunFormat::name).toList();
    }
}
