package dev.orrery.scenarios.export;

import dev.orrery.reports.export.NoSuchPlaceException;
import dev.orrery.reports.export.TraceExporter;
import dev.orrery.reports.export.TraceReader;
import dev.orrery.scenarios.folder.NotDeterministicException;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.run.Recording;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.sim.runtime.TemporaryFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A format for traces. The trace is read from the folder of the run, or recorded by repeating the run if there is none.
 */
record TraceFormat(TraceExporter exporter) implements RunFormat {

    @Override
    public String name() {
        return exporter.name();
    }

    @Override
    public String description() {
        return exporter.description();
    }

    @Override
    public void write(ExportedRun run, Writer out) throws IOException, NotDeterministicException {
        Path folder = run.folder();
        Path recorded = folder == null ? null : folder.resolve(RunFolder.TRACE);
        if (recorded != null && Files.isRegularFile(recorded)) {
            write(recorded, run, out);
            return;
        }
        Path temporary = TemporaryFiles.create("trace", ".jsonl");
        try {
            try (OutputStream trace = new BufferedOutputStream(Files.newOutputStream(temporary))) {
                run.again(RunOptions.DEFAULT.recording(new Recording.Stream(trace, true)));
            }
            write(temporary, run, out);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private void write(Path trace, ExportedRun run, Writer out) throws IOException {
        try {
            exporter.write(TraceReader.open(trace), run.around(), out);
        } catch (NoSuchPlaceException nowhere) {
            throw new UsageException(nowhere);
        }
    }
}
