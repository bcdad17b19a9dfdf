package dev.orrery.sim.check.transaction.dependency;

/** The transitive closure of a graph without cycles: for each node a row of bits, one for each transaction that follows it. */
final class TransitiveClosure {
    private final long[][] rows;

    /** Returns an empty closure, for graphs whose closure would need too much memory. */
    static TransitiveClosure unknown() {
        return new TransitiveClosure(new long[0][]);
    }

    private TransitiveClosure(long[][] rows) {
        this.rows = rows;
    }

    /** Returns the memory that the closure of a graph takes at most, in bytes. */
    static long bytes(DependencyGraph graph) {
        return (long) graph.nodes() * words(graph) * Long.BYTES;
    }

    /** Returns the number of steps that the computation takes: one for each four words that are read. */
    static long work(DependencyGraph graph) {
        return (long) graph.edges() * (1 + words(graph) / 4);
    }

    /**
     * Computes the closure.
     *
     * @param order the strongly connected components of the graph, each of one node
     */
    static TransitiveClosure of(DependencyGraph graph, StrongComponents order) {
        long[][] rows = new long[graph.nodes()][words(graph)];
        for (int node : order.successorsFirst()) {
            for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
                int target = graph.target(edge);
                long[] row = rows[node];
                long[] after = rows[target];
                for (int word = 0; word < row.length; word++) {
                    row[word] |= after[word];
                }
                if (graph.isTransaction(target)) {
                    row[target >> 6] |= 1L << target;
                }
            }
        }
        return new TransitiveClosure(rows);
    }

    private static int words(DependencyGraph graph) {
        return (graph.transactions() + Long.SIZE - 1) / Long.SIZE;
    }

    /** Returns whether a transaction is known to follow a node. */
    boolean leads(int node, int transaction) {
        return rows.length > 0 && (rows[node][transaction >> 6] >>> transaction & 1) != 0;
    }
}
