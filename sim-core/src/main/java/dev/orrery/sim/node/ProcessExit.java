package dev.orrery.sim.node;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A record of a process that exited voluntarily.
 *
 * @param at virtual time in nanoseconds
 * @param reason the reason that it gave, as a clause such as {@code with status 1}
 */
public record ProcessExit(NodeId node, long at, String reason) {
    private static final String STATUS = "with status ";
    private static final String BY_DESIGN = ", by design";
    private static final Pattern OF_A_PROGRAM = Pattern.compile("^" + STATUS + "(-?\\d{1,10})(" + BY_DESIGN + ")?");

    /**
     * Returns the reason for a hosted program's exit.
     *
     * @param lastLines the end of the reason
     */
    public static String reason(int status, boolean isByDesign, String lastLines) {
        return STATUS + status + (isByDesign ? BY_DESIGN : "") + lastLines;
    }

    /** Returns a hosted program's exit status, which is 128 plus the signal if a signal ended it; 0 for other processes. */
    public int status() {
        return statusIn(reason);
    }

    /** Returns the {@link #status} in a reason. */
    public static int statusIn(String reason) {
        Matcher program = OF_A_PROGRAM.matcher(reason);
        return program.lookingAt() ? (int) Long.parseLong(program.group(1)) : 0;
    }

    /** Returns whether the program has declared that it exits and restarts. */
    public boolean isByDesign() {
        Matcher program = OF_A_PROGRAM.matcher(reason);
        return program.lookingAt() && program.group(2) != null;
    }

    /** Returns the rest of the reason after the status. */
    public String lastLines() {
        return OF_A_PROGRAM.matcher(reason).replaceFirst("");
    }
}
