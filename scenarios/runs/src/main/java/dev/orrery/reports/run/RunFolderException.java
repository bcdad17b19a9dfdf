package dev.orrery.reports.run;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * An exception thrown if a directory does not contain a finished run that this version can read. The message identifies the file and the
 * problem.
 */
@API(status = STABLE, since = "0.1.0")
public final class RunFolderException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a message that identifies the file and the problem. */
    public RunFolderException(String message) {
        super(message);
    }

    /** Creates an exception with a cause, and a message that identifies the file and the problem. */
    public RunFolderException(String message, Throwable cause) {
        super(message, cause);
    }
}
