package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.run.Subject;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** An engine that runs a sweep elsewhere than on the threads of this machine. Engines are found by {@link ServiceLoader}. */
public interface SweepEngine {
    /** The name for the threads of this machine, which need no engine. */
    String LOCAL = "local";

    /** The maximum number of tasks of a sweep. */
    int MAX_TASKS = 100_000;

    /** Returns the name on the command line. */
    String name();

    /**
     * Runs all seeds of a sweep.
     *
     * @param plan a whole sweep
     * @param master where to run, in the engine's own notation; null for the engine's own settings
     * @param seedsATask the minimum number of seeds of one task, at least 1
     * @return the same part that {@link Sweep} returns
     */
    Part run(Subject subject, SweepPlan plan, @Nullable String master, long seedsATask);
}
