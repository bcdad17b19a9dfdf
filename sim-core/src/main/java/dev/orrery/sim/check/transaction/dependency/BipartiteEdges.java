package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.collection.IntArrays;

/**
 * Adds an edge from each transaction of one set to each of another one, without self-loops, through auxiliary nodes: the number of
 * edges is close to the sum of both sizes instead of their product. So two transactions that read one version and both replaced
 * it form a cycle, and a single one does not.
 */
public final class BipartiteEdges {
    private final DependencyGraph.Builder graph;
    private final int[] placeOf;

    /**
     * @param graph the graph that gets the edges
     * @param transactions the number of transactions in the graph
     */
    public BipartiteEdges(DependencyGraph.Builder graph, int transactions) {
        this.graph = graph;
        this.placeOf = IntArrays.filled(transactions, -1);
    }

    /**
     * Puts each of some nodes before each of some others.
     *
     * @param before transactions, from index {@code beforeFrom} (inclusive) to {@code beforeTo} (exclusive)
     * @param after transactions, from index {@code afterFrom} (inclusive) to {@code afterTo} (exclusive), none of them twice
     * @param evidence the number for edges to each of {@code after}
     */
    public void edges(
            int[] before,
            int beforeFrom,
            int beforeTo,
            int[] after,
            int[] evidence,
            int afterFrom,
            int afterTo,
            Dependency dependency) {
        if (afterFrom == afterTo || beforeFrom == beforeTo) {
            return;
        }
        SegmentTree tree = new SegmentTree(graph, after, evidence, afterFrom, afterTo);
        for (int i = afterFrom; i < afterTo; i++) {
            placeOf[after[i]] = i - afterFrom;
        }
        for (int i = beforeFrom; i < beforeTo; i++) {
            int place = placeOf[before[i]];
            if (place < 0) {
                tree.before(before[i], 0, tree.size(), dependency);
            } else {
                tree.before(before[i], 0, place, dependency);
                tree.before(before[i], place + 1, tree.size(), dependency);
            }
        }
        for (int i = afterFrom; i < afterTo; i++) {
            placeOf[after[i]] = -1;
        }
    }
}
