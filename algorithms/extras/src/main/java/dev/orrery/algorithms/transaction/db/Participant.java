package dev.orrery.algorithms.transaction.db;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.Outcomes.Outcome;
import dev.orrery.algorithms.transaction.db.DbLog.Entry;
import dev.orrery.algorithms.transaction.db.DbLog.Kind;
import dev.orrery.algorithms.transaction.db.DbMessage.Acknowledged;
import dev.orrery.algorithms.transaction.db.DbMessage.Decision;
import dev.orrery.algorithms.transaction.db.DbMessage.Edge;
import dev.orrery.algorithms.transaction.db.DbMessage.Execute;
import dev.orrery.algorithms.transaction.db.DbMessage.Executed;
import dev.orrery.algorithms.transaction.db.DbMessage.Inquiry;
import dev.orrery.algorithms.transaction.db.DbMessage.Prepare;
import dev.orrery.algorithms.transaction.db.DbMessage.Probe;
import dev.orrery.algorithms.transaction.db.DbMessage.Victim;
import dev.orrery.algorithms.transaction.db.DbMessage.Vote;
import dev.orrery.algorithms.transaction.db.DbMessage.WaitProbe;
import dev.orrery.algorithms.transaction.db.DbMessage.Waiting;
import dev.orrery.algorithms.transaction.db.NecessaryAborts.Conflict;
import dev.orrery.algorithms.transaction.db.Part.Phase;
import dev.orrery.algorithms.transaction.lock.LockTable;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.StatePanel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The part of a server that stores keys. It locks what a transaction reads and writes, keeps new values aside until the transaction is committed,
 * and never decides alone on one for which it has voted.
 */
final class Participant implements LockTable.Listener {
    private static final int REMEMBERED = 100_000;

    private final Host host;
    private final DbOptions options;
    private final DbRules rules;
    private final StableLog log;
    private final LockTable locks;
    private final LockedStore store;
    private final LockReport report;
    /** Null if the locks are here. */
    private final @Nullable TokenGuard tokens;

    /** Whether other servers store the same keys. */
    private final boolean hasReplicas;

    private long epoch;

    private final Map<TransactionId, Part> parts = new TreeMap<>();
    /** The outcomes of transactions with writes, as far as this server knows them; in the order of their ends. */
    private final List<Outcome> outcomes = new ArrayList<>();

    private final List<Outcome> knownOutcomes = Collections.unmodifiableList(outcomes);

    private final List<Conflict> conflicts = new ArrayList<>();

    /** The latest transactions that are over here, so that their late messages take no locks. */
    private final Map<TransactionId, End> ended = latest();

    /** The reasons for which this server has refused the latest transactions. A refusal may be lost, so that the coordinator asks again. */
    private final Map<TransactionId, AbortReason> refusals = latest();

    private enum End {
        COMMITTED,
        READ_ONLY,
        ABORTED
    }

    Participant(Host host, Database database, StableLog log, @Nullable TokenGuard tokens) {
        this.host = host;
        this.log = log;
        this.tokens = tokens;
        options = database.options();
        rules = database.rules();
        report = database.report();
        locks = new LockTable(options.policy(), rules, this);
        store = new LockedStore(options, rules, locks);
        hasReplicas = database.owners().replicas() > 1;
    }

