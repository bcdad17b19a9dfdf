package dev.orrery.sim.check.transaction.inference;

import dev.orrery.sim.check.transaction.dependency.Dependency;
import dev.orrery.sim.check.transaction.dependency.DependencyGraph;
import dev.orrery.sim.check.transaction.dependency.RealTimeOrder;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import java.util.Arrays;
import java.util.BitSet;
import java.util.TreeMap;

/**
 * Maps transactions to the nodes of a graph. The nodes are the committed transactions, and those of unknown outcome whose writes were
 * read. A transaction of unknown outcome whose writes were never read can be left out without changing any observation.
 */
public final class TransactionNodes {
    /** No node. */
    public static final int NONE = -1;

    private final TransactionLog log;
    private final int[] nodeOf;
    private final int[] transactionOf;

    /**
     * @param seen the transactions of unknown outcome whose writes were read; may contain other transactions too
     */
    public TransactionNodes(TransactionLog log, BitSet seen) {
        this.log = log;
        nodeOf = new int[log.transactions()];
        int[] named = new int[log.transactions()];
        int count = 0;
        for (int transaction = 0; transaction < log.transactions(); transaction++) {
            boolean isNode = log.isCommitted(transaction) || (seen.get(transaction) && !log.hasFailed(transaction));
            nodeOf[transaction] = isNode ? count : NONE;
            if (isNode) {
                named[count++] = transaction;
            }
        }
        transactionOf = Arrays.copyOf(named, count);
    }

    /** Returns the number of nodes. */
    public int count() {
        return transactionOf.length;
    }

    /** Returns the node of the transaction that a micro-operation is part of, or {@link #NONE}. */
    public int ofMicro(int micro) {
        return nodeOf[log.transactionOf(micro)];
    }

    /** Returns the transaction of a node. */
    public int transaction(int node) {
        return transactionOf[node];
    }

    /** Returns whether the transaction of a node is known to be committed. */
    public boolean isCommitted(int node) {
        return log.isCommitted(transactionOf[node]);
    }

    /**
     * Adds the order of sessions: a committed transaction comes before later ones of its session. One of unknown outcome may take
     * effect after them, so it does not.
     */
    public void addSessions(DependencyGraph.Builder graph) {
        TreeMap<Integer, Integer> latest = new TreeMap<>();
        for (int node = 0; node < transactionOf.length; node++) {
            int session = log.sessionOf(transactionOf[node]);
            Integer before = isCommitted(node) ? latest.put(session, node) : latest.get(session);
            if (before != null) {
                graph.edge(before, node, Dependency.PROCESS, 0);
            }
        }
    }

    /** Adds the real-time order: a transaction comes before those that were invoked after it completed. */
    public void addRealTime(DependencyGraph.Builder graph) {
        RealTimeOrder order = new RealTimeOrder(graph);
        for (int event : log.events()) {
            int transaction = event >= 0 ? event : ~event;
            int node = nodeOf[transaction];
            if (node != NONE && event >= 0) {
                order.invoked(node);
            } else if (node != NONE && log.isCommitted(transaction)) {
                order.completed(node);
            }
        }
    }
}
