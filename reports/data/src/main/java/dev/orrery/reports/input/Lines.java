package dev.orrery.reports.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.ControlCharacters;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The lines of a stream, with a limit on their length. */
public final class Lines {
    /** The limit for a line of any input. It is high, because vegeta logs whole response bodies. */
    public static final int MAX_BYTES = 1 << 26;

    private static final String UTF_8_MARK = encoded("\uFEFF");

    private final InputStream in;
    private final boolean anyEnding;
    private final int maxBytes;
    private byte[] buffer = new byte[1 << 16];
    private int start;
    private int end;
    private boolean afterReturn;
    private long number;

    /**
     * Starts before the first line.
     *
     * @param anyEnding whether CR and CRLF end a line too; otherwise only LF does
     */
    public Lines(InputStream in, boolean anyEnding, int maxBytes) {
        this.in = in;
        this.anyEnding = anyEnding;
        this.maxBytes = maxBytes;
    }

    /** Returns a line, or a part of it, as text that is safe to print. */
    public static String shown(String bytes) {
        String text = decoded(bytes);
        return ControlCharacters.escape(text.length() > 60 ? text.substring(0, 59) + "…" : text);
    }

    /** Decodes a string with one character per byte as UTF-8. */
    public static String decoded(String bytes) {
        return isAscii(bytes) ? bytes : new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    /** Encodes text as UTF-8, with one character per byte. */
    public static String encoded(String text) {
        return isAscii(text) ? text : new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static boolean isAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) > 127) {
                return false;
            }
        }
        return true;
    }

    /** Returns the number of the last line that was read, from 1. */
    public long number() {
        return number;
    }

    int maxBytes() {
        return maxBytes;
    }

    /** Returns the next line without its ending, or null after the last line. */
    public @Nullable String next() throws IOException {
        if (afterReturn && (start < end || fill()) && buffer[start] == '\n') {
            start++;
        }
        int length = 0;
        do {
            int at = endOfLine(start + length);
            length = at - start;
            checkLength(length);
            if (at < end) {
                afterReturn = buffer[at] == '\r';
                return take(length, 1);
            }
        } while (fill());
        afterReturn = false;
        return length == 0 ? null : take(length, 0);
    }

    private void checkLength(int length) throws InvalidLineException {
        if (length > maxBytes) {
            throw new InvalidLineException(
                    number + 1,
                    "this line is longer than the limit of " + Counted.of(maxBytes, "byte")
                            + "; write one key or request per line");
        }
    }

    private int endOfLine(int from) {
        byte other = (byte) (anyEnding ? '\r' : '\n');
        byte[] bytes = buffer;
        for (int at = from, limit = end; at < limit; at++) {
            byte next = bytes[at];
            if (next <= '\r' && (next == '\n' || next == other)) {
                return at;
            }
        }
        return end;
    }

    private String take(int length, int ending) {
        String line = new String(buffer, start, length, ISO_8859_1);
        start += length + ending;
        number++;
        // A file that was appended to another keeps its byte-order mark.
        return line.startsWith(UTF_8_MARK) ? line.substring(UTF_8_MARK.length()) : line;
    }

    private boolean fill() throws IOException {
        System.arraycopy(buffer, start, buffer, 0, end - start);
        end -= start;
        start = 0;
        if (end == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(2 * end, maxBytes + 2));
        }
        try {
            int count = in.read(buffer, end, buffer.length - end);
            end += Math.max(0, count);
            return count > 0;
        } catch (CorruptInputException broken) {
            throw new InvalidLineException(number + 1, String.valueOf(broken.getMessage()));
        }
    }
}
