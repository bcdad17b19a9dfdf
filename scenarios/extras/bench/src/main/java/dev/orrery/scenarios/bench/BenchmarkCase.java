package dev.orrery.scenarios.bench;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A benchmark: a piece of work, and a baseline that does the same without the measured feature.
 *
 * @param name the name in the output
 * @param unit the unit of its figures
 * @param subject the work to measure; created when its turn comes
 * @param baseline the work to compare with
 * @param goal the limit that its figures should not exceed; null if there is none
 */
record BenchmarkCase(
        String name,
        FigureUnit unit,
        Supplier<Work> subject,
        Supplier<Work> baseline,
        @Nullable Goal goal) {

    /** Creates a benchmark without a goal. */
    BenchmarkCase(String name, FigureUnit unit, Supplier<Work> subject, Supplier<Work> baseline) {
        this(name, unit, subject, baseline, null);
    }

    /** Creates a benchmark in events per second, without a goal. */
    BenchmarkCase(String name, Supplier<Work> subject, Supplier<Work> baseline) {
        this(name, FigureUnit.EVENTS_PER_SECOND, subject, baseline);
    }
}
