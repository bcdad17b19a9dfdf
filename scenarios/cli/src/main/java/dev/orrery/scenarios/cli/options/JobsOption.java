package dev.orrery.scenarios.cli.options;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option for the number of threads. */
public final class JobsOption {
    private int count = Runtime.getRuntime().availableProcessors();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--jobs", paramLabel = "N", description = "The number of threads. Default: one per core.")
    void setCount(int jobs) {
        if (jobs < 1) {
            throw new ParameterException(spec.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        count = jobs;
    }

    /** Returns the number of threads, which is at least 1. */
    public int count() {
        return count;
    }
}
