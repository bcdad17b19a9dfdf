package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.study.ParallelSteps;
import dev.orrery.scenarios.study.Study;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.List;
import java.util.stream.IntStream;

/** The study {@code starvation}: the members with the greatest and with the least load. */
public final class StarvationStudy implements StudyProvider {
    private static final Option<Long> NODES = PlacementOptions.nodes(100);
    private static final Option<Long> KEYS = PlacementOptions.keys(1_000_000);
    private static final Option<List<String>> ALGORITHMS = PlacementOptions.algorithms(
            "ring, ketama, partitions, rendezvous, jump, jumpback, multiprobe, maglev, anchor, choose-k, bounded");

    @Override
    public String name() {
        return "starvation";
    }

    @Override
    public String description() {
        return "Measures the maximum and minimum node load for each algorithm. Some algorithms avoid"
                + " overloading nodes but leave others almost idle.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(NODES, KEYS, ALGORITHMS);
    }

    @Override
    public Study run(Options options, Seed seed, Progress progress) {
        Members members = SampleCluster.of(Math.toIntExact(options.get(NODES)));
        long[] keys = SampleCluster.keys(seed.key("keys"), Math.toIntExact(options.get(KEYS)));
        List<Algorithm> algorithms = PlacementOptions.of(options, ALGORITHMS);
        List<LoadBalance> loads = new ParallelSteps(algorithms.size(), progress)
                .map(algorithms.size(), i -> LoadBalance.of(algorithms.get(i).place(members), keys));
        // The standard deviation of a share if each key has a random member.
        double deviation = Math.sqrt((members.size() - 1.0) / keys.length);
        return new Study(
                List.of(
                        Counted.of(members.size(), "node") + ", " + Counted.of(keys.length, "key"),
                        "the standard deviation with a random node for each key is " + Format.finePercent(deviation)),
                List.of(new Table(
                        "extremes",
                        "Maximum and minimum node load relative to the mean",
                        List.of("algorithm", "max/mean", "min/mean", "std dev"),
                        IntStream.range(0, algorithms.size())
                                .mapToObj(i -> List.of(
                                        algorithms.get(i).toString(),
                                        Format.threeDigits(loads.get(i).max()),
                                        Format.threeDigits(loads.get(i).min()),
                                        Format.finePercent(loads.get(i).deviation())))
                                .toList())),
                List.of(new BarPlot(
                        "shares",
                        "Maximum and minimum node load relative to the mean",
                        Axis.linear("load / mean"),
                        algorithms.stream().map(Algorithm::toString).toList(),
                        List.of(
                                new BarPlot.Group(
                                        "maximum",
                                        loads.stream().map(LoadBalance::max).toList()),
                                new BarPlot.Group(
                                        "minimum",
                                        loads.stream().map(LoadBalance::min).toList())),
                        new BarPlot.Expected("fair", 1, 1 - 2 * deviation, 1 + 2 * deviation))));
    }
}
