package dev.orrery.scenarios.regression;

/** Thrown when a file is not a saved case. The message gives the reason to the user. */
public final class InvalidCaseException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidCaseException(String message) {
        super(message);
    }
}
