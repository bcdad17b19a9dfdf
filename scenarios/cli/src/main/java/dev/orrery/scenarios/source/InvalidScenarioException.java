package dev.orrery.scenarios.source;

/** A scenario with errors. The message is the complete report, with an excerpt for each error. */
public final class InvalidScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public InvalidScenarioException(String report) {
        super(report);
    }
}
