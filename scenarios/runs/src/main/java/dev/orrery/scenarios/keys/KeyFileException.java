package dev.orrery.scenarios.keys;

import dev.orrery.scenarios.input.InvalidLineException;

/** A key file that is invalid, ambiguous or too large. The message gives the cause, without the file name and the line. */
public final class KeyFileException extends Exception {
    private static final long serialVersionUID = 1;

    private final long line;
    private final boolean needsField;

    KeyFileException(long line, String cause) {
        this(line, cause, false);
    }

    /** Creates the exception for a line of a log. */
    public KeyFileException(InvalidLineException invalid) {
        this(invalid.line(), String.valueOf(invalid.getMessage()));
    }

    private KeyFileException(long line, String cause, boolean needsField) {
        super(cause);
        this.line = line;
        this.needsField = needsField;
    }

    static KeyFileException needingField(long line, String cause) {
        return new KeyFileException(line, cause, true);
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