    private static <V> Map<TransactionId, V> latest() {
        return new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<TransactionId, V> eldest) {
                return size() > REMEMBERED;
            }
        };
    }

    /**
     * Restores the values and the prepared transactions, whose locks are taken before any other.
     *
     * @param now the number of the epoch that begins
     */
    void recover(List<Entry> entries, long now) {
        epoch = now;
        Map<TransactionId, Entry> prepared = new LinkedHashMap<>();
        for (Entry entry : entries) {
            switch (entry.kind()) {
                case VALUES -> store.store(entry.writes());
                case PREPARED -> prepared.put(entry.transaction(), entry);
                case COMMITTED -> {
                    Entry committed = prepared.remove(entry.transaction());
                    if (committed != null) {
                        store.store(committed.writes());
                        commit(entry.transaction());
                    } else {
                        ended.put(entry.transaction(), End.COMMITTED);
                    }
                }
                case ABORTED -> prepared.remove(entry.transaction());
                case DECIDED, ENDED -> {}
            }
        }
        prepared.values().forEach(this::restore);
        store.lockAgain(parts.values());
        reportDoubt();
    }

    private void restore(Entry entry) {
        Part part = new Part(entry.transaction(), host.clock().monotonic());
        part.reads.addAll(entry.reads());
        part.writes.putAll(entry.writes());
        part.phase = Phase.PREPARED;
        part.lastNews = host.clock().monotonic();
        parts.put(part.id, part);
    }

    void execute(Execute message) {
        TransactionId id = message.transaction();
        Part part = parts.get(id);
        if (part == null) {
            if (ended.containsKey(id)) {
                AbortReason refusal = refusals.get(id);
                if (refusal != null) {
                    refuse(id, refusal);
                }
                return;
            }
            if (message.batch() > 0 && rules.refusesForgotten()) {
                host.sometimes("a server restarts during a transaction");
                refuse(id, AbortReason.restarted(host.self()));
                return;
            }
            part = new Part(id, host.clock().monotonic());
            parts.put(id, part);
        }
        part.lastNews = host.clock().monotonic();
        if (message.batch() > part.batch) {
            part.batch = message.batch();
            part.steps = message.steps();
            part.token = message.token();
            part.results = new ArrayList<>();
            proceed(part);
        } else if (message.batch() == part.batch && !part.isWaiting()) {
            host.send(id.coordinator(), new Executed(id, part.batch, part.results, epoch));
        } else if (hasReplicas) {
            host.send(id.coordinator(), new Waiting(id));
        }
    }

    /** Executes the remaining steps, as far as their locks are granted. */
    private void proceed(Part part) {
        while (part.isWaiting()) {
            List<?> step = part.nextStep();
            part.requesting = true;
            boolean granted = isUnlockedRead(part, step) || store.lock(part, step);
            part.requesting = false;
            if (parts.get(part.id) != part) {
                return;
            }
            if (!granted) {
                part.waitingSince = host.clock().monotonic();
                part.afterWait = host.startLockWait();
                report.waits(host.self(), part.id, step.get(1), locks.waitsFor(part.id));
                return;
            }
            report.waited(host.self(), part.id, "granted");
            part.results.add(store.execute(part, step, parts.values()));
            if (tokens != null) {
                tokens.executed(part, step);
                // It has the lock of the service. Here, only transactions in doubt keep others out.
                locks.release(part.id);
            }
        }
        host.send(part.id.coordinator(), new Executed(part.id, part.batch, part.results, epoch));
    }

    private boolean isUnlockedRead(Part part, List<?> step) {
        return hasReplicas
                && !rules.locksOwnReplica()
                && part.id.coordinator().equals(host.self())
                && Procedure.isRead(step);
    }

    @Override
    public void granted(TransactionId transaction, Object object) {
        Part part = parts.get(transaction);
        if (part != null && !part.requesting && part.phase == Phase.ACTIVE) {
            part.afterWait.accept(() -> proceed(part));
        }
    }

    @Override
    public void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older) {
        Part part = parts.remove(victim);
        if (part != null) {
            released(part);
            ended.put(victim, End.ABORTED);
            String cause = options.policy().isDetection() ? "deadlock" : "conflict";
            refuse(victim, new AbortReason(cause, object, reason + " on " + host.self(), older));
        }
    }

    @Override
    public void conflicts(TransactionId victim, Collection<TransactionId> others) {
        conflicts.add(new Conflict(
                victim, List.copyOf(others), isWriter(victim) || others.stream().anyMatch(this::isWriter)));
    }

    /** Returns whether a transaction writes here, as far as is known. */
    private boolean isWriter(TransactionId transaction) {
        Part part = parts.get(transaction);
        return part == null || part.isWriter();
    }

    private void vote(TransactionId transaction, Vote.Kind kind) {
        host.send(transaction.coordinator(), new Vote(transaction, kind, null));
    }

    private void refuse(TransactionId transaction, AbortReason reason) {
        refusals.put(transaction, reason);
        host.send(transaction.coordinator(), new Vote(transaction, Vote.Kind.NO, reason));
    }

    void prepare(Prepare request) {
        TransactionId id = request.transaction();
        Part part = parts.get(id);
        if (part == null) {
            if (ended.get(id) == End.READ_ONLY || !rules.refusesForgotten()) {
                log.confirm(() -> vote(id, Vote.Kind.READ_ONLY));
            } else {
                refuse(id, AbortReason.restarted(host.self()));
            }
        } else if (part.phase == Phase.PREPARED) {
            vote(id, Vote.Kind.YES);
        } else if (part.phase == Phase.ACTIVE && request.epoch() != epoch && rules.refusesForgotten()) {
            // A late duplicate has begun it again, but others may have changed meanwhile what it had read.
            endWait(part, AbortReason.restarted(host.self()));
        } else if (part.phase == Phase.ACTIVE && !isConfirmed(part)) {
            endWait(part, new AbortReason("lost lease", null, "noticed by " + host.self()));
        } else if (part.phase == Phase.ACTIVE && part.writes.isEmpty()) {
            parts.remove(id);
            ended.put(id, End.READ_ONLY);
            // The read locks must have lasted until the transaction had all its locks. A new leader does not know them.
            log.confirm(() -> vote(id, Vote.Kind.READ_ONLY));
            release(part);
        } else if (part.phase == Phase.ACTIVE) {
            part.phase = Phase.PREPARING;
            locks.prepare(id);
            recordPrepared(part);
            if (!rules.syncsVote()) {
                vote(id, Vote.Kind.YES);
            }
            log.sync(() -> prepared(part));
        }
    }

    private void recordPrepared(Part part) {
        log.append(new Entry(
                Kind.PREPARED, part.id, new ArrayList<>(part.reads), new LinkedHashMap<>(part.writes), List.of()));
    }

    /** Returns whether the locks of the service still hold. If so, they are also here from now on, until the decision. */
    private boolean isConfirmed(Part part) {
        return tokens == null || ((!rules.comparesTokens() || tokens.admits(part)) && store.lockAll(part));
    }

    private void prepared(Part part) {
        if (part.phase == Phase.PREPARING) {
            part.phase = Phase.PREPARED;
            part.lastNews = host.clock().monotonic();
            reportDoubt();
            vote(part.id, Vote.Kind.YES);
        }
    }

    void decide(Decision decision) {
        TransactionId id = decision.transaction();
        Part part = parts.get(id);
        if (part == null) {
            if (decision.isCommit() && !options.votes() && ended.putIfAbsent(id, End.ABORTED) != End.COMMITTED) {
                outcomes.add(new Outcome(id, false));
            }
            if (decision.isCommit()) {
                // A leader that was replaced may never have known the transaction.
                log.confirm(() -> host.send(id.coordinator(), new Acknowledged(id)));
            } else {
                ended.putIfAbsent(id, End.ABORTED);
            }
        } else if (!decision.isCommit() && part.phase == Phase.ACTIVE) {
            abort(part);
        } else if (!decision.isCommit()) {
            // A later leader may have committed it, so that the coordinator has forgotten it and presumes an abort.
            log.confirm(() -> abort(part));
        } else if (part.phase == Phase.PREPARED
                || part.phase == Phase.PREPARING
                || (part.phase == Phase.ACTIVE && !options.votes())) {
            if (part.phase == Phase.ACTIVE) {
                locks.prepare(id);
                recordPrepared(part);
            }
            part.phase = Phase.COMMITTING;
            log.append(Entry.of(Kind.COMMITTED, id));
            log.sync(() -> commit(part));
        }
    }

    private void commit(Part part) {
        holds(part.phase == Phase.COMMITTING, "a decision to commit is final");
        store.store(part.writes);
        if (tokens != null) {
            tokens.committed(part);
        }
        commit(part.id);
        parts.remove(part.id);
        reportDoubt();
        host.send(part.id.coordinator(), new Acknowledged(part.id));
        release(part);
    }

    private void abort(Part part) {
        if (part.phase == Phase.COMMITTING || part.phase == Phase.OVER) {
            return;
        }
        if (part.phase != Phase.ACTIVE) {
            log.append(Entry.of(Kind.ABORTED, part.id));
            outcomes.add(new Outcome(part.id, false));
        }
        part.phase = Phase.OVER;
        ended.put(part.id, End.ABORTED);
        parts.remove(part.id);
        reportDoubt();
        release(part);
    }

    private void release(Part part) {
        locks.release(part.id);
        released(part);
    }

    private void released(Part part) {
        report.released(host.self(), part.id, host.clock().monotonic() - part.begunAt);
        store.released(part);
    }

    /** Called at intervals: ends long waits, and asks for the outcome of transactions in doubt. */
    void tick() {
        long now = host.clock().monotonic();
        Set<TransactionId> awaited = new TreeSet<>(locks.transactions());
        awaited.removeIf(transaction -> !locks.isAwaited(transaction));
        for (Part part : List.copyOf(parts.values())) {
            boolean isActive = part.phase == Phase.ACTIVE;
            // An abort is not repeated. If it was lost, those that wait must not time out before this server asks.
            long patience = awaited.contains(part.id)
                    ? Math.min(options.resendNanos(), options.lockTimeoutNanos() / 4)
                    : options.resendNanos();
            if (part.isWaiting() && now - part.waitingSince > options.lockTimeoutNanos()) {
                if (!rules.abortsAfterLockTimeout() && parts.get(part.id) == part) {
                    part.results.add(store.execute(part, part.nextStep(), parts.values()));
                    proceed(part);
                    continue;
                }
                endWait(part, new AbortReason("lock timeout", part.nextStep().get(1), "on " + host.self()));
            } else if (isActive && now - part.lastNews > 3 * options.lockTimeoutNanos()) {
                endWait(part, new AbortReason("silent coordinator", null, "noticed by " + host.self()));
            } else if (part.phase == Phase.PREPARED
                    && !rules.waitsInDoubt()
                    && now - part.lastNews >= options.lockTimeoutNanos()) {
                abort(part);
            } else if ((isActive || part.phase == Phase.PREPARED)
                    && now - Math.max(part.lastNews, part.askedAt) > patience) {
                // The coordinator may have forgotten it in a crash, or the decision was lost, while others wait for its
                // locks.
                part.askedAt = now;
                host.send(part.id.coordinator(), new Inquiry(part.id));
            }
        }
    }

    private void endWait(Part part, AbortReason reason) {
        parts.remove(part.id);
        ended.put(part.id, End.ABORTED);
        refuse(part.id, reason);
        release(part);
    }

    private void reportDoubt() {
        int prepared = 0;
        for (Part part : parts.values()) {
            prepared += part.phase == Phase.PREPARED ? 1 : 0;
        }
        host.state("in-doubt", prepared);
    }

    private static String names(Collection<TransactionId> transactions) {
        return transactions.stream().map(TransactionId::toString).collect(Collectors.joining(", "));
    }

    void describe(StatePanel panel) {
        List<String> held = new ArrayList<>();
        locks.holders().forEach((key, holders) -> held.add("key " + key + ": " + names(holders)));
        panel.show("locks", held.isEmpty() ? null : held);
        List<String> waits = parts.values().stream()
                .filter(Part::isWaiting)
                .map(part -> part.id + " for " + names(locks.waitsFor(part.id)) + " at key "
                        + part.nextStep().get(1))
                .toList();
        panel.show("waiting", waits.isEmpty() ? null : waits);
        List<String> inDoubt = parts.values().stream()
                .filter(part -> part.phase == Phase.PREPARED)
                .map(part -> part.id.toString())
                .toList();
        panel.highlight("in doubt", inDoubt.isEmpty() ? null : inDoubt);
    }

    /** Returns the transactions that are not over on this server. */
    Map<TransactionId, Part> parts() {
        return Collections.unmodifiableMap(parts);
    }

    /** Returns the committed value of a key; null if it has none. */
    @Nullable
    Object value(@Nullable Object key) {
        return store.value(key);
    }

    /** Returns the keys that have a value. */
    Set<@Nullable Object> keys() {
        return store.keys();
    }

    List<Edge> waitsFor() {
        List<Edge> edges = new ArrayList<>();
        for (TransactionId waiting : locks.transactions()) {
            locks.waitsFor(waiting).forEach(holder -> edges.add(new Edge(waiting, holder)));
        }
        return edges;
    }

    /** Passes on a probe to the transactions that this one waits for, and reports a deadlock if the initiator is among them. */
    void probed(WaitProbe probe) {
        TransactionId initiator = probe.initiator();
        for (TransactionId holder : locks.waitsFor(probe.waiting())) {
            if (holder.equals(initiator)) {
                host.note("deadlock");
                host.send(initiator.coordinator(), new Victim(initiator, probe.waiting()));
            } else if (holder.isOlderThan(initiator)) {
                host.send(holder.coordinator(), new Probe(initiator, probe.round(), holder));
            }
        }
    }

    private void commit(TransactionId transaction) {
        outcomes.add(new Outcome(transaction, true));
        ended.put(transaction, End.COMMITTED);
    }

    /** Returns the known outcomes of transactions with writes, in the order of their ends. */
    List<Outcome> outcomes() {
        return knownOutcomes;
    }

    /** Returns the conflicts that have aborted a transaction here, in order. */
    List<Conflict> conflicts() {
        return Collections.unmodifiableList(conflicts);
    }

    /** Returns the transactions that hold locks here, the oldest first. */
    Set<TransactionId> lockHolders() {
        return locks.transactions();
    }
}
