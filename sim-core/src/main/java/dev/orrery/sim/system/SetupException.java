package dev.orrery.sim.system;

/** The failure to set up a native program or a library on this machine. The message gives the fix. */
public final class SetupException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isUnsupported;

    /** Creates an exception for a program or library that is not installed, or for a machine that supports no native programs. */
    public SetupException(String message, boolean isUnsupported) {
        super(message);
        this.isUnsupported = isUnsupported;
    }

    /** Returns whether this machine cannot run any native program. JUnit tests are then skipped. */
    public boolean isUnsupported() {
        return isUnsupported;
    }
}
