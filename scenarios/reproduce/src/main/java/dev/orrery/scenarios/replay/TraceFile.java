package dev.orrery.scenarios.replay;

import dev.orrery.reports.document.Codec;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.trace.TraceHeader;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The first and the last line of a trace, which are necessary to repeat the run.
 *
 * @param path the path of the file
 * @param orrery the version of the program that wrote it
 * @param scenario the name of the scenario
 * @param sha256 the hash of the scenario's text, according to the trace
 * @param seed the seed of the run
 * @param keepGoing whether the run continued after violations
 * @param steps whether the trace records steps, as it does from version 0.4.0 on
 * @param counterexample the path of a counterexample; null if the trace is that of a run
 * @param source the text of the scenario
 * @param end the last line; null if the file is truncated
 */
public record TraceFile(
        Path path,
        String orrery,
        String scenario,
        String sha256,
        Seed seed,
        boolean keepGoing,
        boolean steps,
        @Nullable RecordedPath counterexample,
        String source,
        @Nullable End end) {

    /** The maximum length of a header, which contains the text of a scenario. */
    private static final int MAX_HEADER_BYTES = 1 << 26;

    private static final JsonMapper JSON = new JsonMapper();

    /**
     * The last line of a trace.
     *
     * @param at the virtual time at the end of the run, in nanoseconds
     * @param events the number of events in the digest
     * @param digest the digest of the run, as hexadecimal text
     * @param intact whether the hash in the line matches the bytes before it
     */
    public record End(long at, long events, String digest, boolean intact) {}

    /**
     * Reads the first and the last line of a trace.
     *
     * @throws UnreadableRunException if it is no trace, or one of another format
     * @throws IOException if the file cannot be read
     */
    public static TraceFile read(Path path) throws IOException, UnreadableRunException {
        JsonNode header = header(path);
        if (!header.path("format").asString("").equals(TraceHeader.FORMAT)) {
            throw new UnreadableRunException(
                    path, "is not a trace: its first line does not contain \"format\":\"orrery-trace\"");
        }
        int version = header.path("v").asInt(0);
        if (version != TraceHeader.VERSION) {
            throw new UnreadableRunException(
                    path,
                    "has format version " + version + ", but this version of orrery reads version "
                            + TraceHeader.VERSION);
        }
        try {
            return new TraceFile(
                    path,
                    header.path("orrery").asString(),
                    header.path("scenario").asString(),
                    header.path("scenarioSha256").asString(),
                    Seed.parse(header.path("seed").asString()),
                    header.path("settings").path("keepGoing").asBoolean(),
                    header.path("settings").path("steps").asBoolean(false),
                    RecordedPath.of(header.path("settings")),
                    header.path("source").asString(),
                    end(path));
        } catch (JacksonException | IllegalArgumentException incomplete) {
            throw new UnreadableRunException(
                    path,
                    "is not a complete trace: its first line does not contain everything needed to replay the"
                            + " run");
        }
    }

    /** Returns whether a trace has the run's first event. A long failed run stores only its last events. */
    private static boolean hasStart(Path path) throws IOException {
        try (BufferedReader in = Files.newBufferedReader(path, StandardCharsets.ISO_8859_1)) {
            return in.lines().skip(1).limit(1).noneMatch(line -> line.contains(TraceComparison.OMITTED));
        }
    }

    /** Returns whether a trace has every event of its run, as it was written. */
    public static boolean isWhole(Path path) throws IOException {
        End end = hasStart(path) ? end(path) : null;
        return end != null && end.intact();
    }

    private static JsonNode header(Path path) throws IOException, UnreadableRunException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(path))) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int b = in.read(); b != '\n'; b = in.read()) {
                if (b < 0 || line.size() > MAX_HEADER_BYTES || (line.size() == 0 && b != '{')) {
                    throw new UnreadableRunException(path, "is not a trace: its first line is not a JSON object");
                }
                line.write(b);
            }
            return JSON.readTree(line.toByteArray());
        } catch (JacksonException broken) {
            throw new UnreadableRunException(path, "is not a trace: its first line is not a JSON object");
        }
    }

    private static @Nullable End end(Path path) throws IOException {
        LastLine tail = LastLine.of(path);
        JsonNode last = parsed(tail.line());
        if (last == null || !last.path("k").asString("").equals("end")) {
            return null;
        }
        return new End(
                last.path("t").asLong(),
                last.path("events").asLong(),
                last.path("digest").asString(),
                last.path("hash").asString("").equals(tail.hash()));
    }

    private static @Nullable JsonNode parsed(String line) {
        try {
            return JSON.readTree(line);
        } catch (JacksonException broken) {
            return null;
        }
    }

    /**
     * The last complete line of a file.
     *
     * @param line the line without its end; empty if there is none, or if the file ends within a line
     * @param hash the hash of all bytes before the line, as in the last line of a trace (FNV-1a, 64 bits)
     */
    private record LastLine(String line, String hash) {
        private static final long OFFSET_BASIS = 0xCBF29CE484222325L;
        private static final long PRIME = 0x100000001B3L;

        static LastLine of(Path path) throws IOException {
            byte[] buffer = new byte[1 << 16];
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            String last = "";
            long hash = OFFSET_BASIS;
            long beforeLast = hash;
            long beforeLine = hash;
            try (InputStream in = Files.newInputStream(path)) {
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    int begin = 0;
                    for (int i = 0; i < read; i++) {
                        hash = buffer[i] == '\r' ? hash : (hash ^ (buffer[i] & 0xFF)) * PRIME;
                        if (buffer[i] == '\n') {
                            line.write(buffer, begin, i - begin);
                            begin = i + 1;
                            last = line.toString(StandardCharsets.UTF_8);
                            line.reset();
                            beforeLast = beforeLine;
                            beforeLine = hash;
                        }
                    }
                    line.write(buffer, begin, read - begin);
                }
            }
            return line.size() > 0 ? new LastLine("", "") : new LastLine(last, Codec.hexadecimal(beforeLast));
        }
    }
}
