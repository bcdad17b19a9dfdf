package dev.orrery.scenarios.study.lock;

import dev.orrery.scenarios.study.lock.LockTrial.Setting;
import dev.orrery.scenarios.study.trials.Quantile;
import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.Observer;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The cost of a lock, measured in one run in which each client enters its critical section a fixed number of times.
 *
 * @param algorithm the lock
 * @param clients the number of clients
 * @param messages the number of messages per entry
 * @param delay the mean synchronization delay: the time from an exit to the next entry while a client waits, in message
 *     latencies; NaN if no client waited
 * @param waits the waiting times of all entries in nanoseconds, in ascending order
 * @param throughput the number of entries per second
 * @param fairness Jain's index of the entries per client until the first client has finished: 1 if all have the same
 *     number, 1/N if one has all
 */
record LockCost(
        ComparedLock algorithm,
        int clients,
        double messages,
        double delay,
        List<Long> waits,
        double throughput,
        double fairness) {
    /** The time that a client spends in its critical section, in nanoseconds. */
    static final long WORK_NANOS = 1_000_000;

    private static final double SECOND = 1e9;

    /**
     * The think time of a client under light load, in message latencies per client. Under heavy load, it is one message
     * latency per client.
     */
    private static final long LIGHT_LOAD_THINK_TIME = 200;

    /**
     * Measures a lock.
     *
     * @param latency the latency of all messages, in nanoseconds
     * @param entries the number of entries of each client
     */
    static LockCost measure(Seed seed, ComparedLock algorithm, int clients, boolean heavy, long latency, int entries) {
        Setting setting = new Setting(
                algorithm.system(),
                // No messages are lost, so none has to be sent again.
                Map.of("client-retry", "1h"),
                algorithm.servers(clients) + 1,
                clients,
                Distribution.constant(latency),
                Distribution.exponential((heavy ? 1 : LIGHT_LOAD_THINK_TIME) * clients * latency),
                Durations.format(WORK_NANOS),
                entries);
        HandoverDelay handover = new HandoverDelay(algorithm.hasPeers());
        LockTrial trial = new LockTrial(seed, setting, handover);
        long all = (long) clients * entries;
        while (handover.exits() < all) {
            trial.simulation().runUntil(trial.simulation().now() + (long) SECOND);
        }
        // Messages in flight belong to the entries too.
        trial.simulation().runUntil(trial.simulation().now() + 10 * latency);
        long messages = trial.simulation().traffic().stream()
                .filter(kind -> algorithm.kinds().contains(kind.kind()))
                .mapToLong(MessageTraffic::sent)
                .sum();
        History history = trial.simulation().history();
        return new LockCost(
                algorithm,
                clients,
                (double) messages / all,
                handover.meanNanos() / latency,
                waits(history),
                all * SECOND / (handover.lastExitAt() - LockTrial.START_NANOS),
                fairness(history, clients, entries));
    }

    private static boolean entered(Operation operation) {
        return operation.f().equals("acquire") && operation.outcome() == Operation.Outcome.OK;
    }

    private static List<Long> waits(History history) {
        return history.operations().stream()
                .filter(LockCost::entered)
                .mapToLong(operation -> operation.completedAt() - operation.invokedAt())
                .sorted()
                .boxed()
                .toList();
    }

    private static double fairness(History history, int clients, int entries) {
        Map<String, Long> shares = new LinkedHashMap<>();
        for (History.Event event : history.events()) {
            if (!event.invocation() && entered(event.operation())) {
                long share = shares.merge(event.operation().client(), 1L, Long::sum);
                if (share == entries) {
                    break;
                }
            }
        }
        double sum = 0;
        double squares = 0;
        for (long share : shares.values()) {
            sum += share;
            squares += (double) share * share;
        }
        return sum * sum / (clients * squares);
    }

    /** Returns a quantile of the waiting times, in nanoseconds. */
    long wait(double share) {
        return Quantile.of(waits, share);
    }

    /**
     * Measures the time from an exit to the next entry while a client waits, from the roles and notes that nodes
     * report.
     */
    private static final class HandoverDelay implements Observer {
        /** The notes for a request, an entry and an exit; the first is empty if roles show requests. */
        private final String requestNote;

        private final String entryNote;
        private final String exitNote;

        /** The nodes that have requested the lock and not entered yet. */
        private final Set<NodeId> waiting = new TreeSet<>();

        private long exits;
        private long lastExitAt;
        private boolean wasWanted;
        private long handovers;
        private long totalNanos;

        /** @param hasPeers whether peers hold the lock for their clients */
        HandoverDelay(boolean hasPeers) {
            requestNote = hasPeers ? "requested" : "";
            entryNote = hasPeers ? "entered" : "lock-acquired";
            exitNote = hasPeers ? "left" : "lock-released";
        }

        @Override
        public void role(NodeId node, String role, long at) {
            if (requestNote.isEmpty() && role.equals("waiting")) {
                waiting.add(node);
            }
        }

        @Override
        public void note(NodeId node, String event, String field, long value, long at) {
            if (event.equals(requestNote)) {
                waiting.add(node);
            } else if (event.equals(entryNote)) {
                waiting.remove(node);
                if (wasWanted) {
                    handovers++;
                    totalNanos += at - lastExitAt;
                }
                wasWanted = false;
            } else if (event.equals(exitNote)) {
                exits++;
                lastExitAt = at;
                wasWanted = !waiting.isEmpty();
            }
        }

        /** Returns the number of exits. */
        long exits() {
            return exits;
        }

        /** Returns the time of the last exit, in nanoseconds of virtual time. */
        long lastExitAt() {
            return lastExitAt;
        }

        /** Returns the mean delay in nanoseconds; NaN if no client ever waited. */
        double meanNanos() {
            return (double) totalNanos / handovers;
        }
    }
}
