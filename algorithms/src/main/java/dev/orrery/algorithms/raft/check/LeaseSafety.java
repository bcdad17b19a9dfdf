package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A leader answers no read under its lease once a later term has a leader (dissertation §6.4.1): the lease ends before another
 * leader can be elected, provided that clock drift stays within the configured bound.
 */
final class LeaseSafety extends RaftInvariant<LeaseSafety.Memory> {
    private long latestTerm;
    private @Nullable NodeId latestLeader;
    private long checkedReads;

    static final class Memory {
        long leaseReads;
    }

    LeaseSafety() {
        super("lease-safety", RaftChanges.ROLE | RaftChanges.LEASE, Memory::new);
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (!server.isLeader()) {
            return null;
        }
        if (server.currentTerm() > latestTerm) {
            latestTerm = server.currentTerm();
            latestLeader = node;
        }
        if (server.leaseReads() == memory.leaseReads) {
            return null;
        }
        checkedReads += server.leaseReads() - memory.leaseReads;
        memory.leaseReads = server.leaseReads();
        return server.currentTerm() == latestTerm
                ? null
                : node + " served a read under its lease of term " + server.currentTerm() + ", although " + latestLeader
                        + " had been elected in term " + latestTerm;
    }

    @Override
    public String evidence() {
        return Counted.of(checkedReads, "lease read");
    }

    @Override
    public @Nullable String notExercised() {
        return checkedReads == 0 ? "no read was served under a lease" : null;
    }
}
