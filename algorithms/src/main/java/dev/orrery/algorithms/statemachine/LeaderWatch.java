package dev.orrery.algorithms.statemachine;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.time.DurationRange;
import org.jspecify.annotations.Nullable;

/**
 * The election timeout of a replica: it elapses when no leader was heard from for a time that is drawn at random each time, so
 * that replicas rarely start elections together (Raft §5.2).
 */
public final class LeaderWatch {
    private final Host host;
    private final DurationRange patience;
    private final Timer timer;
    /** The latest leader that this replica has followed or been. */
    private @Nullable NodeId lastLeader;
    /** The time of the last message from a leader, in nanoseconds by the node's monotonic clock. */
    private long lastHeard;

    private boolean everHeard;

    /** The number of times that a leader was heard from after none. */
    private long contacts;

    /**
     * Creates a timeout that does not run yet.
     *
     * @param patience the range of the timeout
     * @param gone called when it elapses
     */
    public LeaderWatch(Host host, DurationRange patience, Runnable gone) {
        this.host = host;
        this.patience = patience;
        timer = host.timer("election", gone);
    }

    /** Restarts the timeout, with a new random length. */
    public void restart() {
        timer.set(host.random().between(patience.min(), patience.max()));
    }

    /** Starts the timeout if it does not run. */
    public void ensureRunning() {
        if (!timer.isSet()) {
            restart();
        }
    }

    /** Whether the timeout was started and has not elapsed yet. */
    public boolean isRunning() {
        return timer.isSet();
    }

    /** Records a message from a leader, and restarts the timeout. */
    public void heardFrom(NodeId leader) {
        lastLeader = leader;
        heardOfOne();
        restart();
    }

    /** Behaves as if an unknown leader had sent a message just now; the timeout is not restarted. */
    public void heardOfOne() {
        contacts += hearsFromLeader() ? 0 : 1;
        lastHeard = host.clock().monotonic();
        everHeard = true;
    }

    /** Behaves as if no leader had been heard from. */
    public void forget() {
        everHeard = false;
    }

    /** Whether a leader was heard from within the minimum timeout. */
    public boolean hearsFromLeader() {
        return everHeard && host.clock().monotonic() - lastHeard < patience.min();
    }

    /** Returns the number of the uninterrupted contact with a leader, from 1; 0 if there is none now. */
    public long contact() {
        return hearsFromLeader() ? contacts : 0;
    }

    /** Stops the timeout, because this replica was elected. */
    public void elected(long term) {
        timer.cancel();
        host.note("leader-elected", "term", term);
        if (lastLeader != null && !lastLeader.equals(host.self())) {
            host.note("leader-changed", "term", term);
        }
        lastLeader = host.self();
    }
}
