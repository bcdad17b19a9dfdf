package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.check.transaction.isolation.Ordering;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds one cycle of each kind in each strongly connected component of a graph.
 *
 * <p>Strongly connected components alone decide whether a kind of cycle exists, in time that grows linearly with the number of
 * edges. The cycle that is reported is the shortest found by searches that visit a few times as many edges as there are; the
 * first search always succeeds. Cycles that need the order of sessions are looked for only if there is none of their kind without
 * it, and cycles that need real time only if there is none with sessions. Cycles with adjacent anti-dependencies are looked for
 * only if there is none without.
 */
public final class CycleSearch {
    /** The limit of visits, for each edge of a component and kind of cycle, after which no further path search begins. */
    private static final int VISITS_PER_EDGE = 8;

    private static final int SHORTEST = 2;
    private static final int FLOW = Dependency.WW.bit() | Dependency.WW_UNKNOWN.bit() | Dependency.WR.bit();

    private final Component component;
    private final DependencyGraph graph;
    private final EnumSet<CycleKind> kinds = EnumSet.noneOf(CycleKind.class);
    private final List<Cycle> found = new ArrayList<>();
    private @Nullable List<Cycle.Step> shortest;

    /** A condition on the two ends of an edge. */
    private interface EdgeCondition {
        boolean test(int node, int target);
    }

    private CycleSearch(Component component) {
        this.component = component;
        this.graph = component.graph();
    }

    /** Finds cycles of a graph; returns none if and only if the graph has none. */
    public static List<Cycle> cycles(DependencyGraph graph) {
        List<Cycle> cycles = new ArrayList<>();
        for (Component component : Component.of(graph, StrongComponents.of(graph, ~0))) {
            CycleSearch search = new CycleSearch(component);
            for (Ordering ordering : Ordering.values()) {
                search.search(ordering);
            }
            cycles.addAll(search.found);
        }
        return cycles;
    }

    /** Looks for cycles that need this order or none. */
    private void search(Ordering ordering) {
        int order = Dependency.of(ordering);
        if (!kinds.contains(CycleKind.G0)) {
            findWriteCycle(ordering, Dependency.WW.bit() | order);
        }
        if (!kinds.contains(CycleKind.G1C)) {
            findCycleThrough(Dependency.WR.bit() | Dependency.WW_UNKNOWN.bit(), FLOW | order);
            keep(CycleKind.G1C, ordering);
        }
        if (!kinds.contains(CycleKind.G_SINGLE) && !kinds.contains(CycleKind.G_NONADJACENT)) {
            findNonadjacentCycle(ordering, order);
        }
        if (!kinds.contains(CycleKind.G_SINGLE)
                && !kinds.contains(CycleKind.G_NONADJACENT)
                && !kinds.contains(CycleKind.G2_ITEM)) {
            findCycleThrough(antiDependencies(ordering), Dependency.DATA | order | Dependency.byTime(ordering));
            keep(CycleKind.G2_ITEM, ordering);
        }
    }

    private static int antiDependencies(Ordering ordering) {
        return Dependency.RW.bit() | Dependency.readsByTime(ordering);
    }

    private void findWriteCycle(Ordering ordering, int dependencies) {
        StrongComponents components = components(graph, dependencies);
        PathSearch paths = new PathSearch(graph, dependencies);
        for (int node = 0; node < graph.transactions() && shouldContinue(paths); node++) {
            if (components.isOnCycle(node)) {
                offer(steps(graph, same -> same, node, paths.path(node, node)));
            }
        }
        keep(CycleKind.G0, ordering);
    }

    /** Looks for a cycle with an edge of the set {@code through} and any others of the set {@code dependencies}. */
    private void findCycleThrough(int through, int dependencies) {
        StrongComponents components = components(graph, dependencies);
        PathSearch paths = new PathSearch(graph, dependencies);
        closeAfterEach(through, components::together, paths);
    }

    /**
     * Closes cycles after edges that are one of these dependencies. Edges against the order of invocation come first: each cycle
     * has one, and few other edges are.
     */
    private void closeAfterEach(int dependencies, EdgeCondition mayClose, PathSearch paths) {
        for (boolean backward : new boolean[] {true, false}) {
            for (int node = 0; node < graph.transactions(); node++) {
                for (int edge = graph.first(node); edge < graph.first(node + 1) && shouldContinue(paths); edge++) {
                    int target = graph.target(edge);
                    if (target < node == backward && graph.isOneOf(edge, dependencies) && mayClose.test(node, target)) {
                        closeAfter(node, edge, paths);
                    }
                }
            }
        }
    }

    private void closeAfter(int node, int edge, PathSearch paths) {
        int[] back = paths.path(graph.target(edge), node);
        if (back.length > 0) {
            int[] round = new int[back.length + 1];
            round[0] = edge;
            System.arraycopy(back, 0, round, 1, back.length);
            offer(steps(graph, same -> same, node, round));
        }
    }

