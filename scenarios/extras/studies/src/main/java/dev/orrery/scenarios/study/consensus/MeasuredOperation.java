package dev.orrery.scenarios.study.consensus;

import dev.orrery.algorithms.paxos.kv.MultiPaxosKv;
import dev.orrery.algorithms.raft.kv.RaftKv;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;
import java.util.Map;

/**
 * A kind of operation on a replicated store, with its theoretical cost.
 *
 * @param name the name in tables
 * @param system the system that executes the operation
 * @param options the options of the system, as text
 * @param f the name of the operation
 * @param rounds the number of message exchanges between the leader and its followers, for a single client
 */
record MeasuredOperation(String name, SystemProvider system, Map<String, String> options, String f, int rounds) {
    /** All operations that are compared. */
    static final List<MeasuredOperation> ALL = List.of(
            new MeasuredOperation("Raft, write", new RaftKv(), Map.of(), "write", 1),
            new MeasuredOperation("Raft, read through the log", new RaftKv(), Map.of("reads", "log"), "read", 1),
            new MeasuredOperation("Raft, ReadIndex", new RaftKv(), Map.of("reads", "read-index"), "read", 1),
            new MeasuredOperation(
                    "Raft, lease read",
                    new RaftKv(),
                    Map.of("reads", "lease", "lease", "90s", "leader-stickiness", "true"),
                    "read",
                    0),
            new MeasuredOperation("Multi-Paxos, write", new MultiPaxosKv(), Map.of(), "write", 1),
            new MeasuredOperation("Multi-Paxos, read", new MultiPaxosKv(), Map.of(), "read", 1));

    /** Returns the number of messages between servers. */
    int messages(int servers) {
        return 2 * rounds * (servers - 1);
    }

    /** Returns the time between request and response at the leader, in message latencies. */
    int delays() {
        return 2 * rounds;
    }
}
