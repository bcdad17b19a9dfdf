package dev.orrery.scenarios.language;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key {@code directory} in the text of a scenario with services. A stored run has an absolute path there. A saved case has a relative
 * path, so that it works in every checkout.
 */
public final class ProjectDirectory {
    /** Matches the key in a scenario, and in the original scenario that a saved case keeps in comments. */
    private static final Pattern KEY = Pattern.compile("(?m)^((?:# \\| )?directory:).*");

    private ProjectDirectory() {}

    /**
     * Returns a scenario's text with another directory.
     *
     * @param value the path as a YAML value
     */
    public static String set(String text, String value) {
        Matcher key = KEY.matcher(text);
        return key.find()
                ? key.replaceAll("$1 " + Matcher.quoteReplacement(value))
                : text + (text.endsWith("\n") ? "" : "\n") + "directory: " + value + "\n";
    }
}
