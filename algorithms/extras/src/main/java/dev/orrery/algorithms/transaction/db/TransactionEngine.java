package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.ResourceManager;
import dev.orrery.algorithms.transaction.db.DbLog.Entry;
import dev.orrery.algorithms.transaction.db.DbMessage.Acknowledged;
import dev.orrery.algorithms.transaction.db.DbMessage.Decision;
import dev.orrery.algorithms.transaction.db.DbMessage.Edge;
import dev.orrery.algorithms.transaction.db.DbMessage.Elsewhere;
import dev.orrery.algorithms.transaction.db.DbMessage.Execute;
import dev.orrery.algorithms.transaction.db.DbMessage.Executed;
import dev.orrery.algorithms.transaction.db.DbMessage.Inquiry;
import dev.orrery.algorithms.transaction.db.DbMessage.Ping;
import dev.orrery.algorithms.transaction.db.DbMessage.Pong;
import dev.orrery.algorithms.transaction.db.DbMessage.Prepare;
import dev.orrery.algorithms.transaction.db.DbMessage.Probe;
import dev.orrery.algorithms.transaction.db.DbMessage.Progress;
import dev.orrery.algorithms.transaction.db.DbMessage.Question;
import dev.orrery.algorithms.transaction.db.DbMessage.Result;
import dev.orrery.algorithms.transaction.db.DbMessage.Run;
import dev.orrery.algorithms.transaction.db.DbMessage.Victim;
import dev.orrery.algorithms.transaction.db.DbMessage.Vote;
import dev.orrery.algorithms.transaction.db.DbMessage.WaitProbe;
import dev.orrery.algorithms.transaction.db.DbMessage.Waiting;
import dev.orrery.algorithms.transaction.db.DbMessage.WaitsFor;
import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.service.TransactionLocks;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.node.Timer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The transactions of a server: it stores a part of the keys, and coordinates the transactions that clients send to it. */
final class TransactionEngine implements ResourceManager {
    /** The number of ticks in the time after which a message is repeated. With only one, that could take twice as long. */
    private static final int TICKS_TO_RESEND = 4;

    private final Host host;
    private final DbOptions options;
    private final LockReport report;
    private final Participant participant;
    private final Coordinator coordinator;
    private final DeadlockDetector detector;
    private final NodeId detectorNode;
    private final Timer tick;
    private final Timer detect;
    private long ticks;
    private boolean running;
    private List<Edge> toldEdges = List.of();
    private long toldAt;

    /**
     * Creates an engine that ignores messages until {@link #begin}.
     *
     * @param log the place of records that must last
     * @param detectorNode the server that looks for deadlocks between servers
     * @param locks the locks that coordinators request before they execute steps
     * @param tokens compares the fencing tokens of these locks; null if there are none
     */
    TransactionEngine(
            Host host,
            StableLog log,
            NodeId detectorNode,
            Database database,
            TransactionLocks locks,
            @Nullable TokenGuard tokens) {
        this.host = host;
        report = database.report();
        options = database.options();
        this.detectorNode = detectorNode;
        participant = new Participant(host, database, log, tokens);
        coordinator = new Coordinator(host, database, log, locks);
        detector = new DeadlockDetector(host);
        tick = host.timer("tick", this::tick);
        detect = host.timer("detect-deadlocks", this::detect);
    }

    /**
     * Begins to serve, after all earlier records were read.
     *
     * @param epoch a number that no earlier engine of this server or group had
     */
    void begin(List<Entry> entries, long epoch) {
        report.begins(host.self());
        participant.recover(entries, epoch);
        coordinator.recover(entries);
        running = true;
        host.note("recovered", "entries", entries.size());
        setTick();
    }

    /** Ends all activity for good, because another server has taken over. */
    void end() {
        running = false;
        host.state("in-doubt", 0);
        tick.cancel();
        detect.cancel();
        coordinator.stop();
    }

    /** Remembers that a client was sent elsewhere with its transaction, so that a duplicate of the request has no effect here. */
    void decline(Run request) {
        coordinator.decline(request);
    }

