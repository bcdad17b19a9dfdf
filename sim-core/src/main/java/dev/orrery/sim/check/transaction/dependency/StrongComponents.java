package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.collection.IntArrays;
import dev.orrery.sim.collection.IntList;

/**
 * The strongly connected components of a graph, by Tarjan's algorithm (Depth-first search and linear graph algorithms, 1972). Not
 * recursive, since a path may be as long as the history.
 */
final class StrongComponents {
    private final int[] componentOf;
    private final IntList sizes;

    private StrongComponents(int[] componentOf, IntList sizes) {
        this.componentOf = componentOf;
        this.sizes = sizes;
    }

    /** Returns the components of the graph that has only the edges of this set of dependencies. */
    static StrongComponents of(DependencyGraph graph, int dependencies) {
        return new Search(graph, dependencies).run();
    }

    /** Returns the number of components. */
    int count() {
        return sizes.size();
    }

    /** Returns the component of a node; components that can be reached from it have smaller numbers. */
    int of(int node) {
        return componentOf[node];
    }

    /** Returns the nodes of a graph without cycles in reverse topological order. */
    int[] successorsFirst() {
        int[] nodes = new int[count()];
        for (int node = 0; node < componentOf.length; node++) {
            nodes[componentOf[node]] = node;
        }
        return nodes;
    }

    /** Returns the number of nodes in a component. */
    int size(int component) {
        return sizes.get(component);
    }

    /** Returns whether a path leads from the node through another one back to itself. */
    boolean isOnCycle(int node) {
        return sizes.get(componentOf[node]) > 1;
    }

    /** Returns whether both nodes are in the same component. */
    boolean together(int one, int other) {
        return componentOf[one] == componentOf[other];
    }

    private static final class Search {
        private static final int NEW = 0;

        private final DependencyGraph graph;
        private final int dependencies;
        private final int[] componentOf;

        /** The place in the order of discovery, from 1. */
        private final int[] number;

        /** The lowest number among the open nodes that are known to be reachable. */
        private final int[] low;

        private final int[] nextEdge;
        private final int[] path;
        private final int[] open;
        private int openCount;
        private int discovered;
        private final IntList sizes = new IntList();

        Search(DependencyGraph graph, int dependencies) {
            this.graph = graph;
            this.dependencies = dependencies;
            int nodes = graph.nodes();
            componentOf = IntArrays.filled(nodes, -1);
            number = new int[nodes];
            low = new int[nodes];
            nextEdge = new int[nodes];
            path = new int[nodes];
            open = new int[nodes];
        }

        StrongComponents run() {
            for (int node = 0; node < graph.nodes(); node++) {
                if (number[node] == NEW) {
                    explore(node);
                }
            }
            return new StrongComponents(componentOf, sizes);
        }

        private void explore(int root) {
            int depth = 0;
            path[0] = root;
            discover(root);
            while (depth >= 0) {
                int node = path[depth];
                int child = nextNew(node);
                if (child >= 0) {
                    path[++depth] = child;
                    discover(child);
                } else {
                    finish(node);
                    depth--;
                    if (depth >= 0) {
                        lower(path[depth], node);
                    }
                }
            }
        }

        private void discover(int node) {
            number[node] = ++discovered;
            low[node] = discovered;
            nextEdge[node] = graph.first(node);
            open[openCount++] = node;
        }

        /** Returns the next undiscovered node that an edge leads to, or -1; updates {@link #low} for edges to open nodes. */
        private int nextNew(int node) {
            int end = graph.first(node + 1);
            for (int edge = nextEdge[node]; edge < end; edge++) {
                if (graph.isOneOf(edge, dependencies)) {
                    int target = graph.target(edge);
                    if (number[target] == NEW) {
                        nextEdge[node] = edge + 1;
                        return target;
                    }
                    lower(node, target);
                }
            }
            nextEdge[node] = end;
            return -1;
        }

        /**
         * Lowers the number of a node to that of an open node that it reaches. Takes the lowest number of the other node even
         * where Tarjan takes its own number: both are numbers of open nodes, so the roots are the same.
         */
        private void lower(int node, int target) {
            if (componentOf[target] < 0 && low[target] < low[node]) {
                low[node] = low[target];
            }
        }

        private void finish(int node) {
            if (low[node] < number[node]) {
                return;
            }
            int at = openCount;
            do {
                componentOf[open[--at]] = sizes.size();
            } while (open[at] != node);
            sizes.add(openCount - at);
            openCount = at;
        }
    }
}
