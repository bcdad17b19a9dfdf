package dev.orrery.scenarios.export;

import dev.orrery.reports.export.TraceReader;
import dev.orrery.reports.export.Window;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.replay.TraceFile;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.runtime.TemporaryFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A format for traces. The trace is read from the folder of the run, or recorded by repeating the run if the folder has
 * no whole trace.
 */
record TraceFormat(Converter converter) implements RunFormat.Exporter {
    interface Converter {
        void write(TraceReader trace, Window.@Nullable Place place, Writer out) throws IOException;
    }

    @Override
    public void write(ExportedRun run, Writer out) throws IOException, NotDeterministicException {
        Path folder = run.folder();
        Path recorded = folder == null ? null : folder.resolve(RunFolder.TRACE);
        if (recorded != null && Files.isRegularFile(recorded) && TraceFile.isWhole(recorded)) {
            converter.write(TraceReader.open(recorded), run.around(), out);
            return;
        }
        Path temporary = TemporaryFiles.create("trace", ".jsonl");
        try {
            try (OutputStream trace = new BufferedOutputStream(Files.newOutputStream(temporary))) {
                run.again(RunOptions.DEFAULT.withoutReports().recording(new Recording.Stream(trace, true)));
            }
            converter.write(TraceReader.open(temporary), run.around(), out);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
