package dev.orrery.sim.check.transaction.inference;

import dev.orrery.sim.check.transaction.dependency.BipartiteEdges;
import dev.orrery.sim.check.transaction.dependency.Dependency;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Groups of nodes and of the micro-operations that put them there, in flat arrays.
 */
public final class NodeGroups {
    private final int[] start;
    private final int[] end;
    private final int[] nodes;
    private final int[] micros;

    /**
     * Groups the transactions of a log.
     *
     * @param groups the number of groups, which are numbered from 0
     * @param groupOf the group of a micro-operation; negative if it has none
     */
    public NodeGroups(TransactionLog log, TransactionNodes transactions, int groups, IntUnaryOperator groupOf) {
        start = new int[groups + 1];
        for (int micro = 0; micro < log.micros(); micro++) {
            int group = groupOf.applyAsInt(micro);
            if (group >= 0) {
                start[group + 1]++;
            }
        }
        for (int group = 0; group < groups; group++) {
            start[group + 1] += start[group];
        }
        end = Arrays.copyOf(start, groups);
        nodes = new int[start[groups]];
        micros = new int[start[groups]];
        for (int micro = 0; micro < log.micros(); micro++) {
            int group = groupOf.applyAsInt(micro);
            if (group >= 0) {
                addOnce(group, transactions.ofMicro(micro), micro);
            }
        }
    }

    /** Adds a node to a group, unless it was the last one added there. */
    private void addOnce(int group, int node, int micro) {
        boolean again = end[group] > start[group] && nodes[end[group] - 1] == node;
        if (!again) {
            nodes[end[group]] = node;
            micros[end[group]++] = micro;
        }
    }

    /** Adds an anti-dependency from each reader in one of these groups to each writer in the group with the same number. */
    public void precede(NodeGroups writers, int group, BipartiteEdges edges) {
        edges.edges(
                nodes,
                start[group],
                end[group],
                writers.nodes,
                writers.micros,
                writers.start[group],
                writers.end[group],
                Dependency.RW);
    }

    /** Returns the start of a group in {@link #nodes} and {@link #micros}. */
    public int start(int group) {
        return start[group];
    }

    /** Returns the end of a group, exclusive. */
    public int end(int group) {
        return end[group];
    }

    /** Returns the micro-operations that belong to {@link #nodes}, at the same places. */
    public int[] micros() {
        return micros;
    }
}
