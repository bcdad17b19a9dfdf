package dev.orrery.scenarios.samples;

/** An error in a file of measurements. The message gives the line, if there is one, the cause and the fix. */
public final class MeasurementException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an error that concerns the whole file. */
    public MeasurementException(String message) {
        super(message);
    }

    /** Creates an error in a line, counted from 1. */
    public MeasurementException(long line, String message) {
        super("line " + line + ": " + message);
    }
}
