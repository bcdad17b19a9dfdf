package dev.orrery.sim.system;

/** The end of a native program that computes without waiting. Only one of its threads runs at a time, so the cause may be a correct spin lock. */
public final class PossibleSpinException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** Creates an exception, which makes a scenario's run inconclusive. */
    public PossibleSpinException(String message) {
        super(message);
    }
}
