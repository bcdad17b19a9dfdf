package dev.orrery.scenarios.input;

import java.io.IOException;

/** A line that makes a file unreadable. The message gives the cause and the fix, without the file name and the line. */
public final class InvalidLineException extends IOException {
    private static final long serialVersionUID = 1;

    private final long line;

    public InvalidLineException(long line, String cause) {
        super(cause);
        this.line = line;
    }

    /** Returns the line of the error, from 1. */
    public long line() {
        return line;
    }
}
