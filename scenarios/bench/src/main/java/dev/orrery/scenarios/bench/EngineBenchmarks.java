package dev.orrery.scenarios.bench;

import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The event queue, the digest and the network, each compared with a loop without them. */
final class EngineBenchmarks {
    private static final int[] PENDING = {10, 1_000, 100_000};
    private static final int[] NODES = {5, 100, 10_000};
    private static final long MEAN = 1_000_000;

    private EngineBenchmarks() {}

    static List<BenchmarkCase> all() {
        List<BenchmarkCase> benchmarks = new ArrayList<>();
        for (Map.Entry<String, Distribution> law : delayLaws().entrySet()) {
            for (int pending : PENDING) {
                benchmarks.add(new BenchmarkCase(
                        "hold " + law.getKey() + " " + pending,
                        () -> HoldModel.queue(pending, law.getValue()),
                        () -> HoldModel.minimal(pending, law.getValue())));
            }
        }
        Distribution exponential = Distribution.exponential(MEAN);
        benchmarks.add(new BenchmarkCase(
                "digest on hold exponential 1000",
                () -> HoldModel.queueWithDigest(1_000, exponential),
                () -> HoldModel.queue(1_000, exponential)));
        for (int nodes : NODES) {
            benchmarks.add(new BenchmarkCase(
                    "ping " + nodes, () -> MessageRing.simulated(nodes), () -> MessageRing.minimal(nodes)));
        }
        benchmarks.add(new BenchmarkCase(
                "trace in memory on ping 5", () -> MessageRing.traced(5), () -> MessageRing.simulated(5)));
        benchmarks.add(new BenchmarkCase(
                "heartbeats of 10000 nodes, vs. 5",
                FigureUnit.EVENTS_PER_SECOND,
                () -> HeartbeatRing.among(10_000),
                () -> HeartbeatRing.among(5),
                new Goal("ratio", 4)));
        return benchmarks;
    }

    /** Typical delays of networks and protocols. In the last one many delays are equal, like those of timers that are set again. */
    private static Map<String, Distribution> delayLaws() {
        Map<String, Distribution> laws = new LinkedHashMap<>();
        laws.put("exponential", Distribution.exponential(MEAN));
        laws.put("constant", Distribution.constant(MEAN));
        laws.put("bimodal", Distribution.bimodal(MEAN / 2, 100 * MEAN, Probability.percent(1)));
        laws.put("heartbeat", Distribution.bimodal(MEAN, 50 * MEAN, Probability.percent(50)));
        return laws;
    }
}
