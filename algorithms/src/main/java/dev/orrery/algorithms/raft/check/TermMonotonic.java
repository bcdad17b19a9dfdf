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
    private static final String EMPTY_DISK =
            ". It recovered nothing from its disk, but Raft assumes stable storage: to model a new disk, use replace-node instead of a wipe";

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
        memory(node).recovered = false;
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
                boolean isEmpty = term == 0 && server.lastIndex() == 0;
                return violated(
                        isEmpty ? "empty-disk" : "term-forgotten",
                        node + " restarted in term " + term + ", although it had sent messages in term "
                                + memory.announcedTerm + (isEmpty ? EMPTY_DISK : ""));
            }
            // Recovering a term from the disk does not increase it.
            memory.currentTerm = Math.min(memory.currentTerm, term);
        }
        if (term < memory.currentTerm) {
            return violated("term-decreased", node + " went back from term " + memory.currentTerm + " to term " + term);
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
