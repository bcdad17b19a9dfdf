package dev.orrery.scenarios.study.lock;

import dev.orrery.algorithms.lock.ricartagrawala.RicartAgrawalaLock;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.study.trials.ParallelSteps;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.List;

/**
 * The effect of message latency on the lock of Ricart and Agrawala, in which a peer needs the permission of all others.
 *
 * @param latencies the message latencies in nanoseconds, in ascending order
 * @param costs the cost for each latency, under heavy load
 */
record LatencyEffect(List<Long> latencies, List<LockCost> costs) {
    private static final int CLIENTS = 5;
    private static final double MS = 1e6;
    private static final double SECOND = 1e9;

    /**
     * The number of sequential messages per entry: the grant from the peer to its client, a request to the resource and
     * its response, another request and its response, the release, and the missing permission to the next peer.
     */
    private static final int MESSAGES_IN_A_ROW = 7;

    private static final ComparedLock RICART_AGRAWALA = ComparedLock.ALL.stream()
            .filter(algorithm -> algorithm.system() instanceof RicartAgrawalaLock)
            .findFirst()
            .orElseThrow();

    static LatencyEffect measure(List<Long> latencies, int entries, Seed seed, ParallelSteps steps) {
        return new LatencyEffect(
                latencies,
                steps.map(
                        latencies.size(),
                        i -> LockCost.measure(seed, RICART_AGRAWALA, CLIENTS, true, latencies.get(i), entries)));
    }

    /** Returns the number of entries per second if only messages and the work in the critical section take time. */
    private static double expected(long latency) {
        return SECOND / (MESSAGES_IN_A_ROW * latency + LockCost.WORK_NANOS);
    }

    Table table() {
        return new TableBuilder<>(costs)
                .column("one way", cost -> Durations.format(latencies.get(costs.indexOf(cost))))
                .column("wait p50 (ms)", cost -> Format.oneDecimal(cost.wait(0.5) / MS))
                .column("p99", cost -> Format.oneDecimal(cost.wait(0.99) / MS))
                .column("acquisitions/s", cost -> Format.oneDecimal(cost.throughput()))
                .column("expected", cost -> Format.oneDecimal(expected(latencies.get(costs.indexOf(cost)))))
                .build("distance", "Ricart-Agrawala lock with " + CLIENTS + " peers, by one-way latency");
    }

    LinePlot plot() {
        return new LinePlot(
                "throughput-by-distance",
                "Throughput of the Ricart-Agrawala lock by latency",
                Axis.logarithmic("message latency (ms)"),
                Axis.logarithmic("acquisitions per second"),
                List.of(
                        Line.of(
                                "measured",
                                Stroke.MEASURED,
                                costs,
                                cost -> latencies.get(costs.indexOf(cost)) / MS,
                                cost -> cost.throughput()),
                        Line.of(
                                "seven sequential messages and the work",
                                Stroke.EXPECTED,
                                latencies,
                                latency -> latency / MS,
                                latency -> expected(latency))));
    }
}
