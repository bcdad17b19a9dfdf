package dev.orrery.scenarios.bench;

import java.util.List;
import java.util.Locale;

/**
 * Databases and a file system over ten virtual seconds with random faults, 50 operations per second and all checks: the cost of an event, and that of a
 * whole run beside one of Raft.
 */
final class ApplicationBenchmarks {
    /** The processor time in milliseconds with which two cores run 100 seeds per second. */
    private static final Goal HUNDRED_SEEDS = new Goal("value", 20);

    private static final int SERVERS = 6;
    private static final String LOCK_DB = scenario("lock-db", "list-append");
    private static final String RAFT_TXN = scenario("raft-txn", "list-append");
    private static final String RING_FS = scenario("ring-fs", "files");

    private ApplicationBenchmarks() {}

    static List<BenchmarkCase> all() {
        return List.of(
                events("lock-db", LOCK_DB),
                events("raft-txn", RAFT_TXN),
                events("ring-fs", RING_FS),
                new BenchmarkCase(
                        "ring-fs of 10000 servers, vs. 1000",
                        () -> SweepBenchmarks.checked(largeFileSystem(10_000)),
                        () -> SweepBenchmarks.checked(largeFileSystem(1_000))),
                run("lock-db, 10 s with faults", LOCK_DB),
                run("raft-txn, 10 s with faults", RAFT_TXN));
    }

    private static String scenario(String system, String workload) {
        return String.format(Locale.ROOT, """
            name: %s
            system: {name: %s, nodes: %d}
            duration: 10s
            network: {latency: {distribution: exponential, mean: 1ms}}
            workload: {name: %s, clients: 5, rate: 50/s, keys: {count: 16, distribution: zipfian}}
            nemesis: {profile: all, swarm: true, intensity: 40%%}
            """, system, system, SERVERS, workload);
    }

    /** Returns a file system of many servers, most of which only send heartbeats and compare their copies. */
    private static String largeFileSystem(int servers) {
        return String.format(Locale.ROOT, """
            name: large
            system: {name: ring-fs, nodes: %d}
            duration: 2s
            workload: {name: files, clients: 10, rate: 100/s}
            """, servers);
    }

    private static BenchmarkCase events(String name, String scenario) {
        return new BenchmarkCase(name, () -> SweepBenchmarks.checked(scenario), () -> MessageRing.minimal(SERVERS));
    }

    private static BenchmarkCase run(String name, String scenario) {
        return new BenchmarkCase(
                name,
                FigureUnit.MILLISECONDS,
                () -> SweepBenchmarks.runs(scenario),
                () -> SweepBenchmarks.runs(SweepBenchmarks.SCENARIO),
                HUNDRED_SEEDS);
    }
}
