package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.check.transaction.dependency.OrderSolver.Answer;
import dev.orrery.sim.check.transaction.dependency.Polygraph.Version;
import dev.orrery.sim.check.transaction.isolation.Isolation;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks for an order of the versions of all keys with which an isolation level holds. */
final class VersionOrderSearch {
    /** The limit of visits, for each edge, after which no further search for a shorter cycle begins. */
    private static final long VISITS_PER_EDGE = 8;

    /** The memory that the solver takes for two versions whose order is open, in bytes. */
    private static final int BYTES_PER_PAIR = 512;

    private static final int FORCED = Dependency.WW_FORCED.bit() | Dependency.RW_FORCED.bit();

    private final IsolationLevel level;
    private final DependencyGraph known;
    private final List<List<Version>> keys;
    private final boolean snapshots;
    private final SearchLimits limits;

    /** Whether any version was read: if not, the order of versions does not matter to serializability. */
    private final boolean isAnyRead;

    private long work;
    private @Nullable Cycle cycle;
    private Answer answer = Answer.UNKNOWN;

    private VersionOrderSearch(
            DependencyGraph known, List<List<Version>> keys, IsolationLevel level, SearchLimits limits) {
        this.known = known;
        this.limits = limits;
        this.isAnyRead = keys.stream()
                .flatMap(List::stream)
                .anyMatch(version -> !version.readers().isEmpty());
        this.keys = keys;
        this.level = level;
        this.snapshots = level.isolation() == Isolation.SNAPSHOT_ISOLATION;
    }

    static VersionOrderSearch of(
            DependencyGraph graph, List<List<Version>> keys, IsolationLevel level, SearchLimits limits) {
        int dependencies = Dependency.DATA | Dependency.of(level.ordering()) | Dependency.byTime(level.ordering());
        VersionOrderSearch search = new VersionOrderSearch(graph.only(dependencies), keys, level, limits);
        search.answer = search.search();
        return search;
    }

    /** Returns whether there is such an order. */
    boolean isPossible() {
        return answer == Answer.POSSIBLE;
    }

    /** Returns whether the budget was spent before the search ended. */
    boolean isUndecided() {
        return answer == Answer.UNKNOWN;
    }

    /** Returns a cycle that one order closes, if each order closes one. */
    Optional<Cycle> cycle() {
        return answer == Answer.IMPOSSIBLE ? Optional.ofNullable(cycle) : Optional.empty();
    }

    /** Adds the orders of versions that follow from others until none does, and leaves the open ones to a solver. */
    private Answer search() {
        List<Cycle.Step> edges = new ArrayList<>();
        List<VersionPairs.Entry[]> entries = VersionPairs.entries(keys);
        VersionPairs last = null;
        while (true) {
            DependencyGraph graph = graph(edges);
            StrongComponents components = StrongComponents.of(graph, ~0);
            if (components.count() < graph.nodes()) {
                cycle = cycle(graph, components, edges);
                return Answer.IMPOSSIBLE;
            }
            if (!snapshots && !isAnyRead) {
                return Answer.POSSIBLE;
            }
            if (edges.isEmpty() && hasSchedule(graph, edges)) {
                return Answer.POSSIBLE;
            }
            // This must follow the search for a cycle, because a round that closes a cycle leaves its pairs incomplete.
            if (last != null) {
                return solved(graph, last, edges);
            }
            boolean fits = TransitiveClosure.bytes(graph) <= limits.bytes() / 2;
            work += fits ? TransitiveClosure.work(graph) : 0;
            if (work > limits.steps(level) || (!fits && pairs() > limits.bytes() / BYTES_PER_PAIR)) {
                return Answer.UNKNOWN;
            }
            TransitiveClosure closure = fits ? TransitiveClosure.of(graph, components) : TransitiveClosure.unknown();
            VersionPairs pairs = new VersionPairs(entries, snapshots, closure, components);
            List<Cycle.Step> forced = pairs.forced();
            work += pairs.work();
            edges.addAll(forced);
            if (forced.isEmpty()) {
                return solved(graph, pairs, edges);
            }
            // A late round costs as much as the first and adds few orders. The solver can find those too.
            long left = limits.steps(level) - work;
            boolean isLast = left > 0 && left < TransitiveClosure.work(graph) + pairs.work();
            last = isLast && pairs.open() <= limits.bytes() / BYTES_PER_PAIR ? pairs : null;
        }
    }

    private long pairs() {
        return keys.stream()
                .mapToLong(versions -> versions.size() * (versions.size() - 1L) / 2)
                .sum();
    }

    /** Lets the solver choose the order of each two versions that is still open. */
    private Answer solved(DependencyGraph graph, VersionPairs pairs, List<Cycle.Step> edges) {
        OrderSolver solver = new OrderSolver(new TopologicalOrder(graph));
        List<List<Cycle.Step>> steps = new ArrayList<>();
        pairs.forEachOpen((one, other) -> {
            steps.add(pairs.inOrder(one, other));
            steps.add(pairs.inOrder(other, one));
        });
        for (List<Cycle.Step> side : steps) {
            solver.literal();
            for (Cycle.Step step : side) {
                addTo(solver, step);
            }
        }
        Answer found = solver.solve(limits.steps(level) - work, limits.bytes() / 2);
        work += solver.work();
        if (found == Answer.IMPOSSIBLE) {
            List<Cycle.Step> tried = new ArrayList<>(edges);
            for (int literal : solver.shortestCycle()) {
                tried.addAll(steps.get(literal));
            }
            DependencyGraph withCycle = graph(tried);
            cycle = cycle(withCycle, StrongComponents.of(withCycle, ~0), tried);
        }
        return found;
    }

