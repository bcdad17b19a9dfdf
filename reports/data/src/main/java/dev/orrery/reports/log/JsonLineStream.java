package dev.orrery.reports.log;

import dev.orrery.reports.input.TextStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/**
 * An array of JSON objects, or a sequence of indented objects or EDN maps, as one object per line. An object's line breaks move to
 * its end, so that the next object keeps its line number.
 */
final class JsonLineStream extends InputStream {
    private static final Pattern DOCUMENT =
            Pattern.compile("\\s*+(?:\\[\\s*+\\{\\s*+|\\{ *+[\r\n]\\s*+)\"|[\\s\\[]*+\\{:");

    private final InputStream in;
    private int depth;
    private int lineBreaks;
    private boolean inString;
    private boolean escaped;
    private boolean lineHasObject;

    JsonLineStream(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /** Returns whether a file needs this conversion. */
    static boolean isNeeded(TextStream input) {
        return DOCUMENT.matcher(input.head()).lookingAt();
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        // The inherited method would hide an error after the first byte.
        for (int count = 0; count < length; count++) {
            int c = read();
            if (c < 0) {
                return count == 0 ? -1 : count;
            }
            buffer[offset + count] = (byte) c;
        }
        return length;
    }

    @Override
    public int read() throws IOException {
        if (depth == 0 && lineBreaks > 0) {
            lineBreaks--;
            lineHasObject = false;
            return '\n';
        }
        in.mark(1);
        int c = in.read();
        if (inString) {
            inString = escaped || c != '"';
            escaped = !escaped && c == '\\';
            return c;
        }
        if (c == '{' && depth == 0 && lineHasObject) {
            in.reset();
            lineHasObject = false;
            return '\n';
        }
        inString = c == '"';
        lineHasObject |= c == '{';
        depth += c == '{' ? 1 : c == '}' ? -1 : 0;
        lineBreaks += c == '\n' ? 1 : 0;
        return c == '\n' || c == '\r' || (depth == 0 && "[,]".indexOf(c) >= 0) ? ' ' : c;
    }
}
