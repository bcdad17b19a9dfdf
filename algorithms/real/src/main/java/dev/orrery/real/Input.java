package dev.orrery.real;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The bytes that a connection has received, as Latin-1 text, with the position of a parser. */
final class Input {
    /** Thrown if a parser needs bytes that have not arrived yet. */
    static final class IncompleteException extends Exception {
        private static final long serialVersionUID = 1;

        IncompleteException() {
            super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    /** A reader for one response. It throws an {@link IllegalArgumentException} for a response in another protocol. */
    @FunctionalInterface
    interface Parser<T> {
        T parse(Input input) throws IncompleteException;
    }

    private final StringBuilder text = new StringBuilder();
    private int position;

    void add(byte[] bytes, int count) {
        text.append(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
    }

    /** Removes and returns the first response; null if it is incomplete. */
    <T> @Nullable T next(Parser<T> parser) {
        position = 0;
        try {
            T response = parser.parse(this);
            text.delete(0, position);
            return response;
        } catch (IncompleteException incomplete) {
            return null;
        }
    }

    /** Reads a line, and returns it without its CRLF. */
    String line() throws IncompleteException {
        int end = text.indexOf("\r\n", position);
        if (end < 0) {
            throw new IncompleteException();
        }
        String line = text.substring(position, end);
        position = end + 2;
        return line;
    }

    String take(int count) throws IncompleteException {
        if (count < 0) {
            throw new IllegalArgumentException("negative length");
        }
        if (count > text.length() - position) {
            throw new IncompleteException();
        }
        position += count;
        return text.substring(position - count, position);
    }
}
