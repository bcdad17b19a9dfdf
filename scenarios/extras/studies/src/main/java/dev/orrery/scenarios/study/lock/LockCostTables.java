package dev.orrery.scenarios.study.lock;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.study.trials.ParallelSteps;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The costs of all locks for several numbers of clients, as tables and charts.
 *
 * @param clients the numbers of clients, in ascending order
 * @param light the costs under light load, ordered by number of clients and then by lock
 * @param heavy the costs under heavy load, in the same order
 */
record LockCostTables(List<Integer> clients, List<LockCost> light, List<LockCost> heavy) {
    private static final double MS = 1e6;

    /** Returns the number of runs for each number of clients. */
    static int runsPerSize() {
        return 2 * ComparedLock.ALL.size();
    }

    /**
     * Measures all locks, with one run for each cost.
     *
     * @param latency the latency of all messages, in nanoseconds
     * @param entries the number of entries of each client
     */
    static LockCostTables measure(List<Integer> clients, long latency, int entries, Seed seed, ParallelSteps steps) {
        List<LockCost> light = new ArrayList<>();
        List<LockCost> heavy = new ArrayList<>();
        for (int number : clients) {
            List<ComparedLock> all = ComparedLock.ALL;
            light.addAll(
                    steps.map(all.size(), i -> LockCost.measure(seed, all.get(i), number, false, latency, entries)));
            heavy.addAll(
                    steps.map(all.size(), i -> LockCost.measure(seed, all.get(i), number, true, latency, entries)));
        }
        return new LockCostTables(clients, light, heavy);
    }

    /** Returns one table for each number of clients. */
    List<Table> tables() {
        return clients.stream().map(this::table).toList();
    }

    private Table table(int number) {
        return new TableBuilder<>(withClients(number))
                .column("lock", cost -> cost.algorithm().system().name())
                .column(
                        "messages: light",
                        cost -> Format.oneDecimal(light.get(heavy.indexOf(cost)).messages()))
                .column("heavy", cost -> Format.oneDecimal(cost.messages()))
                .column("published", cost -> cost.algorithm().messages().apply(number))
                .column("delay (T)", cost -> Format.oneDecimal(cost.delay()))
                .column("wait p50 (ms)", cost -> Format.oneDecimal(cost.wait(0.5) / MS))
                .column("p99", cost -> Format.oneDecimal(cost.wait(0.99) / MS))
                .column("acquisitions/s", cost -> Format.oneDecimal(cost.throughput()))
                .column("fairness", cost -> Format.twoDecimals(cost.fairness()))
                .build("clients-" + number, number + " clients");
    }

    private List<LockCost> withClients(int number) {
        return heavy.stream().filter(cost -> cost.clients() == number).toList();
    }

    /** Returns the charts, all for heavy load. */
    List<Plot> plots() {
        return List.of(
                messages(),
                plot(
                        "waits",
                        "99th percentile wait time",
                        Axis.logarithmic("wait, p99 (ms)"),
                        cost -> cost.wait(0.99) / MS),
                plot(
                        "throughput",
                        "Lock acquisitions by all clients",
                        Axis.linear("acquisitions per second"),
                        LockCost::throughput),
                bars(
                        "delay",
                        "Synchronization delay, from a release to the next acquisition",
                        "message latencies",
                        LockCost::delay),
                bars("fairness", "Fairness between clients", "Jain's index (1: equal)", LockCost::fairness));
    }

    /**
     * Returns the chart of messages for the locks with peers, whose papers give their number: exactly, as a line, or as
     * a band. Locks with bands come first, because the first band has the color of the first line.
     */
    private LinePlot messages() {
        List<Line> lines = new ArrayList<>();
        List<LinePlot.Band> bands = new ArrayList<>();
        List<Line> exact = new ArrayList<>();
        for (ComparedLock algorithm : ComparedLock.ALL) {
            if (!algorithm.hasPeers()) {
                continue;
            }
            Line measured = line(algorithm.system().name(), Stroke.MEASURED, algorithm, LockCost::messages);
            if (algorithm.messages().apply(clients.get(0)).isExact()) {
                exact.add(measured);
                exact.add(line(
                        algorithm.formula(),
                        Stroke.EXPECTED,
                        algorithm,
                        cost -> algorithm.messages().apply(cost.clients()).max()));
            } else {
                lines.add(measured);
                bands.add(band(algorithm));
            }
        }
        lines.addAll(exact);
        return new LinePlot(
                "messages",
                "Messages per acquisition under heavy load, compared with the papers",
                Axis.linear("clients, each with a peer"),
                Axis.linear("messages per acquisition"),
                lines,
                bands);
    }

    private LinePlot.Band band(ComparedLock algorithm) {
        return new LinePlot.Band(
                algorithm.formula(),
                clients.stream()
                        .map(number -> {
                            ComparedLock.Band expected = algorithm.messages().apply(number);
                            return new LinePlot.Reach(number, expected.min(), expected.max());
                        })
                        .toList());
    }

    private LinePlot plot(String name, String title, Axis y, ToDoubleFunction<LockCost> value) {
        return new LinePlot(
                name,
                title,
                Axis.linear("clients"),
                y,
                ComparedLock.ALL.stream()
                        .map(algorithm -> line(algorithm.system().name(), Stroke.MEASURED, algorithm, value))
                        .toList());
    }

    private Line line(String name, Stroke stroke, ComparedLock algorithm, ToDoubleFunction<LockCost> value) {
        List<LockCost> costs = heavy.stream()
                .filter(cost -> cost.algorithm().equals(algorithm))
                .toList();
        return Line.of(name, stroke, costs, LockCost::clients, value);
    }

    private BarPlot bars(String name, String title, String unit, ToDoubleFunction<LockCost> value) {
        return new BarPlot(
                name,
                title,
                Axis.linear(unit),
                ComparedLock.ALL.stream()
                        .map(algorithm -> algorithm.system().name())
                        .toList(),
                clients.stream()
                        .map(number -> BarPlot.Group.of(number + " clients", withClients(number), value))
                        .toList());
    }
}
