package dev.orrery.junit;

import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Runs a test with many seeds on all cores, until one fails. Seeds after a failed one are skipped, but those before it still run,
 * so the reported seed is the same on every machine.
 */
final class SeedSearch {

    /** A test of one seed. */
    @FunctionalInterface
    interface SeedTest {
        /**
         * Runs the test.
         *
         * @param index the position of the seed in the list
         * @param thread the present thread, which simulations report their progress to
         * @throws Throwable if the test fails
         */
        void run(int index, Seed seed, SimulationThread thread) throws Throwable;
    }

    /**
     * A failed seed.
     *
     * @param index the position of the seed in the list
     */
    record Failure(int index, Seed seed, Throwable thrown) {}

    private final List<Seed> seeds;
    private final SeedTest test;
    private final List<SimulationThread> threads = new ArrayList<>();
    private final ParallelRuns runs;
    private final SortedMap<Integer, Throwable> failures = new ConcurrentSkipListMap<>();

    private SeedSearch(List<Seed> seeds, SeedTest test) {
        this.seeds = seeds;
        this.test = test;
        runs = new ParallelRuns(0, seeds.size(), this::run, (done, total) -> SimulationThread.checkProgress(threads));
    }

    /**
     * Returns the first seed of the list that fails; empty if all pass.
     *
     * @param inParallel whether several seeds may run at the same time
     */
    static Optional<Failure> firstFailure(List<Seed> seeds, boolean inParallel, SeedTest test)
            throws InterruptedException {
        return new SeedSearch(seeds, test).run(inParallel ? Runtime.getRuntime().availableProcessors() : 1);
    }

    private Optional<Failure> run(int maxThreads) throws InterruptedException {
        for (int i = 1; i <= Math.min(maxThreads, seeds.size()); i++) {
            threads.add(new SimulationThread("simulation " + i, runs::work));
        }
        threads.forEach(SimulationThread::start);
        runs.await(Long.MAX_VALUE, () -> {});
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return failures.entrySet().stream()
                .findFirst()
                .map(first -> new Failure(first.getKey(), seeds.get(first.getKey()), first.getValue()));
    }

    private void run(long number, Progress untilUnwanted) {
        int index = (int) number;
        SimulationThread thread = (SimulationThread) Thread.currentThread();
        thread.begin(untilUnwanted, endless -> fail(index, endless));
        try {
            test.run(index, seeds.get(index), thread);
        } catch (Throwable thrown) {
            fail(index, thrown);
        }
    }

    private void fail(int index, Throwable thrown) {
        // An abandoned handler may still throw because it was interrupted.
        failures.putIfAbsent(index, thrown);
        runs.stopAfter(index - 1L);
    }
}
