package dev.orrery.scenarios.bench;

import java.util.Arrays;

/** Measures benchmarks: subject and baseline run alternately, and their processor times are compared. */
final class BenchmarkRunner {
    /** Compiling a complete simulation of Raft takes more than a second; earlier measurements would mean nothing. */
    private static final int WARM_UP_ROUNDS = 20;

    private final int rounds;
    private final long roundNanos;

    /**
     * Creates a runner.
     *
     * @param rounds the number of measured pairs, at least 1
     * @param roundNanos the approximate processor time of one side in a round
     */
    BenchmarkRunner(int rounds, long roundNanos) {
        this.rounds = rounds;
        this.roundNanos = roundNanos;
    }

    Measurement measure(BenchmarkCase benchmark) {
        Work subject = benchmark.subject().get();
        Work baseline = benchmark.baseline().get();
        long subjectEvents = warmUp(subject, benchmark.unit().firstEvents());
        long baselineEvents = warmUp(baseline, benchmark.unit().firstEvents());
        double[] subjectRates = new double[rounds];
        double[] baselineRates = new double[rounds];
        double[] ratios = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            baselineRates[round] = rate(baseline, baselineEvents);
            subjectRates[round] = rate(subject, subjectEvents);
            ratios[round] = baselineRates[round] / subjectRates[round];
        }
        return new Measurement(
                benchmark.name(),
                benchmark.unit().figure(median(subjectRates)),
                benchmark.unit().unit(),
                benchmark.unit().figure(median(baselineRates)),
                median(ratios),
                benchmark.goal());
    }

    /** Runs until the code is compiled; returns the number of events that fill a round. */
    private long warmUp(Work work, long firstEvents) {
        long count = firstEvents;
        long spent = 0;
        while (spent < WARM_UP_ROUNDS * roundNanos) {
            long startedAt = work.cpuNanos();
            work.run(count);
            long took = work.cpuNanos() - startedAt;
            spent += took;
            if (took < roundNanos / 2) {
                count *= 2;
            }
        }
        return count;
    }

    /** Returns the events per second of processor time of this thread. */
    private double rate(Work work, long count) {
        long startedAt = work.cpuNanos();
        long done = work.run(count);
        long took = work.cpuNanos() - startedAt;
        return done * 1e9 / Math.max(1, took);
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
