package dev.orrery.sim.system;

import dev.orrery.sim.runtime.OutsideTheClockwork;

/** The check for the features that need Linux: services, real servers, other native programs and unmodified Java applications. */
@OutsideTheClockwork("the operating system decides only whether a run can start")
public final class Linux {
    /** The value of the system property {@code os.name} on Linux. */
    public static final String NAME = "Linux";

    private Linux() {}

    /** Returns whether this JVM runs on Linux. */
    public static boolean isHost() {
        return NAME.equals(System.getProperty("os.name"));
    }

    /**
     * Checks that this JVM runs on Linux. Call it before you look for any program.
     *
     * @param feature a plural noun, such as {@code services}
     * @throws SetupException otherwise, so that a command exits with 2 and a JUnit test is skipped
     */
    public static void require(String feature) {
        if (!isHost()) {
            throw new SetupException(
                    feature + " need Linux, but this is " + System.getProperty("os.name")
                            + ". Run Orrery in a Linux container or virtual machine",
                    /* isUnsupported= */ true);
        }
    }
}
