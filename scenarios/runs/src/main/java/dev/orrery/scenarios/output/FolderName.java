package dev.orrery.scenarios.output;

import dev.orrery.sim.random.Mix;
import java.util.Locale;

/** Names of folders for any text, such as the values that were set in a scenario. */
public final class FolderName {
    private static final int MAX_LENGTH = 100;

    private FolderName() {}

    /**
     * Returns the text itself if it can be a name in all file systems and in links; otherwise a similar name that no other text
     * has.
     */
    public static String of(String text) {
        String name = text.replaceAll("[^A-Za-z0-9._=,+-]+", "_");
        return name.equals(text) && name.length() <= MAX_LENGTH
                ? name
                : String.format(
                        Locale.ROOT,
                        "%s~%08x",
                        name.substring(0, Math.min(MAX_LENGTH, name.length())),
                        Mix.hash(text) >>> 32);
    }
}