    void receive(NodeId from, DbMessage known) {
        if (!running) {
            return;
        }
        coordinator.hears(from);
        switch (known) {
            case Run run -> coordinator.run(from, run);
            case Question question -> coordinator.tellProgress(from, question.request());
            case Execute execute -> participant.execute(execute);
            case Executed executed -> coordinator.executed(from, executed);
            case Waiting waiting -> coordinator.waits(from, waiting.transaction());
            case Ping _ -> host.send(from, new Pong());
            case Prepare prepare -> participant.prepare(prepare);
            case Vote vote -> coordinator.voted(from, vote);
            case Decision decision -> participant.decide(decision);
            case Acknowledged acknowledged -> coordinator.acknowledged(from, acknowledged.transaction());
            case Inquiry inquiry -> coordinator.inquired(from, inquiry.transaction());
            case WaitsFor waits -> detector.learn(from, waits.edges());
            case Probe probe -> coordinator.probes().receive(probe);
            case WaitProbe probe -> participant.probed(probe);
            case Victim victim -> coordinator.abortVictim(victim.transaction(), victim.older());
            case Result _, Progress _, Pong _, Elsewhere _ -> {}
        }
        if (!tick.isSet()) {
            setTick();
        }
        boolean looksForDeadlocks = options.policy() == DeadlockPolicy.PROBES
                ? coordinator.isBusy()
                : options.policy() == DeadlockPolicy.DETECT
                        && !participant.parts().isEmpty();
        if (looksForDeadlocks && !detect.isSet()) {
            detect.set(options.detectNanos());
        }
    }

    private void tick() {
        if (!running) {
            return;
        }
        participant.tick();
        coordinator.repeatUnanswered();
        ticks++;
        if (ticks % TICKS_TO_RESEND == 0) {
            coordinator.repeatDecisions();
        }
        if (!participant.parts().isEmpty() || coordinator.isBusy()) {
            setTick();
        }
    }

    private void setTick() {
        tick.set(Math.max(1, options.resendNanos() / TICKS_TO_RESEND));
    }

    private void detect() {
        if (!running) {
            return;
        }
        if (options.policy() == DeadlockPolicy.DETECT) {
            tellWaits();
        } else {
            coordinator.probes().send(options.detectNanos());
            if (coordinator.isBusy()) {
                detect.set(options.detectNanos());
            }
        }
    }

    private void tellWaits() {
        List<Edge> edges = participant.waitsFor();
        long now = host.clock().monotonic();
        // Repeated, since the message may have been lost.
        boolean isOld = !edges.isEmpty() && now - toldAt >= options.resendNanos();
        if (isOld || !edges.equals(toldEdges)) {
            toldEdges = edges;
            toldAt = now;
            host.send(detectorNode, new WaitsFor(edges));
        }
        if (!edges.isEmpty()) {
            detect.set(options.detectNanos());
        }
    }

    void describe(StatePanel panel) {
        coordinator.describe(panel);
        participant.describe(panel);
    }

    @Override
    public String name() {
        return host.self().name();
    }

    @Override
    public List<Outcome> outcomes() {
        return participant.outcomes();
    }

    @Override
    public Map<TransactionId, Pending> pending() {
        Map<TransactionId, Pending> pending = new TreeMap<>();
        participant.parts().forEach((id, part) -> {
            if (!part.writes.isEmpty()) {
                boolean isPrepared = part.phase == Part.Phase.PREPARED || part.phase == Part.Phase.COMMITTING;
                pending.put(id, new Pending(isPrepared, Collections.unmodifiableMap(part.writes)));
            }
        });
        return pending;
    }

    @Override
    public @Nullable Object value(@Nullable Object key) {
        return participant.value(key);
    }

    /** Returns the keys that have a value here. */
    Set<@Nullable Object> keys() {
        return participant.keys();
    }

    /** Returns whether a transaction that is not over here has written a key. */
    boolean isWritten(@Nullable Object key) {
        return participant.parts().values().stream().anyMatch(part -> part.writes.containsKey(key));
    }

    /** Returns the transactions that this server has decided to commit, until all participants have confirmed it. */
    Collection<TransactionId> decisions() {
        return coordinator.decisions();
    }

    /** Returns the transactions that this server has aborted for older ones, in order. */
    List<NoStarvation.Victim> victims() {
        return coordinator.victims();
    }

    /** Returns the conflicts that have aborted a transaction on this server, in order. */
    List<NecessaryAborts.Conflict> conflicts() {
        return participant.conflicts();
    }

    /** Returns the transactions that hold locks here, the oldest first. */
    Set<TransactionId> lockHolders() {
        return participant.lockHolders();
    }

    /** Returns the nanoseconds since the latest news of a transaction, by the clock of this server; the maximum if it is unknown here. */
    long silence(TransactionId transaction) {
        Part part = participant.parts().get(transaction);
        return part == null ? Long.MAX_VALUE : host.clock().monotonic() - part.lastNews;
    }
}
