package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.study.ParallelSteps;
import dev.orrery.scenarios.study.Study;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The study {@code disruption}: the keys that move when a member joins or leaves, compared with the minimum. */
public final class DisruptionStudy implements StudyProvider {
    private static final Option<Long> NODES = PlacementOptions.nodes(50);
    private static final Option<Long> KEYS = PlacementOptions.keys(100_000);
    private static final Option<Long> CHANGES = Option.count(
            "changes",
            30,
            1,
            10_000,
            "Number of membership changes. Alternately, a random node leaves and a new node joins.");
    private static final Option<List<String>> ALGORITHMS = PlacementOptions.algorithms(
            "ring, ketama, partitions, rendezvous, jump, multiprobe, maglev, anchor, bounded");

    @Override
    public String name() {
        return "disruption";
    }

    @Override
    public String description() {
        return "Measures how many keys move when a node joins or leaves, compared with the minimum, for each"
                + " algorithm and change.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(NODES, KEYS, CHANGES, ALGORITHMS);
    }

    @Override
    public Study run(Options options, Seed seed, Progress progress) {
        List<Algorithm> algorithms = PlacementOptions.of(options, ALGORITHMS);
        long[] keys = SampleCluster.keys(seed.key("keys"), Math.toIntExact(options.get(KEYS)));
        List<Members> views = views(Math.toIntExact(options.get(NODES)), Math.toIntExact(options.get(CHANGES)), seed);
        List<List<Double>> ratios = new ParallelSteps(algorithms.size(), progress)
                .map(algorithms.size(), i -> ratios(algorithms.get(i), views, keys));
        return new Study(
                List.of(
                        options.get(NODES)
                                + " nodes initially; alternately, a node leaves and a new node joins at a random"
                                + " position in name order",
                        "1 is the minimum: the keys of the node that left, or the keys that the new node"
                                + " received"),
                List.of(table(algorithms, ratios)),
                List.of(new LinePlot(
                        "disruption",
                        "Keys moved, compared with the minimum",
                        Axis.linear("change"),
                        Axis.logarithmic("moved / minimum"),
                        IntStream.range(0, algorithms.size())
                                .mapToObj(i -> line(algorithms.get(i), ratios.get(i)))
                                .toList(),
                        List.of())));
    }

    private static List<Members> views(int nodes, int changes, Seed seed) {
        RandomStream random = new RandomStream(seed.key("changes"));
        List<Members> views = new ArrayList<>(List.of(SampleCluster.of(nodes)));
        for (int change = 0; change < changes; change++) {
            Members last = views.get(change);
            views.add(
                    change % 2 == 0
                            ? last.leave(random.pick(last.list()).name())
                            : last.join(new Member(SampleCluster.name("n", random.below(nodes)) + "-" + change)));
        }
        return views;
    }

    private static List<Double> ratios(Algorithm algorithm, List<Members> views, long... keys) {
        List<Double> ratios = new ArrayList<>();
        Placement placement = algorithm.place(views.get(0));
        String[] owners = SampleCluster.owners(placement, keys);
        for (Members next : views.subList(1, views.size())) {
            Placement changed = placement.with(next);
            String[] nextOwners = SampleCluster.owners(changed, keys);
            ratios.add(AlgorithmMeasurement.moveRatio(placement, owners, changed, nextOwners));
            placement = changed;
            owners = nextOwners;
        }
        return ratios;
    }

    private static Table table(List<Algorithm> algorithms, List<List<Double>> ratios) {
        List<List<String>> rows = new ArrayList<>();
        for (int i = 0; i < algorithms.size(); i++) {
            List<Double> sorted = ratios.get(i).stream().sorted().toList();
            double mean = sorted.stream().mapToDouble(ratio -> ratio).average().orElseThrow();
            rows.add(List.of(
                    algorithms.get(i).toString(),
                    Format.threeDigits(sorted.get(0)),
                    Format.threeDigits(mean),
                    Format.threeDigits(sorted.get(sorted.size() - 1))));
        }
        return new Table(
                "excess", "Keys moved, compared with the minimum", List.of("algorithm", "min", "mean", "max"), rows);
    }

    private static Line line(Algorithm algorithm, List<Double> ratios) {
        return new Line(
                algorithm.toString(),
                Stroke.MEASURED,
                IntStream.range(0, ratios.size())
                        .mapToObj(change -> new Point(change + 1, ratios.get(change)))
                        .toList());
    }
}
