package dev.orrery.scenarios.bench;

import dev.orrery.scenarios.explore.ClientBounds;
import dev.orrery.scenarios.explore.ScenarioModel;
import dev.orrery.sim.Progress;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.Search;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Map;

/**
 * Exhaustive searches of a small Paxos: two proposers and three acceptors choose a value, without crashes and with one. The
 * figures count states.
 */
final class ExploreBenchmarks {
    private static final String SYNOD = """
        name: synod
        system: {name: paxos-synod, nodes: 5, options: {proposers: 2}}
        duration: 1s
        workload: {name: consensus, clients: 2, rate: 5/s}
        """;

    private ExploreBenchmarks() {}

    static List<BenchmarkCase> all() {
        return List.of(
                new BenchmarkCase("explore paxos", FigureUnit.STATES_PER_SECOND, () -> search(0), MinimalSearch::new),
                new BenchmarkCase(
                        "explore paxos with a crash",
                        FigureUnit.STATES_PER_SECOND,
                        () -> search(1),
                        MinimalSearch::new));
    }

    private static Work search(int crashes) {
        Model model = ScenarioModel.of(SweepBenchmarks.subject(SYNOD).scenario(), new Seed(1), ClientBounds.DEFAULT);
        Bounds bounds = new Bounds(Integer.MAX_VALUE, crashes, 0, 0, 1, Map.of(), 10_000_000);
        return states -> {
            long done = 0;
            while (done < states) {
                long left = states - done;
                Bounds remaining = bounds.maxStates((int) Math.min(left, bounds.maxStates()));
                done += new Search(model, remaining, Search.Order.BREADTH_FIRST)
                        .run(Progress.NONE)
                        .states();
            }
            return done;
        };
    }
}
