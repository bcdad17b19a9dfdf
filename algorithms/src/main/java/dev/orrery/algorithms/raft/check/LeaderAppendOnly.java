package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.LogView;
import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends (Fig. 3; §5.3). */
final class LeaderAppendOnly extends RaftInvariant<LeaderAppendOnly.Memory> {
    private static final long NONE = -1;

    private long appended;

    static final class Memory {
        long ledTerm = NONE;
        long truncations;
        long lastIndex;
    }

    LeaderAppendOnly() {
        super("leader-append-only", RaftChanges.ROLE | RaftChanges.LEADER_LOG, Memory::new);
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (!server.isLeader()) {
            memory.ledTerm = NONE;
            return null;
        }
        LogView log = server.log();
        if (memory.ledTerm != server.currentTerm()) {
            memory.ledTerm = server.currentTerm();
            memory.truncations = log.truncations();
        } else if (memory.truncations != log.truncations()) {
            return node + " is the leader of term " + memory.ledTerm
                    + " and deleted entries of its own log after index " + log.truncatedTo() + "; it had "
                    + memory.lastIndex;
        } else {
            appended += log.lastIndex() - memory.lastIndex;
        }
        memory.lastIndex = log.lastIndex();
        return null;
    }

    @Override
    public String evidence() {
        return "leaders appended " + Counted.of(appended, "entry", "entries");
    }

    @Override
    public @Nullable String notExercised() {
        return appended == 0 ? "no leader appended an entry" : null;
    }
}
