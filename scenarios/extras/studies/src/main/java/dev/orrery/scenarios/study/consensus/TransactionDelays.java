package dev.orrery.scenarios.study.consensus;

import dev.orrery.algorithms.raft.kv.RaftKv;
import dev.orrery.algorithms.transaction.db.LockDb;
import dev.orrery.algorithms.transaction.db.RaftTxn;
import dev.orrery.scenarios.bench.BareCluster;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The message delays until a client knows that its writes on all servers are committed.
 *
 * @param name the name in tables
 * @param system the system that executes the transaction
 * @param options the options of the system, as text
 * @param servers the number of servers
 * @param delays the delays in theory, if the coordinator also leads the first group
 */
record TransactionDelays(String name, SystemProvider system, Map<String, String> options, int servers, int delays) {
    private static final int CLIENTS = 12;
    private static final long KEYS = 12;
    private static final long AFTER_ELECTIONS = 450 * OperationCostTrial.SECOND;

    /** All ways to commit that are compared. */
    static final List<TransactionDelays> ALL = List.of(
            new TransactionDelays("one Raft group (raft-kv)", new RaftKv(), OperationCostTrial.RARE_HEARTBEATS, 3, 4),
            new TransactionDelays("writes, then two-phase commit on disks (lock-db)", new LockDb(), Map.of(), 2, 6),
            new TransactionDelays(
                    "two-phase commit on Raft groups (raft-txn)", new RaftTxn(), raftTxn("two-phase"), 6, 8),
            new TransactionDelays(
                    "parallel commit on Raft groups (raft-txn)", new RaftTxn(), raftTxn("parallel"), 6, 6));

    private static Map<String, String> raftTxn(String commit) {
        return Map.of("election-timeout", "100s..200s", "heartbeat", "40s", "time", "hybrid", "commit", commit);
    }

    /** Returns the fewest delays of any transaction. Others have a coordinator that does not lead the first group. */
    long measure(Seed seed) {
        Simulation simulation = new Simulation(seed, OperationCostTrial.WORLD);
        Cluster cluster = BareCluster.start(simulation, system, servers, options, invariant -> false);
        simulation.runUntil(AFTER_ELECTIONS);
        Clients.add(
                simulation,
                cluster,
                (client, ordinal, random) -> new Invocation("txn", null, writes(client, ordinal)),
                // So long that most transactions are alone.
                new Load.Closed(CLIENTS, Distribution.exponential(OperationCostTrial.SECOND / 5)),
                OperationCostTrial.SECOND);
        simulation.runUntil(AFTER_ELECTIONS + 2 * OperationCostTrial.SECOND);
        long fewest = simulation.history().operations().stream()
                .filter(operation -> operation.outcome() == Operation.Outcome.OK)
                .mapToLong(operation -> operation.completedAt() - operation.invokedAt())
                .min()
                .orElse(0);
        return fewest / OperationCostTrial.LATENCY;
    }

    /** Returns a write of each key of a client. The keys are so many that every server has some. */
    private static List<Object> writes(int client, long ordinal) {
        List<Object> writes = new ArrayList<>();
        for (long key = 0; key < KEYS; key++) {
            writes.add(List.of("w", client * KEYS + key, ordinal));
        }
        return writes;
    }
}
