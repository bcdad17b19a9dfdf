package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.collection.IntList;

/**
 * Finds shortest paths, measured in transactions: auxiliary nodes add nothing to the length. Work is measured in edges visited.
 */
final class PathSearch {
    private static final int NONE = -1;
    private static final int[] NO_PATH = {};

    private final DependencyGraph graph;
    private final int dependencies;
    private final int[] seenIn;
    private final int[] edgeTo;
    private final int[] nodeBefore;
    private int[] now;
    private int[] later;
    private int laterCount;
    private int round;
    private long work;

    PathSearch(DependencyGraph graph, int dependencies) {
        this.graph = graph;
        this.dependencies = dependencies | Dependency.AUXILIARY.bit();
        seenIn = new int[graph.nodes()];
        edgeTo = new int[graph.nodes()];
        nodeBefore = new int[graph.nodes()];
        now = new int[graph.nodes() + 1];
        later = new int[graph.nodes() + 1];
    }

    /** Returns the number of edges visited so far. */
    long work() {
        return work;
    }

    /**
     * Returns the edges of a shortest path, in order; empty if there is no path. A path from a node to itself is a cycle.
     */
    int[] path(int from, int to) {
        round++;
        now[0] = from;
        int count = 1;
        edgeTo[from] = NONE;
        nodeBefore[from] = NONE;
        while (count > 0) {
            laterCount = 0;
            while (count > 0) {
                int node = now[--count];
                int end = graph.first(node + 1);
                for (int edge = graph.first(node); edge < end; edge++) {
                    work++;
                    int target = graph.target(edge);
                    if (graph.isOneOf(edge, dependencies) && seenIn[target] != round) {
                        seenIn[target] = round;
                        edgeTo[target] = edge;
                        nodeBefore[target] = node;
                        if (target == to) {
                            return edges(from, to);
                        }
                        if (graph.isTransaction(target)) {
                            later[laterCount++] = target;
                        } else {
                            now[count++] = target;
                        }
                    }
                }
            }
            int[] done = now;
            now = later;
            later = done;
            count = laterCount;
        }
        return NO_PATH;
    }

    private int[] edges(int from, int to) {
        IntList edges = new IntList();
        int node = to;
        do {
            edges.add(edgeTo[node]);
            node = nodeBefore[node];
        } while (node != from);
        int[] path = new int[edges.size()];
        for (int i = 0; i < path.length; i++) {
            path[i] = edges.get(path.length - 1 - i);
        }
        return path;
    }
}
