package dev.orrery.reports.input;

import java.io.IOException;

/** A stream that cannot be decompressed or decoded to its end. The message gives the cause and the fix. */
public final class CorruptInputException extends IOException {
    private static final long serialVersionUID = 1;

    CorruptInputException(String message, IOException cause) {
        super(message, cause);
    }
}
