package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.sim.node.NodeId;
import java.util.List;

/**
 * The points at which a planted bug can change a step that has no decision in {@link RaftRules}.
 *
 * <p>These hooks are not part of Raft, so you can skip every call to {@code bugs()} when you read the algorithm. In a correct server, each
 * hook does nothing, returns false, or returns its first argument.
 */
public class BugHooks {

    /** Called when a leader or candidate becomes a follower within its term. */
    public void steppingDown(PersistentState persistent) {}

    /** Returns whether a restarted server leads without an election. */
    public boolean leadsAfterRestart(PersistentState persistent, NodeId self) {
        return false;
    }

    /** Returns the index that a follower acknowledges. */
    public long acknowledgedIndex(long lastNewIndex, LogView log) {
        return lastNewIndex;
    }

    /** Returns the index after which a leader keeps entries for a follower. */
    public long keptAfter(long needed, long matchIndex) {
        return needed;
    }

    /** Returns the servers that count towards a majority. */
    public List<NodeId> counted(List<NodeId> voters, Configuration configuration) {
        return voters;
    }

    /** Returns whether a new leader abandons the membership changes of earlier leaders. */
    public boolean abandonsChanges() {
        return false;
    }

    /** Returns the configuration that a server takes from a snapshot. */
    public Configuration restored(Configuration configuration) {
        return configuration;
    }

    /** Returns whether a leader responds from its own state without confirming that it still leads. */
    public boolean skipsLog(Command command) {
        return false;
    }

    /** Returns the number of servers that must confirm a leader before it serves reads. */
    public int readQuorum(int majority) {
        return majority;
    }

    /** Returns whether a leader keeps its lease while it transfers the leadership. */
    public boolean keepsLeaseInTransfer() {
        return false;
    }

    /** Returns whether a restarted server votes while a lease that it confirmed may still hold. */
    public boolean forgetsLeaseInRestart() {
        return false;
    }
}
