package dev.orrery.scenarios.bench;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.PctEstimates;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongUnaryOperator;

/**
 * Sweeps of five Raft servers over ten virtual seconds with random faults, 50 operations per second and all checks: the
 * additional cost of the checks, and the slowdown by a second thread that sweeps at the same time. A run has about 11,600
 * events; on two cores, a sweep is 2 / (the last ratio) times as fast as on one.
 */
final class SweepBenchmarks {
    static final String SCENARIO = """
        name: sweep
        system: {name: raft-kv, nodes: 5}
        duration: 10s
        network: {latency: {distribution: exponential, mean: 1ms}}
        workload: {name: register, clients: 5, rate: 50/s, keys: {count: 16, distribution: zipfian}}
        nemesis: {profile: all, swarm: true, intensity: 40%}
        """;

    private SweepBenchmarks() {}

    static List<BenchmarkCase> all() {
        return List.of(
                new BenchmarkCase(
                        "sweep", () -> checked(SCENARIO), () -> checked(SCENARIO + "checks: [term-monotonic]\n")),
                new BenchmarkCase(
                        "sweep beside another sweep", SweepBenchmarks::besideAnother, () -> checked(SCENARIO)));
    }

    /** Returns work that consists of runs, and counts their events. */
    static Work checked(String scenario) {
        Subject subject = subject(scenario);
        return bySeed(seed -> run(subject, seed));
    }

    /** Returns work that runs one seed after the other, given a function that returns how much work a seed was. */
    static Work bySeed(LongUnaryOperator run) {
        long[] seed = {0};
        return events -> {
            long done = 0;
            while (done < events) {
                done += run.applyAsLong(seed[0]++);
            }
            return done;
        };
    }

    /** Returns work like {@link #checked}, measured in runs. */
    static Work runs(String scenario) {
        Subject subject = subject(scenario);
        return bySeed(seed -> {
            run(subject, seed);
            return 1;
        });
    }

    /** Runs a seed as a sweep does, and returns the number of its events. */
    private static long run(Subject subject, long seed) {
        return PctEstimates.events(subject, new Seed(seed), Progress.NONE);
    }

    private static Work besideAnother() {
        Work measured = checked(SCENARIO);
        Work other = checked(SCENARIO);
        return events -> {
            AtomicBoolean over = new AtomicBoolean();
            Thread second = new Thread(() -> {
                while (!over.get()) {
                    other.run(1);
                }
            });
            second.start();
            long done = measured.run(events);
            over.set(true);
            join(second);
            return done;
        };
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads a valid scenario. */
    static Subject subject(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("bench", text);
        return Subject.of(
                Objects.requireNonNull(
                        reading.scenario(), () -> reading.problems().toString()),
                text);
    }
}
