package dev.orrery.algorithms.statemachine;

import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.node.NodeId;

/** A read-only view of a state machine's replica, independent of the consensus algorithm. Indices begin at 1. */
public interface Replica {
    /** The bit that a replica sets when its role or term changes, if it is a {@link dev.orrery.sim.check.TrackedProcess}. */
    int ROLE_CHANGED = 1;

    /** Whether it has recovered its synced state and has not halted. */
    boolean isRunning();

    /** Whether it leads {@link #currentTerm}. */
    boolean isLeader();

    /** The latest term, or round of ballots, that it has seen; possibly not durable yet. */
    long currentTerm();

    /** The index of the first command that was not discarded; a snapshot includes those before it. */
    long firstIndex();

    /** The index of its last command, committed or not; 0 if none. */
    long lastIndex();

    /** The index up to which it knows all commands to be committed. */
    long commitIndex();

    /** The index of the last command that it has applied to its state machine. */
    long lastApplied();

    /** The sessions and the state machine as bytes; the same on all replicas that have applied the same commands. */
    byte[] appliedState();

    /** The options by which it discards commands. */
    SnapshotOptions snapshotOptions();

    /** Whether it considers a server a member, which gets all commands. */
    boolean hasMember(NodeId server);

    /** The time by its monotonic clock, in nanoseconds. */
    long now();
}
