package dev.orrery.algorithms.transaction.db;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.RequestId;
import dev.orrery.algorithms.transaction.db.DbLog.Entry;
import dev.orrery.algorithms.transaction.db.DbLog.Kind;
import dev.orrery.algorithms.transaction.db.DbMessage.Decision;
import dev.orrery.algorithms.transaction.db.DbMessage.Elsewhere;
import dev.orrery.algorithms.transaction.db.DbMessage.Execute;
import dev.orrery.algorithms.transaction.db.DbMessage.Executed;
import dev.orrery.algorithms.transaction.db.DbMessage.Ping;
import dev.orrery.algorithms.transaction.db.DbMessage.Prepare;
import dev.orrery.algorithms.transaction.db.DbMessage.Progress;
import dev.orrery.algorithms.transaction.db.DbMessage.Result;
import dev.orrery.algorithms.transaction.db.DbMessage.Run;
import dev.orrery.algorithms.transaction.db.DbMessage.Vote;
import dev.orrery.algorithms.transaction.db.NoStarvation.Victim;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.service.LockAnswer.Granted;
import dev.orrery.algorithms.transaction.service.LockAnswer.Refused;
import dev.orrery.algorithms.transaction.service.LockAnswer.Waits;
import dev.orrery.algorithms.transaction.service.TransactionLocks;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.system.Interaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a server that runs the transactions of clients. It executes their steps on the participants, collects their votes, and decides. A
 * decision to commit is durable before anybody learns it; a transaction without a record is aborted (presumed abort).
 */
final class Coordinator {
    /** The number of unanswered repetitions of a message after which its receiver counts as silent. */
    private static final int MAX_REPEATED = 2;

    /** The number of times that the pause before a transaction begins again is doubled. More would let single transactions starve. */
    private static final int MAX_DOUBLINGS = 3;

    private final Host host;
    private final DbOptions options;
    private final DbRules rules;
    private final StableLog log;
    private final StepServers servers;
    private final LockReport report;
    private final TransactionLocks locks;
    private final Map<TransactionId, Running> running = new TreeMap<>();
    /** Committed transactions, with the participants that have not confirmed it. */
    private final Map<TransactionId, Set<NodeId>> committed = new TreeMap<>();
    /** By session of a client, the number of its latest request, so that a duplicate is not executed again. */
    private final Map<Long, Long> requests = new TreeMap<>();

    /** By session of a client, the latest answer, which may have been lost. */
    private final Map<Long, Answer> answers = new TreeMap<>();

    private final List<Victim> victims = new ArrayList<>();

    private final DeadlockProbes probes;
    /** The number of transactions that will begin again after a pause. */
    private int restarting;

    private long nextNumber;
    private boolean isStopped;

    private record Answer(RequestId request, DbMessage message) {}

    Coordinator(Host host, Database database, StableLog log, TransactionLocks locks) {
        this.host = host;
        this.log = log;
        options = database.options();
        rules = database.rules();
        servers = new StepServers(host.self(), database.owners());
        report = database.report();
        this.locks = locks;
        probes = new DeadlockProbes(host, running);
        // Numbers must differ from those of earlier incarnations.
        this.nextNumber = host.random().next() >>> 44;
    }

    /** Restores the decisions that some participants may not know yet. */
    void recover(List<Entry> entries) {
        for (Entry entry : entries) {
            if (entry.kind() == Kind.DECIDED) {
                committed.put(entry.transaction(), new TreeSet<>(entry.participants()));
            } else if (entry.kind() == Kind.ENDED) {
                committed.remove(entry.transaction());
            }
        }
    }

    /** Abandons all delayed steps and restarts, because another server has taken over. */
    void stop() {
        isStopped = true;
    }

    private void after(String name, long delayNanos, Runnable action) {
        host.after(name, delayNanos, () -> {
            if (!isStopped) {
                action.run();
            }
        });
    }

    void decline(Run message) {
        RequestId request = message.request();
        requests.merge(request.session(), request.number(), Math::max);
        answers.put(request.session(), new Answer(request, new Elsewhere(message)));
    }

