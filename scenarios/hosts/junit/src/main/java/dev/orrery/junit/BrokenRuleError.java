package dev.orrery.junit;

/** The failure of a test whose system breaks a rule of simulated code, so that its runs mean nothing and cannot be repeated. */
final class BrokenRuleError extends AssertionError {
    private static final long serialVersionUID = 1;

    /**
     * Creates an error.
     *
     * @param message the class, what it does, and what to do instead
     */
    BrokenRuleError(String message) {
        super(message);
    }

    /** Creates an error with the stack of the thread that breaks the rule. */
    BrokenRuleError(String message, StackTraceElement[] stack) {
        super(message);
        setStackTrace(stack);
    }
}
