package dev.orrery.scenarios.bench;

import java.util.ArrayList;
import java.util.List;

/** Messages and timers in the engine, compared with a plain loop or a smaller cluster. */
final class EngineBenchmarks {

    private static final int[] NODES = {5, 100, 10_000};

    private EngineBenchmarks() {}

    static List<BenchmarkCase> all() {
        List<BenchmarkCase> benchmarks = new ArrayList<>();
        for (int nodes : NODES) {
            benchmarks.add(new BenchmarkCase(
                    "ping " + nodes, () -> MessageRing.simulated(nodes), () -> MessageRing.minimal(nodes)));
        }
        benchmarks.add(new BenchmarkCase(
                "trace in memory on ping 5", () -> MessageRing.traced(5), () -> MessageRing.simulated(5)));
        benchmarks.add(new BenchmarkCase(
                "heartbeats of 10000 nodes, vs. 5", () -> HeartbeatRing.among(10_000), () -> HeartbeatRing.among(5)));
        return benchmarks;
    }
}