    void run(NodeId client, Run message) {
        RequestId request = message.request();
        if (requests.getOrDefault(request.session(), 0L) >= request.number()) {
            return;
        }
        requests.put(request.session(), request.number());
        long now = host.clock().monotonic();
        TransactionId id = new TransactionId(host.clock().wall(), host.self(), nextNumber++);
        Running transaction = new Running(client, message, id, now + message.timeoutNanos());
        transaction.restart = host.startAttempts();
        begin(transaction);
    }

    void tellProgress(NodeId client, RequestId request) {
        Answer latest = answers.get(request.session());
        boolean isWorking = requests.getOrDefault(request.session(), 0L) == request.number();
        host.send(
                client,
                latest != null && latest.request().equals(request)
                        ? latest.message()
                        : new Progress(request, isWorking));
    }

    private void begin(Running transaction) {
        transaction.begunAt = host.clock().monotonic();
        running.put(transaction.id, transaction);
        report.begins(transaction.id, transaction.client);
        proceed(transaction);
    }

    /** Continues a transaction, as soon as its client does if it is interactive. */
    private void proceed(Running transaction) {
        Interaction interaction = transaction.procedure.interaction();
        if (interaction == null) {
            executeNext(transaction);
            return;
        }
        long next = interaction.next(transaction.done.size());
        if (next >= transaction.deadline - transaction.begunAt) {
            return;
        }
        long now = host.clock().monotonic();
        after("next-step", Math.max(0, transaction.begunAt + next - now), () -> {
            if (running.containsValue(transaction)) {
                executeNext(transaction);
            }
        });
    }

    /** Sends the next steps to the owners of their keys, or begins the first phase of the commit. */
    private void executeNext(Running transaction) {
        List<Object> next = transaction.procedure.next(Collections.unmodifiableList(transaction.done));
        Interaction interaction = transaction.procedure.interaction();
        if (next.isEmpty() && interaction != null && !interaction.commits()) {
            abort(transaction, AbortReason.of(Procedure.ABORTED_BY_CLIENT));
            return;
        }
        if (next.isEmpty() && !options.votes()) {
            commitWithoutVotes(transaction);
            return;
        }
        if (next.isEmpty()) {
            transaction.isPreparing = true;
            transaction.epochs.forEach(
                    (participant, epoch) -> send(transaction, participant, new Prepare(transaction.id, epoch)));
            return;
        }
        NodeId missing = servers.missing(next);
        if (missing != null) {
            // Otherwise, it would keep others waiting until its time is over.
            end(transaction, noAnswer(missing));
            return;
        }
        TransactionId id = transaction.id;
        locks.acquire(id, transaction.rounds++, next, answer -> {
            if (answer instanceof Waits waits) {
                report.waits(host.self(), id, waits.key(), waits.holders());
                return;
            }
            report.waited(host.self(), id, answer instanceof Granted ? "granted" : "aborted");
            if (!running.containsKey(id)) {
                return;
            }
            switch (answer) {
                case Granted granted -> execute(transaction, next, granted.token());
                case Refused refused ->
                    abort(transaction, new AbortReason(refused.cause(), refused.key(), refused.details()));
                case Waits _ -> {} // Handled above.
            }
        });
    }

    private void execute(Running transaction, List<Object> next, long token) {
        transaction.divide(next, servers);
        transaction.places.forEach((server, places) -> {
            int batch = transaction.batches.merge(server, 1, Integer::sum) - 1;
            List<Object> steps = places.stream().map(next::get).toList();
            send(transaction, server, new Execute(transaction.id, batch, steps, token));
        });
    }

    private void send(Running transaction, NodeId participant, DbMessage message) {
        transaction.unanswered.put(participant, message);
        transaction.sentAt = host.clock().monotonic();
        host.send(participant, message);
    }

    void executed(NodeId from, Executed message) {
        Running transaction = running.get(message.transaction());
        if (transaction == null
                || !(transaction.unanswered.get(from) instanceof Execute execute)
                || execute.batch() != message.batch()) {
            return;
        }
        if (transaction.epochs.getOrDefault(from, message.epoch()) != message.epoch()) {
            abort(transaction, AbortReason.restarted(from));
            return;
        }
        transaction.epochs.put(from, message.epoch());
        transaction.unanswered.remove(from);
        transaction.addResults(from, message.results());
        if (transaction.unanswered.isEmpty()) {
            transaction.done.addAll(Arrays.asList(transaction.results));
            proceed(transaction);
        }
    }

