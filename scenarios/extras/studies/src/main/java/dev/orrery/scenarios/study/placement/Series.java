package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Stroke;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** One algorithm's measurements after each of a sequence of membership changes. */
record Series(Algorithm algorithm, List<Double> values) {
    /** Measures the keys that move from each view to the next, divided by the minimum. */
    static Series ofMoves(Algorithm algorithm, List<Members> views, long... keys) {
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
        return new Series(algorithm, ratios);
    }

    /** Returns the values times a factor, over the number of the change. */
    Line line(double factor) {
        List<Integer> changes = IntStream.range(0, values.size()).boxed().toList();
        return Line.of(algorithm.toString(), Stroke.MEASURED, changes, i -> i + 1, i -> factor * values.get(i));
    }

    double mean() {
        return values.stream().mapToDouble(value -> value).average().orElseThrow();
    }
}
