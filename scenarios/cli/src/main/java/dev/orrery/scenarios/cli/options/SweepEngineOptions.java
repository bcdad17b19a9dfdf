package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.sweep.Part;
import dev.orrery.scenarios.sweep.SweepEngine;
import dev.orrery.scenarios.sweep.SweepPlan;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the engine of a sweep. */
public final class SweepEngineOptions {
    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description = {
                "The engine: local (threads on this machine) or spark (an Apache Spark job, which requires a build"
                        + " with -Pspark). Default: ${DEFAULT-VALUE}."
            })
    private String name = SweepEngine.LOCAL;

    @Option(
            names = "--master",
            paramLabel = "URL",
            description =
                    "The Spark master, such as local[4] or spark://host:7077. Default: the master of spark-submit,"
                            + " or else this machine.")
    private @Nullable String master;

    @Option(
            names = "--task-seeds",
            paramLabel = "N",
            description = "The number of seeds per Spark task. Default: ${DEFAULT-VALUE}. Use fewer for long runs.")
    private long seedsPerTask = 10_000;

    /** Returns whether the sweep runs on the threads of this machine. */
    public boolean isLocal() {
        return name.equals(SweepEngine.LOCAL);
    }

    /**
     * Checks the options.
     *
     * @throws UsageException if one is invalid
     */
    public void check() {
        if (seedsPerTask < 1) {
            throw new UsageException("--task-seeds must be at least 1, not " + seedsPerTask);
        }
        if (!isLocal()) {
            find();
        }
    }

    /** Runs a complete sweep on the engine. */
    public Part run(Subject subject, SweepPlan plan) {
        return find().run(subject, plan, master, seedsPerTask);
    }

    private SweepEngine find() {
        for (SweepEngine engine : ServiceLoader.load(SweepEngine.class)) {
            if (engine.name().equals(name)) {
                return engine;
            }
        }
        throw new UsageException("this build does not include the engine '" + name + "'"
                + (name.equals("spark") ? ": build with mvn -Pspark (see orrery help sweep)" : ""));
    }
}
