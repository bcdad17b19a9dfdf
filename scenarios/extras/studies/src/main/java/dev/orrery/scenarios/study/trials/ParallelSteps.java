package dev.orrery.scenarios.study.trials;

import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.sim.Progress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Executes the steps of a study on all processors, and returns their results in order.
 *
 * <pre>{@code
 * ParallelSteps steps = new ParallelSteps(lines.size() * trials, progress);
 * List<Double> times = steps.map(trials, trial -> time(new Seed(seed.key("trial " + trial))));
 * }</pre>
 */
public final class ParallelSteps {
    private final long all;
    private final Progress progress;
    private long done;

    /** Creates the steps of a study; {@code all} is their total number, or an estimate of it. */
    public ParallelSteps(long all, Progress progress) {
        this.all = all;
        this.progress = progress;
    }

    /** Executes a study that has one step for each item. */
    public static <T, R> List<R> mapAll(List<T> items, Progress progress, Function<T, R> step) {
        return new ParallelSteps(items.size(), progress).map(items.size(), i -> step.apply(items.get(i)));
    }

    /**
     * Executes the next steps in parallel, and reports the progress.
     *
     * @param count the number of steps
     * @param step executes the step with a number from 0
     * @return the results, ordered by number
     * @throws CancellationException if the study was cancelled
     */
    public <T> List<T> map(int count, IntFunction<T> step) {
        Map<Long, T> results = new ConcurrentSkipListMap<>();
        Progress reports = (now, total) -> progress.report(done + now, Math.max(done + now, all));
        ParallelRuns runs = new ParallelRuns(
                0,
                count,
                (number, untilUnwanted) -> results.put(number, step.apply((int) number)),
                reports.cancelledWhen(progress::isCancelled));
        runs.execute(Math.min(count, Runtime.getRuntime().availableProcessors()), Long.MAX_VALUE, () -> {});
        if (runs.ending() != Ending.COMPLETE) {
            throw new CancellationException("the study was cancelled");
        }
        done += count;
        return List.copyOf(results.values());
    }
}
