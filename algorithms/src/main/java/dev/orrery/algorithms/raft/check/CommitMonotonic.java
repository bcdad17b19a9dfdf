package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The commit index of a server's incarnation never decreases (Fig. 2: "increases monotonically"), and never lies beyond its
 * log. It is volatile state, so it starts again after a crash.
 */
final class CommitMonotonic extends RaftInvariant<CommitMonotonic.Memory> {
    private long changes;

    static final class Memory {
        long commitIndex;
    }

    CommitMonotonic() {
        super("commit-monotonic", RaftChanges.LOG | RaftChanges.COMMIT, Memory::new);
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        long commitIndex = server.commitIndex();
        if (commitIndex < memory.commitIndex) {
            return violated(
                    "commit-index-decreased",
                    node + "'s commit index decreased from " + memory.commitIndex + " to " + commitIndex);
        }
        if (commitIndex > server.log().lastIndex()) {
            return violated(
                    "commit-beyond-log",
                    node + "'s commit index " + commitIndex + " is beyond the end of its log, at index "
                            + server.log().lastIndex());
        }
        changes += commitIndex > memory.commitIndex ? 1 : 0;
        memory.commitIndex = commitIndex;
        return null;
    }

    @Override
    public String evidence() {
        return "commit indices increased " + Counted.times(changes);
    }

    @Override
    public @Nullable String notExercised() {
        return changes == 0 ? "no entry was committed" : null;
    }
}
