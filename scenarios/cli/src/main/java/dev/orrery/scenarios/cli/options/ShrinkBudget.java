package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.time.Durations;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.TypeConversionException;

/**
 * The budget for shrinking: a number of runs, which gives the same result on any machine, or a time.
 *
 * @param runs the maximum number of runs
 * @param nanos the maximum time on this machine
 */
public record ShrinkBudget(int runs, long nanos) {

    /** The default. */
    public static final ShrinkBudget USUAL = new ShrinkBudget(Shrinker.DEFAULT_MAX_RUNS, Long.MAX_VALUE);

    /** Reads a number of runs, such as {@code 500}, or a time, such as {@code 60s}. */
    static ShrinkBudget parse(String text) {
        if (text.matches("[1-9][0-9]{0,8}")) {
            return new ShrinkBudget(Integer.parseInt(text), Long.MAX_VALUE);
        }
        try {
            return new ShrinkBudget(Integer.MAX_VALUE, Durations.parse(text));
        } catch (IllegalArgumentException neither) {
            throw new TypeConversionException(
                    "'" + text + "' is not a number of runs, such as 500, or a time, such as 60s");
        }
    }

    /** Starts to measure the time; returns the condition that it is over. */
    public BooleanSupplier begin() {
        long began = System.nanoTime();
        return () -> System.nanoTime() - began >= nanos;
    }
}
