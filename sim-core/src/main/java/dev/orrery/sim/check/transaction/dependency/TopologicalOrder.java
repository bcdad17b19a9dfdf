package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.collection.IntArrays;
import java.util.Arrays;

/**
 * A topological order that is maintained while edges are added and removed (Pearce and Kelly, A dynamic topological sort algorithm
 * for directed acyclic graphs, JEA 2006). Each added edge has a label; a cycle is reported as the labels of its edges.
 */
final class TopologicalOrder {
    private static final int NONE = -1;

    private final DependencyGraph graph;

    /** The edges of the graph by target: the first one of each node, and the source of each one. */
    private final int[] firstIn;

    private final int[] source;

    private final int[] placeOf;

    /** The added edges, as linked lists: by node the latest edge that leaves it and that enters it, by edge the one before. */
    private int count;

    private int[] from = new int[1024];
    private int[] to = new int[1024];
    private int[] label = new int[1024];
    private int[] outBefore = new int[1024];
    private int[] inBefore = new int[1024];
    private final int[] lastOut;
    private final int[] lastIn;

    /** The search in progress: by node, the round in which it was reached, the added edge if any, and the node before. */
    private final int[] reachedIn;

    private final int[] reachedBy;
    private final int[] reachedFrom;
    private int round;
    private final int[] open;
    private int[] postponed = new int[64];
    private long[] ahead = new long[64];
    private long[] behind = new long[64];
    private int[] cycle = {};
    private long work;

    /** @param graph an acyclic graph */
    TopologicalOrder(DependencyGraph graph) {
        this.graph = graph;
        int nodes = graph.nodes();
        firstIn = new int[nodes + 1];
        source = new int[graph.edges()];
        placeOf = new int[nodes];
        lastOut = IntArrays.filled(nodes, NONE);
        lastIn = IntArrays.filled(nodes, NONE);
        reachedIn = new int[nodes];
        reachedBy = new int[nodes];
        reachedFrom = new int[nodes];
        open = new int[nodes];
        reverse();
        placeByDepth();
    }

