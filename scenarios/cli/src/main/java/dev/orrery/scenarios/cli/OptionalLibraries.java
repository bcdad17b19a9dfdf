package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.version.Version;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The libraries that the artifact {@code scenarios} does not bring with it, since only some commands need them. */
final class OptionalLibraries {
    /** The beginning of the sentence for each library, by the package of its classes. */
    private static final Map<String, String> NEEDS = Map.of(
            "org.jfree.",
            "chart files need the library org.jfree:jfreechart",
            "dev.orrery.maelstrom.",
            "this command needs the library dev.orrery:maelstrom",
            "dev.orrery.scenarios.bench.",
            "benchmarks need the library dev.orrery:bench");

    private OptionalLibraries() {}

    /** Returns the explanation of an error; null if its cause is not a missing optional library. */
    static @Nullable String explain(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof ClassNotFoundException || cause instanceof NoClassDefFoundError) {
                String missing = String.valueOf(cause.getMessage()).replace('/', '.');
                for (Map.Entry<String, String> need : NEEDS.entrySet()) {
                    if (missing.startsWith(need.getKey())) {
                        return missing(need.getValue());
                    }
                }
            }
        }
        return null;
    }

    private static String missing(String need) {
        return need + ", which is not on the class path; add it, or use the jar that includes all libraries,"
                + " dev.orrery:scenarios:" + Version.current().number() + ":all";
    }
}
