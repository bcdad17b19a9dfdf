package dev.orrery.reports.input;

import java.io.IOException;

/** A line that makes a file unreadable. The message gives the cause and the fix, without the file name and the line. */
public final class InvalidLineException extends IOException {
    private static final long serialVersionUID = 1;

    private final long line;
    private final boolean needsField;

    public InvalidLineException(long line, String cause) {
        this(line, cause, false);
    }

    private InvalidLineException(long line, String cause, boolean needsField) {
        super(cause);
        this.line = line;
        this.needsField = needsField;
    }

    /** Creates the exception for a file whose field with the keys must be specified. */
    public static InvalidLineException needingField(long line, String cause) {
        return new InvalidLineException(line, cause, true);
    }

    /** Returns the line of the error, from 1. */
    public long line() {
        return line;
    }

    /** Returns whether the fix is to specify the key's field. The caller knows the option that does so. */
    public boolean needsField() {
        return needsField;
    }
}