    private void reverse() {
        for (int edge = 0; edge < graph.edges(); edge++) {
            firstIn[graph.target(edge) + 1]++;
        }
        for (int node = 0; node < graph.nodes(); node++) {
            firstIn[node + 1] += firstIn[node];
        }
        int[] next = Arrays.copyOf(firstIn, graph.nodes());
        for (int node = 0; node < graph.nodes(); node++) {
            for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
                source[next[graph.target(edge)]++] = node;
            }
        }
    }

    /** Places each node as early as possible, which is close to the order in which the store ran the transactions. */
    private void placeByDepth() {
        int nodes = graph.nodes();
        int[] waiting = new int[nodes];
        int placed = 0;
        for (int node = 0; node < nodes; node++) {
            waiting[node] = firstIn[node + 1] - firstIn[node];
            if (waiting[node] == 0) {
                open[placed++] = node;
            }
        }
        for (int place = 0; place < placed; place++) {
            int node = open[place];
            placeOf[node] = place;
            for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
                if (--waiting[graph.target(edge)] == 0) {
                    open[placed++] = graph.target(edge);
                }
            }
        }
        if (placed < nodes) {
            throw new IllegalArgumentException("the graph has a cycle");
        }
    }

    /** Returns whether a node is before another one in the present order. */
    boolean precedes(int node, int other) {
        return placeOf[node] < placeOf[other];
    }

    /** Returns the number of edges visited so far. */
    long work() {
        return work;
    }

    /** Returns the number of edges that were added and not removed. */
    int added() {
        return count;
    }

    /** Removes the latest edges until this number is left. */
    void backtrackTo(int edges) {
        while (count > edges) {
            count--;
            lastOut[from[count]] = outBefore[count];
            lastIn[to[count]] = inBefore[count];
        }
    }

    /**
     * Adds an edge, unless it would close a cycle.
     *
     * @return false if it would close a cycle; {@link #cycle} then returns the labels of the other edges
     */
    boolean add(int start, int end, int name) {
        work++;
        if (placeOf[start] >= placeOf[end]) {
            int reached = start == end ? NONE : collectAhead(end, start);
            if (reached == NONE) {
                return false;
            }
            reorder(reached, collectBehind(start, end));
        }
        if (count == from.length) {
            from = Arrays.copyOf(from, 2 * count);
            to = Arrays.copyOf(to, 2 * count);
            label = Arrays.copyOf(label, 2 * count);
            outBefore = Arrays.copyOf(outBefore, 2 * count);
            inBefore = Arrays.copyOf(inBefore, 2 * count);
        }
        from[count] = start;
        to[count] = end;
        label[count] = name;
        outBefore[count] = lastOut[start];
        inBefore[count] = lastIn[end];
        lastOut[start] = count;
        lastIn[end] = count++;
        return true;
    }

    /** Returns the labels of the added edges on the cycle that the last rejected edge would have closed. */
    int[] cycle() {
        return cycle;
    }

    /**
     * Collects in {@link #ahead} the nodes that can be reached from a node and are not behind another one. Paths with fewer added
     * edges come first.
     *
     * @return the number of nodes, or {@link #NONE} if the other node can be reached
     */
    private int collectAhead(int start, int goal) {
        round++;
        int limit = placeOf[goal];
        int found = 0;
        int waiting = 0;
        int height = 0;
        reached(start, NONE, start);
        open[height++] = start;
        while (height > 0) {
            while (height > 0) {
                int node = open[--height];
                ahead = with(ahead, found++, node);
                for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
                    int target = graph.target(edge);
                    work++;
                    if (reachedIn[target] != round && placeOf[target] <= limit) {
                        reached(target, NONE, node);
                        if (target == goal) {
                            keepCycle(start, goal);
                            return NONE;
                        }
                        open[height++] = target;
                    }
                }
                for (int edge = lastOut[node]; edge != NONE; edge = outBefore[edge]) {
                    work++;
                    if (reachedIn[to[edge]] != round && placeOf[to[edge]] <= limit) {
                        postponed = waiting == postponed.length ? Arrays.copyOf(postponed, 2 * waiting) : postponed;
                        postponed[waiting++] = edge;
                    }
                }
            }
            for (int i = 0; i < waiting; i++) {
                int target = to[postponed[i]];
                if (reachedIn[target] != round) {
                    reached(target, postponed[i], from[postponed[i]]);
                    if (target == goal) {
                        keepCycle(start, goal);
                        return NONE;
                    }
                    open[height++] = target;
                }
            }
            waiting = 0;
        }
        return found;
    }

    private void reached(int node, int edge, int before) {
        reachedIn[node] = round;
        reachedBy[node] = edge;
        reachedFrom[node] = before;
    }

    private void keepCycle(int start, int goal) {
        int[] labels = new int[8];
        int length = 0;
        for (int node = goal; node != start; node = reachedFrom[node]) {
            if (reachedBy[node] != NONE) {
                labels = length == labels.length ? Arrays.copyOf(labels, 2 * length) : labels;
                labels[length++] = label[reachedBy[node]];
            }
        }
        cycle = Arrays.copyOf(labels, length);
    }

    /** Collects in {@link #behind} the nodes that lead to a node and are behind another one. Returns their number. */
    private int collectBehind(int start, int end) {
        round++;
        int limit = placeOf[end];
        int found = 0;
        int height = 0;
        reachedIn[start] = round;
        open[height++] = start;
        while (height > 0) {
            int node = open[--height];
            behind = with(behind, found++, node);
            for (int edge = firstIn[node]; edge < firstIn[node + 1]; edge++) {
                height = push(source[edge], limit, height);
            }
            for (int edge = lastIn[node]; edge != NONE; edge = inBefore[edge]) {
                height = push(from[edge], limit, height);
            }
        }
        return found;
    }

    private int push(int node, int limit, int height) {
        work++;
        if (reachedIn[node] == round || placeOf[node] <= limit) {
            return height;
        }
        reachedIn[node] = round;
        open[height] = node;
        return height + 1;
    }

    /** Appends a node, with its place in the upper half, so that the nodes can be sorted by place. */
    private long[] with(long[] nodes, int size, int node) {
        long[] large = size == nodes.length ? Arrays.copyOf(nodes, 2 * size) : nodes;
        large[size] = (long) placeOf[node] << Integer.SIZE | node;
        return large;
    }

    /** Redistributes the places of the collected nodes: those of {@link #behind} come first, then those of {@link #ahead}. */
    private void reorder(int aheadCount, int behindCount) {
        Arrays.sort(ahead, 0, aheadCount);
        Arrays.sort(behind, 0, behindCount);
        int[] places = new int[aheadCount + behindCount];
        for (int i = 0; i < behindCount; i++) {
            places[i] = (int) (behind[i] >>> Integer.SIZE);
        }
        for (int i = 0; i < aheadCount; i++) {
            places[behindCount + i] = (int) (ahead[i] >>> Integer.SIZE);
        }
        Arrays.sort(places);
        for (int i = 0; i < behindCount; i++) {
            placeOf[(int) behind[i]] = places[i];
        }
        for (int i = 0; i < aheadCount; i++) {
            placeOf[(int) ahead[i]] = places[behindCount + i];
        }
    }
}
