package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Raft's Election Safety property: at most one leader can be elected in a given term (Fig. 3; §5.2). */
public final class ElectionSafety extends RaftInvariant<ElectionSafety.Memory> {
    private final Map<Long, NodeId> leaderOfTerm = new TreeMap<>();

    static final class Memory {
        long ledTerm;
    }

    /** Creates the invariant for one run. */
    public ElectionSafety() {
        super("election-safety", RaftChanges.ROLE, Memory::new);
    }

    /** Does nothing, so that the term in which the server was leader is remembered after a crash. */
    @Override
    public void crashed(NodeId node) {}

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (!server.isLeader()) {
            return null;
        }
        long term = server.currentTerm();
        if (memory.ledTerm == term) {
            return null;
        }
        memory.ledTerm = term;
        NodeId first = leaderOfTerm.putIfAbsent(term, node);
        return first == null || first.equals(node)
                ? null
                : "two leaders in term " + term + ": " + first + " was elected, and so was " + node;
    }

    @Override
    public String evidence() {
        return Counted.of(leaderOfTerm.size(), "term") + " had a leader";
    }

    @Override
    public @Nullable String notExercised() {
        return leaderOfTerm.isEmpty() ? "no leader was elected" : null;
    }
}
