package dev.orrery.scenarios.run.play;

import dev.orrery.sim.system.SetupException;
import org.jspecify.annotations.Nullable;

/** A library that the user's code needs, but that is not on the class path. It says nothing about a seed, so the run gets no verdict. */
public final class MissingLibrary {
    private MissingLibrary() {}

    /**
     * Examines what the user's code threw.
     *
     * @throws SetupException if a library is missing
     */
    public static void reject(@Nullable Throwable thrown) {
        if (thrown instanceof NoClassDefFoundError
                && thrown.getCause() instanceof ClassNotFoundException missing
                && !isOrrerys(missing.getMessage())) {
            throw new SetupException(
                    "cannot find the class " + missing.getMessage() + "; add its library to the CLASSPATH",
                    /* isUnsupported= */ false);
        }
    }

    private static boolean isOrrerys(@Nullable String className) {
        return className != null && (className.startsWith("dev.orrery.") || className.startsWith("orrery.shaded."));
    }
}
