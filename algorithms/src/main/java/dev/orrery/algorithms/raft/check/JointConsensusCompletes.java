package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.Configuration;
import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A joint configuration is followed by the new one (Raft, §6): a leader appends that as soon as it knows that the joint one is committed, also
 * if an earlier leader had started the change. Otherwise the cluster needs two majorities for good.
 */
final class JointConsensusCompletes extends RaftInvariant<JointConsensusCompletes.Memory> {
    private long ended;

    static final class Memory {
        /** The version of the latest joint configuration that the server has left as a leader. */
        long left;
    }

    JointConsensusCompletes() {
        super("joint-consensus-completes", RaftChanges.ROLE | RaftChanges.LEADER_COMMIT, Memory::new);
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        Configuration committed = server.committedConfiguration();
        if (!committed.isJoint()
                || !server.isLeader()
                || server.log().term(server.commitIndex()) != server.currentTerm()) {
            return null;
        }
        if (server.configuration().equals(committed)) {
            return node + " is the leader of term " + server.currentTerm()
                    + " and has committed the joint configuration of " + committed.outgoing() + " and "
                    + committed.voters() + ", but does not complete the change";
        }
        ended += memory.left < committed.version() ? 1 : 0;
        memory.left = Math.max(memory.left, committed.version());
        return null;
    }

    @Override
    public String evidence() {
        return Counted.of(ended, "joint configuration") + " completed";
    }

    @Override
    public @Nullable String notExercised() {
        return ended == 0 ? "no joint configuration was committed" : null;
    }
}
