package dev.orrery.sim.node;

/**
 * A record of a hosted program that exited voluntarily.
 *
 * @param at virtual time in nanoseconds
 * @param status the exit status, which is 128 plus the signal if a signal ended the program
 * @param isByDesign whether the program has declared that it exits and restarts
 * @param lastLines the program's last output as the end of a sentence; may be empty
 */
public record ProcessExit(NodeId node, long at, int status, boolean isByDesign, String lastLines) {
    /** Returns a clause such as {@code with status 1}, followed by the last output. */
    public String reason() {
        return "with status " + status + (isByDesign ? ", by design" : "") + lastLines;
    }
}
