package dev.orrery.reports.export;

import dev.orrery.reports.document.JsonReader;
import dev.orrery.reports.trace.TraceEvent;
import dev.orrery.sim.trace.TraceHeader;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Reads the header of a {@code trace.jsonl} and, as often as necessary, its events.
 *
 * @param path of the file
 * @param scenario the name of the scenario
 * @param seed of the run, in hexadecimal: {@code 0x…}
 * @param nodes the initial servers and clients
 */
public record TraceReader(Path path, String scenario, String seed, List<String> nodes) {

    /** Keeps a copy. */
    public TraceReader {
        nodes = List.copyOf(nodes);
    }

    /** A receiver of events. */
    @FunctionalInterface
    public interface Receiver {
        /** Receives the next event. */
        void receive(TraceEvent event) throws IOException;
    }

    /**
     * Reads the header of a trace.
     *
     * @throws IOException if the file cannot be read, or is not a trace
     */
    public static TraceReader open(Path path) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(path)) {
            String first = lines.readLine();
            Object header = first == null ? null : JsonReader.read(first);
            if (header instanceof Map<?, ?> keys && keys.get("nodes") instanceof List<?> nodes) {
                requireVersion(path, keys.get("v"));
                return new TraceReader(
                        path,
                        String.valueOf(keys.get("scenario")),
                        String.valueOf(keys.get("seed")),
                        nodes.stream().map(String::valueOf).toList());
            }
        } catch (JacksonException broken) {
            throw new IOException(path + " is not a trace: " + broken.getOriginalMessage(), broken);
        }
        throw new IOException(path + " is not a trace");
    }

    private static void requireVersion(Path path, @Nullable Object version) throws IOException {
        if (!Objects.equals(version, (long) TraceHeader.VERSION)) {
            throw new IOException(path + " has format version " + version + "; this version of orrery reads version "
                    + TraceHeader.VERSION);
        }
    }

    /** Reads the events of a window in order. A truncated file ends with its last complete line. */
    public void read(Window window, Receiver receiver) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(path)) {
            lines.readLine();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                TraceEvent event = TraceEvent.parse(line);
                if (event == null || event.id() > window.last()) {
                    return;
                }
                if (event.id() >= window.first()) {
                    receiver.receive(event);
                }
            }
        }
    }
}