    void voted(NodeId from, Vote vote) {
        Running transaction = running.get(vote.transaction());
        if (transaction == null || transaction.isDeciding) {
            return;
        }
        if (vote.kind() == Vote.Kind.NO) {
            abort(transaction, Objects.requireNonNull(vote.reason()));
        } else if (transaction.isPreparing && transaction.unanswered.remove(from) != null) {
            if (vote.kind() == Vote.Kind.YES) {
                transaction.writers.add(from);
            }
            if (transaction.unanswered.isEmpty()) {
                commit(transaction);
            }
        }
    }

    /** Tells the servers with writes to commit, and the others that it is over. */
    private void commitWithoutVotes(Running transaction) {
        transaction.isPreparing = true;
        transaction.writers.addAll(transaction.written);
        transaction.epochs.keySet().stream()
                .filter(server -> !transaction.written.contains(server))
                .forEach(reader -> host.send(reader, new Decision(transaction.id, false)));
        commit(transaction);
    }

    private void commit(Running transaction) {
        holds(transaction.isPreparing && transaction.unanswered.isEmpty(), "all servers vote before a commit");
        if (transaction.writers.isEmpty()) {
            running.remove(transaction.id);
            locks.release(transaction.id);
            reply(transaction, true, "");
            return;
        }
        transaction.isDeciding = true;
        log.append(new Entry(
                Kind.DECIDED, transaction.id, List.of(), Collections.emptyMap(), new ArrayList<>(transaction.writers)));
        if (!rules.syncsDecision()) {
            tell(transaction);
        }
        log.sync(() -> {
            if (running.containsKey(transaction.id)) {
                tell(transaction);
            }
        });
    }

    private void tell(Running transaction) {
        running.remove(transaction.id);
        committed.put(transaction.id, new TreeSet<>(transaction.writers));
        reply(transaction, true, "");
        tellCommit(transaction.id);
    }

    /** Tells the participants that have not confirmed it; if they have not voted, one after the other. */
    private void tellCommit(TransactionId transaction) {
        for (NodeId participant : committed.getOrDefault(transaction, Collections.emptySet())) {
            host.send(participant, new Decision(transaction, true));
            if (!options.votes()) {
                return;
            }
        }
    }

    private void reply(Running transaction, boolean isCommitted, String error) {
        Object answer =
                isCommitted ? transaction.procedure.answer(Collections.unmodifiableList(transaction.done)) : null;
        Result result = new Result(transaction.request, isCommitted, answer, error);
        answers.put(transaction.request.session(), new Answer(transaction.request, result));
        host.send(transaction.client, result);
    }

    private static AbortReason noAnswer(NodeId server) {
        return new AbortReason("no answer", null, "from " + server);
    }

    /** Aborts a transaction, and tells its client. */
    private void end(Running transaction, AbortReason reason) {
        undo(transaction, reason);
        reply(transaction, false, reason.toString());
    }

    private void undo(Running transaction, AbortReason reason) {
        running.remove(transaction.id);
        transaction
                .batches
                .keySet()
                .forEach(participant -> host.send(participant, new Decision(transaction.id, false)));
        locks.release(transaction.id);
        report.waited(host.self(), transaction.id, "aborted");
        host.note("transaction-aborted");
        report.aborted(reason);
        if (reason.older() != null) {
            victims.add(new Victim(transaction.firstAge, reason));
        }
    }

    /** Aborts a transaction, and begins it again after a pause of random length if there is time and it is not interactive. */
    private void abort(Running transaction, AbortReason reason) {
        holds(!transaction.isDeciding, "a transaction is not aborted once it may be committed");
        undo(transaction, reason);
        // At first about as long as the transaction took, so that the one that it conflicted with is over. Later
        // longer, since many transactions that begin again at once only abort each other.
        long now = host.clock().monotonic();
        long taken = Math.max(1, now - transaction.begunAt);
        long pause = host.random().between(0, taken << Math.min(transaction.restarts, MAX_DOUBLINGS));
        if (now + pause >= transaction.deadline || transaction.procedure.interaction() != null) {
            reply(transaction, false, reason.toString());
            return;
        }
        restarting++;
        after("restart-transaction", pause, () -> {
            restarting--;
            long age = rules.keepsAge() ? transaction.id.age() : host.clock().wall();
            transaction.clear(new TransactionId(age, host.self(), nextNumber++));
            transaction.restart.accept(() -> begin(transaction));
        });
    }