    /** Looks for a cycle without adjacent anti-dependencies, which is one of the {@link SnapshotGraph}. */
    private void findNonadjacentCycle(Ordering ordering, int order) {
        int flow = FLOW | order | Dependency.writesByTime(ordering);
        DependencyGraph snapshots = SnapshotGraph.of(graph, flow | antiDependencies(ordering));
        StrongComponents components = components(snapshots, ~0);
        PathSearch paths = new PathSearch(graph, flow);
        closeAfterEach(
                antiDependencies(ordering),
                (node, target) -> components.together(SnapshotGraph.start(node), SnapshotGraph.commit(target)),
                paths);
        if (shortest == null) {
            findCycleWithSeveralAntiDependencies(snapshots, components);
        }
        if (shortest != null) {
            keep(CycleKind.of(shortest), ordering);
        }
    }

    private void findCycleWithSeveralAntiDependencies(DependencyGraph snapshots, StrongComponents components) {
        PathSearch paths = new PathSearch(snapshots, ~0);
        for (int node = 0; node < graph.transactions() && shouldContinue(paths); node++) {
            int commit = SnapshotGraph.commit(node);
            if (components.isOnCycle(commit)) {
                offer(steps(snapshots, SnapshotGraph::node, commit, paths.path(commit, commit)));
            }
        }
    }

    private static StrongComponents components(DependencyGraph graph, int dependencies) {
        return StrongComponents.of(graph, dependencies | Dependency.AUXILIARY.bit());
    }

    private boolean shouldContinue(PathSearch paths) {
        boolean spent = paths.work() > (long) VISITS_PER_EDGE * graph.edges();
        return !spent && (shortest == null || shortest.size() > SHORTEST);
    }

    private void offer(List<Cycle.Step> steps) {
        if (shortest == null || steps.size() < shortest.size()) {
            shortest = steps;
        }
    }

    private void keep(CycleKind kind, Ordering ordering) {
        if (shortest != null) {
            kinds.add(kind);
            found.add(new Cycle(kind.anomaly(ordering), shortest));
            shortest = null;
        }
    }

    private List<Cycle.Step> steps(DependencyGraph searched, IntUnaryOperator original, int start, int[] edges) {
        Cycle.Path path = new Cycle.Path(component.nodeOf(original.applyAsInt(start)));
        for (int edge : edges) {
            int target = original.applyAsInt(searched.target(edge));
            path.add(searched, edge, component.nodeOf(target), graph.isTransaction(target));
        }
        return path.steps();
    }

    /**
     * A strongly connected component as a graph of its own, with its transactions first. Each cycle lies within one component, so
     * the search need not look beyond it.
     */
    private static final class Component {
        private final DependencyGraph graph;
        private final int[] nodeOf;

        private Component(DependencyGraph graph, int[] nodeOf) {
            this.graph = graph;
            this.nodeOf = nodeOf;
        }

        /** Returns the components of more than one node. */
        static List<Component> of(DependencyGraph whole, StrongComponents components) {
            int[] start = new int[components.count() + 1];
            for (int component = 0; component < components.count(); component++) {
                int size = components.size(component);
                start[component + 1] = start[component] + (size > 1 ? size : 0);
            }
            int[] members = new int[start[components.count()]];
            int[] localOf = new int[whole.nodes()];
            int[] filled = start.clone();
            for (int node = 0; node < whole.nodes(); node++) {
                int component = components.of(node);
                if (components.isOnCycle(node)) {
                    localOf[node] = filled[component] - start[component];
                    members[filled[component]++] = node;
                }
            }
            List<Component> all = new ArrayList<>();
            for (int component = 0; component < components.count(); component++) {
                if (components.size(component) > 1) {
                    int[] nodes = new int[components.size(component)];
                    System.arraycopy(members, start[component], nodes, 0, nodes.length);
                    all.add(new Component(inner(whole, components, nodes, localOf), nodes));
                }
            }
            return all;
        }

        /** Returns the graph of the edges between members. */
        private static DependencyGraph inner(
                DependencyGraph whole, StrongComponents components, int[] members, int[] localOf) {
            int transactions = 0;
            while (transactions < members.length && whole.isTransaction(members[transactions])) {
                transactions++;
            }
            DependencyGraph.Builder inner = new DependencyGraph.Builder(transactions);
            for (int i = transactions; i < members.length; i++) {
                inner.node();
            }
            for (int i = 0; i < members.length; i++) {
                for (int edge = whole.first(members[i]); edge < whole.first(members[i] + 1); edge++) {
                    int target = whole.target(edge);
                    if (components.together(members[i], target)) {
                        inner.edge(i, localOf[target], whole.dependency(edge), whole.evidence(edge));
                    }
                }
            }
            return inner.build();
        }

        DependencyGraph graph() {
            return graph;
        }

        /** Returns the node of the whole graph that a node of this component is. */
        int nodeOf(int node) {
            return nodeOf[node];
        }
    }
}
