package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.db.DbMessage.Execute;
import dev.orrery.algorithms.transaction.db.DbMessage.Probe;
import dev.orrery.algorithms.transaction.db.DbMessage.WaitProbe;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.Host;
import java.util.Map;

/**
 * The search for deadlocks between servers with probes that follow the waits (Chandy, Misra and Haas, 1983), for the transactions of one coordinator.
 * A probe passes only transactions older than its initiator, so that of each deadlock only the youngest member learns (Mitchell and Merritt, 1984).
 */
final class DeadlockProbes {
    private final Host host;
    private final Map<TransactionId, Running> running;

    /** @param running the transactions of the coordinator, which adds and removes them */
    DeadlockProbes(Host host, Map<TransactionId, Running> running) {
        this.host = host;
        this.running = running;
    }

    /** Sends probes for all transactions that have waited for some time. */
    void send(long minNanos) {
        long now = host.clock().monotonic();
        for (Running transaction : running.values()) {
            if (now - transaction.sentAt >= minNanos) {
                transaction.probeRound++;
                send(transaction, transaction.id, transaction.probeRound);
            }
        }
    }

    private void send(Running waiting, TransactionId initiator, long round) {
        waiting.unanswered.forEach((participant, message) -> {
            if (message instanceof Execute) {
                host.send(participant, new WaitProbe(initiator, round, waiting.id));
            }
        });
    }

    /** Passes on a probe that has reached one of these transactions. */
    void receive(Probe probe) {
        Running holder = running.get(probe.holder());
        if (holder != null && holder.probes.getOrDefault(probe.initiator(), 0L) < probe.round()) {
            holder.probes.put(probe.initiator(), probe.round());
            send(holder, probe.initiator(), probe.round());
        }
    }
}