    /** Adds a dependency to the latest literal, as edges of a {@link SnapshotGraph} if the level needs one. */
    private void addTo(OrderSolver solver, Cycle.Step step) {
        if (step.dependency().isAnti()) {
            solver.edge(start(step.from()), commit(step.to()));
        } else {
            solver.edge(start(step.from()), start(step.to()));
            if (snapshots) {
                solver.edge(commit(step.from()), start(step.to()));
            }
        }
    }

    /** Returns whether a greedy schedule exists whose order of versions closes no cycle. */
    private boolean hasSchedule(DependencyGraph graph, List<Cycle.Step> edges) {
        return GreedySchedule.steps(graph, keys, snapshots)
                .map(order -> graph(with(edges, order)))
                .filter(complete -> StrongComponents.of(complete, ~0).count() == complete.nodes())
                .isPresent();
    }

    private static List<Cycle.Step> with(List<Cycle.Step> edges, List<Cycle.Step> more) {
        List<Cycle.Step> all = new ArrayList<>(edges);
        all.addAll(more);
        return all;
    }

    private DependencyGraph graph(List<Cycle.Step> edges) {
        DependencyGraph.Builder more = known.toBuilder();
        edges.forEach(edge -> more.edge(edge.from(), edge.to(), edge.dependency(), edge.evidence()));
        DependencyGraph graph = more.build();
        return snapshots ? SnapshotGraph.of(graph, ~0) : graph;
    }

    private int start(int node) {
        return snapshots ? SnapshotGraph.start(node) : node;
    }

    private int commit(int node) {
        return snapshots ? SnapshotGraph.commit(node) : node;
    }

    /** Returns the shortest cycle found through a forced order, preferably one with an anti-dependency. */
    private Cycle cycle(DependencyGraph graph, StrongComponents components, List<Cycle.Step> edges) {
        List<Cycle.Step> forced = shortest(graph, components, FORCED);
        List<Cycle.Step> best = forced.isEmpty() ? shortest(graph, components, ~0) : forced;
        return new Cycle(
                kind(best).anomaly(level.ordering()),
                best.stream().map(step -> withWitness(step, edges)).toList());
    }

    private static Cycle.Step withWitness(Cycle.Step step, List<Cycle.Step> edges) {
        return edges.stream()
                .filter(edge -> step.equals(new Cycle.Step(edge.from(), edge.to(), edge.dependency(), edge.evidence())))
                .findFirst()
                .orElse(step);
    }

    /** Returns the shortest cycle found through one of these dependencies; empty if no cycle has one. */
    private List<Cycle.Step> shortest(DependencyGraph graph, StrongComponents components, int through) {
        PathSearch paths = new PathSearch(graph, ~0);
        List<Cycle.Step> best = List.of();
        for (int node = 0; node < graph.nodes() && paths.work() <= VISITS_PER_EDGE * graph.edges(); node++) {
            for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
                if (graph.isOneOf(edge, through) && components.together(node, graph.target(edge))) {
                    List<Cycle.Step> steps = steps(graph, node, edge, paths.path(graph.target(edge), node));
                    best = isBetter(steps, best) ? steps : best;
                }
            }
        }
        return best;
    }

    private static boolean isBetter(List<Cycle.Step> steps, List<Cycle.Step> best) {
        if (best.isEmpty() || hasAntiDependency(steps) != hasAntiDependency(best)) {
            return best.isEmpty() || hasAntiDependency(steps);
        }
        return steps.size() < best.size();
    }

    private static boolean hasAntiDependency(List<Cycle.Step> steps) {
        return steps.stream().anyMatch(step -> step.dependency().isAnti());
    }

    /** Returns the kind of cycle that refutes this level and no weaker one. */
    private CycleKind kind(List<Cycle.Step> steps) {
        if (!snapshots) {
            return CycleKind.G2_ITEM;
        }
        return CycleKind.of(steps) == CycleKind.G_NONADJACENT ? CycleKind.G_NONADJACENT : CycleKind.G_SINGLE;
    }

    private List<Cycle.Step> steps(DependencyGraph graph, int node, int closing, int[] back) {
        Cycle.Path path = new Cycle.Path(transaction(node));
        add(path, graph, closing);
        for (int edge : back) {
            add(path, graph, edge);
        }
        return path.steps();
    }

    private void add(Cycle.Path path, DependencyGraph graph, int edge) {
        int target = graph.target(edge);
        path.add(graph, edge, transaction(target), graph.isTransaction(target));
    }

    private int transaction(int node) {
        return snapshots ? SnapshotGraph.node(node) : node;
    }
}
