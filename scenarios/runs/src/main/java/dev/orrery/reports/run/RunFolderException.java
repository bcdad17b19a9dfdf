package dev.orrery.reports.run;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** Thrown if a folder does not hold a finished run that this version can read. The message names the file and the problem. */
@API(status = STABLE, since = "0.1.0")
public final class RunFolderException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception; the message names the file and the problem. */
    public RunFolderException(String message) {
        super(message);
    }

    /** Creates an exception with a cause; the message names the file and the problem. */
    public RunFolderException(String message, Throwable cause) {
        super(message, cause);
    }
}
