package dev.orrery.algorithms.lock.raft;

import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.raft.group.GroupMember;
import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.List;

/**
 * The source of time of a replicated table: the leader proposes ticks with the time that has passed. A tick never exceeds twice the interval, so that
 * a leader that was paused, and has not handled the waiting keep-alives yet, does not expire their sessions.
 */
public final class TableClock implements GroupMember.Service {
    private static final int MAX_INTERVALS = 2;

    private final Host host;
    private final OwnCommands commands;
    private final long interval;
    private final Timer tick;
    /** The time of the latest tick, in nanoseconds by this server's monotonic clock. */
    private long proposedAt;

    private TableClock(Host host, OwnCommands commands, long interval) {
        this.host = host;
        this.commands = commands;
        this.interval = interval;
        tick = host.timer("tick", this::tick);
    }

    /**
     * Creates a server that replicates a table with a clock.
     *
     * @param interval the interval between ticks, in nanoseconds, more than 0
     */
    public static RaftServer server(
            Host host, List<NodeId> servers, StateMachine table, long interval, RaftOptions options) {
        return new GroupMember<>(
                        host,
                        servers,
                        options,
                        new RaftRules(),
                        table,
                        EffectListener.NONE,
                        commands -> new TableClock(host, commands, interval))
                .raft();
    }

    /** Returns the maximum time before a keep-alive that a later tick may include, in nanoseconds. */
    public static long slack(long interval) {
        return MAX_INTERVALS * interval;
    }

    @Override
    public void begin() {
        proposedAt = host.clock().monotonic();
        tick.set(interval);
    }

    @Override
    public void end() {
        tick.cancel();
    }

    private void tick() {
        long now = host.clock().monotonic();
        // A retried tick could follow a newer keep-alive in the log, and would end that lease too early.
        commands.proposeOrDrop(LockTable.TICK, 0L, Math.min(now - proposedAt, slack(interval)));
        proposedAt = now;
        tick.set(interval);
    }
}
