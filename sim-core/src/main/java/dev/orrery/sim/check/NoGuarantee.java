package dev.orrery.sim.check;

/** The evidence of a check that only counts violations, because the system's options allow them. A result stores only this text. */
public final class NoGuarantee {
    private static final String PREFIX = "not guaranteed";

    private NoGuarantee() {}

    /** Returns the evidence, with a reason such as {@code " by sloppy quorums"}. */
    public static String evidence(String reason, String counts) {
        return PREFIX + reason + ": " + counts;
    }

    /** Returns whether a check's message is such evidence. */
    public static boolean isStatedIn(String message) {
        return message.startsWith(PREFIX);
    }

    /** Returns such evidence without its counts, and any other message unchanged. */
    public static String withoutCounts(String message) {
        return isStatedIn(message) ? message.split(": ", 2)[0] : message;
    }
}
