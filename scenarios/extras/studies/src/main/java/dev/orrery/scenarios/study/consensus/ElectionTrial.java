package dev.orrery.scenarios.study.consensus;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.scenarios.bench.BareCluster;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One trial of the Raft paper's measurement of election times (§9.3; dissertation §9.3). The leader of five servers
 * crashes, and two of the other four lack its last entry, so they cannot be elected. The time is measured until all
 * others have received a message of the new leader.
 */
final class ElectionTrial {
    private static final int SERVERS = 5;
    private static final long SECOND = 1_000_000_000;
    private static final long STEP = 50_000_000;
    /** The minimum election timeout of the first leader, in nanoseconds. */
    private static final long MIN_FIRST_TIMEOUT = 20_000_000;

    /** The election timeout of servers that must not start an election yet, in nanoseconds: longer than any trial. */
    private static final long NO_TIMEOUT = Long.MAX_VALUE / 4;

    private final Simulation simulation;
    private final RandomStream random;
    private final DurationRange timeout;
    private final long firstTimeout;
    /** The virtual time at which the crash is planned, in nanoseconds: all servers know the first leader by then. */
    private final long plannedAt;

    private final List<NodeId> ids = BareCluster.ids(SERVERS);
    /** The servers that have received a message of the new leader. */
    private final Set<NodeId> reached = new TreeSet<>();

    private boolean lastEntryAppended;
    private long leaderSince;
    private long crashAt;
    private long allReachedAt;

    /**
     * Creates a trial.
     *
     * @param timeout the range of election timeouts; its minimum must be longer than an election
     * @param electionNanos the maximum duration of an election, in nanoseconds
     * @param driftPpm the maximum drift of a clock
     */
    ElectionTrial(Seed seed, SimulationConfig config, DurationRange timeout, long electionNanos, long driftPpm) {
        simulation = new Simulation(seed, config);
        random = new RandomStream(seed.key("crash"));
        this.timeout = timeout;
        firstTimeout = Math.max(MIN_FIRST_TIMEOUT, 2 * electionNanos);
        plannedAt = SECOND + 10 * firstTimeout + 4 * timeout.max();
        for (NodeId id : ids) {
            // The clock of the first leader is exact, so the times of its heartbeats are known.
            long drift = id.index() == 0 ? 0 : random.between(-driftPpm, driftPpm);
            simulation.add(id.name(), Participant::new, 0, drift);
        }
        simulation.observe(new Observer() {
            @Override
            public void role(NodeId node, String role, long at) {
                if (leaderSince == 0 && role.equals("leader")) {
                    leaderSince = at;
                    simulation.at(at, ElectionTrial.this::setTimeouts);
                }
            }
        });
    }

    /**
     * Gives the other servers their timeouts once the first server leads, so that none of them could be elected before.
     */
    private void setTimeouts() {
        for (NodeId other : ids.subList(1, SERVERS)) {
            simulation.stop(other);
            simulation.restart(other);
        }
    }

    /** Returns the election timeout of a server at its boot. */
    private DurationRange timeoutOf(NodeId server) {
        if (server.equals(ids.get(0))) {
            return new DurationRange(firstTimeout, firstTimeout);
        }
        return leaderSince == 0 ? new DurationRange(NO_TIMEOUT, NO_TIMEOUT) : timeout;
    }

    /** A Raft server with the hooks of the measurement. */
    private final class Participant implements Process {
        private final NodeId self;
        private final RaftServer server;

        Participant(Host host) {
            self = host.self();
            boolean first = self.equals(ids.get(0));
            server = new RaftServer(
                    host,
                    ids,
                    RaftOptions.plain(timeoutOf(self), timeout.min() / 2),
                    new RaftRules(),
                    new KeyValueStore(),
                    EffectListener.NONE);
            if (first) {
                host.after("plan", plannedAt, () -> plan(host));
            }
        }

        /** Plans the last entry just after a heartbeat, and the crash before the next heartbeat. */
        private void plan(Host host) {
            long interval = timeout.min() / 2;
            long untilHeartbeat = interval - (plannedAt - leaderSince) % interval;
            host.after("last-entry", untilHeartbeat + 1, this::appendLastEntry);
            crashAt = plannedAt + untilHeartbeat + random.between(2, interval);
        }

        private void appendLastEntry() {
            lastEntryAppended = true;
            server.receive(self, new ClientRequest(new Command(1, 1, "write", 1L, 1L)));
        }

        private void markReached(NodeId follower) {
            if (reached.size() < SERVERS - 2 && reached.add(follower)) {
                allReachedAt = simulation.now();
            }
        }

        @Override
        public void start() {
            server.start();
        }

        @Override
        public void receive(NodeId from, Message message) {
            boolean lacksLastEntry = self.index() >= 3;
            if (message instanceof AppendEntries request && lastEntryAppended) {
                if (!from.equals(ids.get(0))) {
                    markReached(self);
                } else if (lacksLastEntry && !request.entries().isEmpty()) {
                    server.receive(
                            from,
                            new AppendEntries(
                                    request.term(), request.prevLogIndex(), request.prevLogTerm(), List.of(), 0));
                    return;
                }
            }
            server.receive(from, message);
        }
    }

    /** Returns the time without a leader, in nanoseconds of virtual time. */
    long run() {
        simulation.runUntil(plannedAt);
        simulation.runUntil(crashAt);
        simulation.kill(ids.get(0), CrashPolicy.LOSE_UNSYNCED);
        while (reached.size() < SERVERS - 2) {
            simulation.runUntil(simulation.now() + STEP);
        }
        return allReachedAt - crashAt;
    }
}
