package dev.orrery.sim.check.transaction.dependency;

/**
 * Adds the real-time order to a graph: each transaction comes before those that were invoked after it completed. The number of
 * edges grows linearly with the number of transactions, not with its square, thanks to a chain of auxiliary nodes that stand for
 * moments. A transaction leads to the moment at which it completed, each moment to the next one, and the latest moment to each
 * transaction that is invoked. Completions without an invocation between them share a moment.
 */
public final class RealTimeOrder {
    private static final int NONE = -1;

    private final DependencyGraph.Builder graph;
    private int moment = NONE;
    private boolean seen;
    private int completions;

    /**
     * @param graph the graph that gets the edges
     */
    public RealTimeOrder(DependencyGraph.Builder graph) {
        this.graph = graph;
    }

    /** Adds the next event: a transaction is invoked. */
    public void invoked(int transaction) {
        if (moment != NONE) {
            graph.edge(moment, transaction, Dependency.AUXILIARY, 0);
            seen = true;
        }
    }

    /** Adds the next event: a transaction completes, and is known to have taken effect. Its edge's evidence is its rank by completion. */
    public void completed(int transaction) {
        if (moment == NONE || seen) {
            int next = graph.node();
            if (moment != NONE) {
                graph.edge(moment, next, Dependency.AUXILIARY, 0);
            }
            moment = next;
            seen = false;
        }
        graph.edge(transaction, moment, Dependency.REAL_TIME, completions++);
    }
}