    /** Aborts the victim of a deadlock between servers, unless it is beyond that. */
    void abortVictim(TransactionId id, TransactionId older) {
        Running victim = running.get(id);
        if (victim != null && !victim.isPreparing) {
            abort(victim, new AbortReason("deadlock between servers", null, "with " + older, older));
        }
    }

    void acknowledged(NodeId from, TransactionId id) {
        Set<NodeId> left = committed.get(id);
        if (left == null || !left.remove(from)) {
            return;
        }
        if (!left.isEmpty() && !options.votes()) {
            tellCommit(id);
        } else if (left.isEmpty()) {
            committed.remove(id);
            locks.release(id);
            log.append(Entry.of(Kind.ENDED, id));
        }
    }

    void inquired(NodeId from, TransactionId id) {
        if (committed.containsKey(id)) {
            host.sometimes("a server asks for a decision that it has not received");
            host.send(from, new Decision(id, true));
        } else if (!running.containsKey(id)) {
            // A leader that was replaced may not know the decision.
            log.confirm(() -> host.send(from, new Decision(id, false)));
        }
    }

    /** Repeats the messages of running transactions that are not answered in time, and ends transactions that take too long. */
    void repeatUnanswered() {
        long now = host.clock().monotonic();
        for (Running transaction : List.copyOf(running.values())) {
            if (!transaction.isDeciding && now >= transaction.deadline) {
                abort(transaction, AbortReason.of("the transaction took too long"));
            } else if (now - transaction.sentAt >= options.resendNanos()) {
                transaction.sentAt = now;
                report.isUnanswered(transaction.id, transaction.unanswered.keySet());
                NodeId silent = servers.haveReplicas() ? findSilent(transaction) : null;
                if (silent == null) {
                    transaction.unanswered.forEach(host::send);
                } else {
                    abort(transaction, noAnswer(silent));
                }
            }
        }
    }

    /** Repeats the decisions that participants have not confirmed, and asks whether silent servers are back. */
    void repeatDecisions() {
        committed.keySet().forEach(this::tellCommit);
        servers.silent().forEach(server -> host.send(server, new Ping()));
    }

    /** Returns a server that does not answer, if other replicas can replace it because the transaction only reads there; otherwise null. */
    private @Nullable NodeId findSilent(Running transaction) {
        NodeId replaceable = null;
        for (NodeId server : transaction.unanswered.keySet()) {
            if (transaction.repeated.merge(server, 1, Integer::sum) > MAX_REPEATED) {
                servers.isSilent(server);
                boolean canReplace = !transaction.written.contains(server) && !server.equals(host.self());
                replaceable = canReplace && transaction.procedure.interaction() == null ? server : replaceable;
            }
        }
        return replaceable;
    }

    /** Called when a participant still waits for a lock. */
    void waits(NodeId from, TransactionId id) {
        Running transaction = running.get(id);
        if (transaction != null) {
            transaction.repeated.remove(from);
        }
    }

    /** Called for each message of a server. */
    void hears(NodeId from) {
        servers.answers(from);
    }

    /** Returns the search for deadlocks between servers among the transactions of this one. */
    DeadlockProbes probes() {
        return probes;
    }

    /** Returns the transactions that were aborted for older ones, in order. */
    List<Victim> victims() {
        return Collections.unmodifiableList(victims);
    }

    /** Returns the committed transactions that some participants have not confirmed. */
    Collection<TransactionId> decisions() {
        return Collections.unmodifiableSet(committed.keySet());
    }

    void describe(StatePanel panel) {
        List<String> own = running.values().stream()
                .map(transaction -> transaction.id + " of " + transaction.client
                        + (transaction.isDeciding ? " commits" : transaction.isPreparing ? " prepares" : ""))
                .toList();
        panel.show("coordinates", own.isEmpty() ? null : own);
    }

    /** Returns whether this server has transactions that are not over, or waits for a silent server. */
    boolean isBusy() {
        return !running.isEmpty()
                || restarting > 0
                || !committed.isEmpty()
                || !servers.silent().isEmpty();
    }
}
