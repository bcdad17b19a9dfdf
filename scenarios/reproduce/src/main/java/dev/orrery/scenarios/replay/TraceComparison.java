package dev.orrery.scenarios.replay;

import dev.orrery.scenarios.migration.Migration;
import dev.orrery.scenarios.replay.Replay.Different;
import dev.orrery.scenarios.version.Version;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first event in which a repeated run differs from its recorded trace, with which it must be identical: a stream that
 * compares the lines while they are written. For runs that may differ, use {@link dev.orrery.scenarios.diff.RunDifference}.
 *
 * <p>The headers are not compared, since the new run was made from that of the file; neither is the last line, which contains a
 * hash of the header. Events that the file omits, according to its second line, are skipped.
 */
public final class TraceComparison extends OutputStream {
    /** The fields of the line that replaces the first events in the trace of a long run. */
    static final String OMITTED = "\"k\":\"note\",\"event\":\"trace-cut\"";

    private static final Pattern VIOLATION =
            Pattern.compile("\"k\":\"violation\",\"prop\":\"([^\"]*)\",\"msg\":\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern FAULT = Pattern.compile("(\"k\":\"fault\",.*?)\"what\":\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private static final byte[] END = "\"k\":\"end\"".getBytes(StandardCharsets.US_ASCII);

    private final InputStream recorded;
    private final boolean sameVersion;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private byte @Nullable [] expected;
    private boolean headerRead;
    private long omitted;
    private long compared;
    private @Nullable Different difference;
    private boolean exhausted;

    /** Opens the recorded trace. */
    public TraceComparison(Path file) throws IOException {
        this(file, true);
    }

    private TraceComparison(Path file, boolean sameVersion) throws IOException {
        this.sameVersion = sameVersion;
        recorded = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
    }

    /** Opens a recorded trace. If another version wrote it, the wording of violations and faults is not compared. */
    static TraceComparison of(TraceFile file) throws IOException {
        return new TraceComparison(
                file.path(), file.orrery().equals(Version.current().stamp()));
    }

    /** Returns the first difference; null if there is none so far. */
    public @Nullable Different difference() {
        return difference;
    }

    /** Returns whether nothing is left to compare: the file has ended, or a difference was found. */
    boolean isOver() {
        return exhausted || difference != null;
    }

    /** Returns the number of identical events. */
    long compared() {
        return compared;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int begin = offset;
        for (int i = offset; i < offset + length && !isOver(); i++) {
            if (bytes[i] == '\n') {
                line.write(bytes, begin, i - begin);
                begin = i + 1;
                compare(line.toByteArray());
                line.reset();
            }
        }
        if (!isOver()) {
            line.write(bytes, begin, offset + length - begin);
        }
    }

    private void compare(byte[] replayed) throws IOException {
        if (!headerRead) {
            headerRead = true;
            readLine();
            expected = readLine();
            String first = expected == null ? "" : new String(expected, StandardCharsets.UTF_8);
            if (first.contains(OMITTED)) {
                omitted = Long.parseLong(first.replaceFirst("\\{\"i\":(\\d+),.*", "$1"));
                expected = readLine();
            }
            exhausted = expected == null;
            return;
        }
        if (omitted > 0) {
            omitted--;
            compared++;
            return;
        }
        if (expected == null || isEnd(expected)) {
            exhausted = true;
            if (expected != null && !isEnd(replayed)) {
                difference = new Different(compared + 1, text(expected), text(replayed));
            }
            return;
        }
        if (!Arrays.equals(expected, replayed)
                && (sameVersion || !withoutWording(expected).equals(withoutWording(replayed)))) {
            difference = new Different(compared + 1, text(expected), text(replayed));
            return;
        }
        compared++;
        expected = readLine();
        exhausted = expected == null;
    }

    /** Returns a line in which a violation has the current name of its check and no message, and a fault has no description. */
    private static String withoutWording(byte[] line) {
        return VIOLATION
                .matcher(FAULT.matcher(text(line)).replaceFirst("$1"))
                .replaceFirst(violation -> Matcher.quoteReplacement(Migration.check(violation.group(1))));
    }

    /** Returns whether a line is the last one of a trace: its kind follows two numbers, since it belongs to no node. */
    private static boolean isEnd(byte[] line) {
        int commas = 0;
        int i = 0;
        while (i < line.length && commas < 2) {
            commas += line[i++] == ',' ? 1 : 0;
        }
        return Arrays.equals(line, i, Math.min(line.length, i + END.length), END, 0, END.length);
    }

    private static String text(byte[] line) {
        return new String(line, StandardCharsets.UTF_8);
    }

    /** Returns the next complete line of the file, or null at its end. */
    private byte @Nullable [] readLine() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int b = recorded.read(); b >= 0; b = recorded.read()) {
            if (b == '\n') {
                return bytes.toByteArray();
            }
            // JSON escapes a carriage return, so this one is from a checkout on Windows.
            if (b != '\r') {
                bytes.write(b);
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        recorded.close();
    }
}
