package dev.orrery.scenarios.language;

import java.util.regex.Pattern;

/**
 * The defaults of the releases before 0.5.0, which their stored runs and cases keep: five clients at any rate, and random partitions among
 * servers only. A comment marks such a scenario, so that its text has the same meaning wherever it is copied.
 */
public final class EarlierDefaults {
    private static final String COMMENT = "# stored with the defaults of orrery 0.4.0\n";
    private static final Pattern VERSION = Pattern.compile("0\\.[1-4]\\.");

    /** Matches the comment, or the header of a saved case. */
    private static final Pattern MARK =
            Pattern.compile("(?m)^# (stored with the defaults of|digest: .*,) orrery " + VERSION);

    private EarlierDefaults() {}

    /** Returns whether a scenario's text has the earlier defaults. */
    public static boolean applyTo(String text) {
        return text.contains(" orrery 0.") && MARK.matcher(text).find();
    }

    /** Returns a text that a version of Orrery has stored, with the comment if that version needs it. */
    public static String mark(String text, String version) {
        return VERSION.matcher(version).lookingAt() ? text + "\n" + COMMENT : text;
    }

    /** Returns the comment for a scenario that is derived from a text; empty if that text has the current defaults. */
    public static String comments(String text) {
        return applyTo(text) ? COMMENT : "";
    }
}
