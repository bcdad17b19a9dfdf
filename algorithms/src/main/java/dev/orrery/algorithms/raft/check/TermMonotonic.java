package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A server's current term never decreases (Fig. 2: "increases monotonically"); after a restart it is at least the latest term
 * that the server had announced in a message.
 */
final class TermMonotonic extends RaftInvariant<TermMonotonic.Memory> {
    private long changes;
    private long restarts;

    static final class Memory {
        long currentTerm;
        /** The latest one in any incarnation. */
        long announcedTerm;

        boolean recovered;
    }

    TermMonotonic() {
        super("term-monotonic", RaftChanges.ROLE | RaftChanges.VOTE, Memory::new);
    }

    @Override
    public void crashed(NodeId node) {
        Memory memory = memory(node);
        memory.currentTerm = 0;
        memory.recovered = false;
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (!server.isRunning()) {
            return null;
        }
        long term = server.currentTerm();
        if (!memory.recovered) {
            memory.recovered = true;
            restarts += memory.announcedTerm > 0 ? 1 : 0;
            if (term < memory.announcedTerm) {
                return node + " restarted in term " + term + ", although it had sent messages in term "
                        + memory.announcedTerm;
            }
        }
        if (term < memory.currentTerm) {
            return node + " went back from term " + memory.currentTerm + " to term " + term;
        }
        changes += term > memory.currentTerm ? 1 : 0;
        memory.currentTerm = term;
        memory.announcedTerm = Math.max(memory.announcedTerm, server.announcedTerm());
        return null;
    }

    @Override
    public String evidence() {
        return "terms increased " + Counted.times(changes) + "; " + Counted.of(restarts, "restart");
    }

    @Override
    public @Nullable String notExercised() {
        return changes == 0 ? "no term started" : null;
    }
}
