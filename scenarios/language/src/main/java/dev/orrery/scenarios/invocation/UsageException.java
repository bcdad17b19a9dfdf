package dev.orrery.scenarios.invocation;

/** A request that the user has to correct, such as an invalid option or a run that does not exist. The message says how. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an error without a cause. */
    public UsageException(String message) {
        super(message);
    }

    /** Creates an error that explains its cause. */
    public UsageException(String message, Exception cause) {
        super(message, cause);
    }

    /** Creates an error with the message of its cause. */
    public UsageException(Exception cause) {
        super(cause.getMessage(), cause);
    }
}
