package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.db.DbMessage.Edge;
import dev.orrery.algorithms.transaction.db.DbMessage.Victim;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The search for deadlocks between servers, on one of them. Since the reports of servers are from different moments, it may find a cycle that never
 * existed; then a transaction is restarted without need.
 */
final class DeadlockDetector {
    private final Host host;
    private final Map<NodeId, List<Edge>> reports = new TreeMap<>();

    DeadlockDetector(Host host) {
        this.host = host;
    }

    /** Replaces the report of a server, and aborts the youngest transaction of each cycle. */
    void learn(NodeId from, List<Edge> edges) {
        reports.put(from, edges);
        // Only a waiting transaction can be in a cycle. Its waits are bits, because a lock's queue has an edge for each
        // pair.
        Map<TransactionId, Integer> indexes = new LinkedHashMap<>();
        List<Edge> all = reports.values().stream().flatMap(List::stream).toList();
        all.forEach(edge -> indexes.put(edge.waiting(), 0));
        List<TransactionId> waiting = indexes.keySet().stream().sorted().toList();
        BitSet[] waits = new BitSet[waiting.size()];
        BitSet[] awaitedBy = new BitSet[waiting.size()];
        for (int i = 0; i < waits.length; i++) {
            indexes.put(waiting.get(i), i);
            waits[i] = new BitSet();
            awaitedBy[i] = new BitSet();
        }
        for (Edge edge : all) {
            Integer holder = indexes.get(edge.holder());
            if (holder != null) {
                int waiter = Objects.requireNonNull(indexes.get(edge.waiting()));
                waits[waiter].set(holder);
                awaitedBy[holder].set(waiter);
            }
        }
        // The youngest first, so that each victim is the youngest of its cycle.
        for (int i = waits.length - 1; i >= 0; i--) {
            // Few older transactions wait for a younger transaction, so a backward search rules out a cycle sooner.
            if (last(i, awaitedBy) >= 0) {
                host.note("deadlock");
                host.send(waiting.get(i).coordinator(), new Victim(waiting.get(i), waiting.get(last(i, waits))));
            }
        }
    }

    /** Returns the last member of a cycle that starts with a transaction and continues with older transactions; -1 if there is none. */
    private static int last(int first, BitSet[] waits) {
        BitSet unseen = new BitSet();
        unseen.set(0, first);
        Deque<Integer> left = new ArrayDeque<>(List.of(first));
        while (!left.isEmpty()) {
            BitSet found = (BitSet) unseen.clone();
            found.and(waits[left.remove()]);
            unseen.andNot(found);
            for (int next = found.nextSetBit(0); next >= 0; next = found.nextSetBit(next + 1)) {
                if (waits[next].get(first)) {
                    return next;
                }
                left.add(next);
            }
        }
        return -1;
    }
}
