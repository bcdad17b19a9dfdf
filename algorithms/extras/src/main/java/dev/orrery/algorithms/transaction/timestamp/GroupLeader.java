package dev.orrery.algorithms.transaction.timestamp;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.raft.group.GroupMember;
import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.AskOutcome;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.ConfirmIntents;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.End;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.Prewrite;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.Read;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.Refresh;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.TakeTimestamp;
import dev.orrery.algorithms.transaction.timestamp.VersionStore.Intent;
import dev.orrery.algorithms.transaction.timestamp.VersionStore.Staged;
import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Timer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a group during one term. It answers reads from its own state and marks them, so that no later transaction commits below them.
 * Marks are only in its memory, but all are below a {@link SavedBound}. The next leader lets no transaction commit below that bound, so even a
 * leader that does not know yet that it was replaced gives right answers up to there.
 */
final class GroupLeader implements GroupMember.Service {
    private final Host host;
    private final OwnCommands commands;
    private final Proposals proposals;
    private final VersionStore store;
    private final TimeSource source;
    private final GroupCalls calls;
    private final TimestampOptions options;
    private final TimestampRules rules;
    private final Consumer<Boolean> leadership;
    private final Timer tick;

    private final ReadMarks marks = new ReadMarks();
    /** By key, the intents that are in the log but not applied yet. */
    private final Map<@Nullable Object, Intent> proposed = new LinkedHashMap<>();
    /** The requests that wait for the end of a transaction. */
    private final List<Runnable> waiting = new ArrayList<>();
    /** By transaction with intents, the time since when they are known here. */
    private final Map<TransactionId, Long> since = new LinkedHashMap<>();

    private final Set<TransactionId> abortedInMemory = new LinkedHashSet<>();
    private @Nullable SavedBound reads;
    private @Nullable TimestampOracle oracle;
    /** The time above which this leader lets transactions commit. */
    private long floor;

    private long latestRead;
    private boolean isOver;

    /** @param leadership learns when this leader begins and ends */
    GroupLeader(
            Host host,
            OwnCommands commands,
            VersionStore store,
            TimeSource source,
            GroupCalls calls,
            TimestampOptions options,
            TimestampRules rules,
            Consumer<Boolean> leadership) {
        this.host = host;
        this.commands = commands;
        proposals = new Proposals(commands);
        this.store = store;
        this.source = source;
        this.calls = calls;
        this.options = options;
        this.rules = rules;
        this.leadership = leadership;
        tick = host.timer("settle-intents", this::settleIntents);
    }

    /** Begins to serve when all entries of earlier leaders are applied, and their reads are in the past. */
    @Override
    public void begin() {
        leadership.accept(true);
        proposals.saveBound("numbers", 0, 0, lastSaved -> {
            SavedBound numbers = new SavedBound("numbers", proposals, lastSaved, () -> 0);
            oracle = new TimestampOracle(host.clock(), commands, numbers, rules.inheritsNumbers() ? lastSaved : 0);
        });
        proposals.saveBound("reads", 0, 0, lastSaved -> {
            floor = rules.inheritsMarks() ? lastSaved : 0;
            host.after("await-earlier-reads", source.untilPast(floor), () -> {
                reads = new SavedBound("reads", proposals, lastSaved, this::collectTo);
                watchIntents();
            });
        });
    }

    /** Returns the time up to which versions are collected now. It seldom changes, since collecting takes time. */
    private long collectTo() {
        // The clients of the coordinator with the slowest clock would otherwise never find their versions.
        long skew = source instanceof TimeSource.Oracle ? 0 : 2 * options.clockBoundNanos();
        long latest = latestRead - skew - options.keepNanos();
        return latest - store.collectedTo() > options.keepNanos() / 8 ? latest : store.collectedTo();
    }

    @Override
    public void end() {
        leadership.accept(false);
        isOver = true;
        tick.cancel();
    }

    void handle(GroupRequest request, Reply reply) {
        if (reads == null || oracle == null || isOver) {
            reply.with(new GroupAnswer.NotLeader());
        } else if (!source.isPlausible(request.clockTime())) {
            refuse(reply, "a clock is ahead of that of " + host.self() + " by more than clock-bound allows");
        } else {
            switch (request) {
                case Read read -> reads.cover(read.time().until(), () -> read(read, reply));
                case Refresh refresh -> reads.cover(refresh.to(), () -> refresh(refresh, reply));
                case Prewrite prewrite -> prewrite(prewrite, reply);
                case End end -> end(end, reply);
                case AskOutcome question -> settle(question.transaction(), reply);
                case ConfirmIntents question ->
                    proposals.confirm(
                            question.transaction(),
                            question.timestamp(),
                            rules.preventsMissingIntents(),
                            isPlaced -> reply.with(new GroupAnswer.Confirmed(isPlaced)));
                case TakeTimestamp take -> oracle.answer(take, reply);
            }
        }
    }

    private void read(Read request, Reply reply) {
        long at = request.time().at();
        long until = rules.heedsUncertainty() ? request.time().until() : at;
        if (isCollected(at)) {
            refuse(reply, "the versions of that time are collected");
        } else if (isBlocked(request.keys(), intent -> intent.timestamp() <= until)) {
            await(() -> read(request, reply));
        } else {
            long newest = latestVersion(request.keys(), until);
            if (newest > at) {
                reply.with(new GroupAnswer.Uncertain(newest));
                return;
            }
            List<Object> values = new ArrayList<>();
            for (Object key : request.keys()) {
                mark(key, at, request.transaction());
                values.add(valueOf(key, at));
            }
            reply.with(new GroupAnswer.Values(values));
        }
    }

    private Object valueOf(@Nullable Object key, long at) {
        KeyRange range = KeyRange.of(key);
        if (range == null) {
            return Procedure.step("r", key, store.read(key, at));
        }
        Map<@Nullable Object, @Nullable Object> rows = new LinkedHashMap<>();
        keysOf(key).forEach(each -> rows.put(each, store.read(each, at)));
        return Procedure.predicateRead(range, rows);
    }

    /** Returns the keys that a read concerns: a single one, or all in a range that have a version or an intent. */
    private Collection<@Nullable Object> keysOf(@Nullable Object key) {
        KeyRange range = KeyRange.of(key);
        if (range == null) {
            return Collections.singleton(key);
        }
        Set<@Nullable Object> keys = store.keys();
        keys.addAll(proposed.keySet());
        keys.removeIf(each -> !range.contains(each));
        return keys;
    }

    private long latestVersion(List<@Nullable Object> keys, long until) {
        long latest = 0;
        for (Object keyOrRange : keys) {
            for (Object key : keysOf(keyOrRange)) {
                latest = Math.max(latest, store.latestVersion(key, until));
            }
        }
        return latest;
    }

    private boolean isCollected(long at) {
        return at < store.collectedTo() && rules.refusesCollected();
    }

    private void refuse(Reply reply, String reason) {
        reply.with(new GroupAnswer.Refused(reason));
    }

    private void refresh(Refresh request, Reply reply) {
        TransactionId own = request.transaction();
        boolean isChanged = isCollected(request.to())
                || isBlocked(
                        request.keys(),
                        intent -> !intent.transaction().equals(own) && intent.timestamp() <= request.to())
                || latestVersion(request.keys(), request.to()) > request.from();
        if (isChanged) {
            refuse(reply, Procedure.CONFLICT);
        } else {
            request.keys().forEach(key -> mark(key, request.to(), own));
            reply.with(new GroupAnswer.Unchanged());
        }
    }

    private boolean isBlocked(List<@Nullable Object> keys, Predicate<Intent> blocks) {
        for (Object keyOrRange : keys) {
            for (Object key : keysOf(keyOrRange)) {
                Intent intent = intentOn(key);
                if (intent != null && blocks.test(intent)) {
                    return true;
                }
            }
        }
        return false;
    }

    private @Nullable Intent intentOn(@Nullable Object key) {
        Intent intent = proposed.get(key);
        return intent == null ? store.intentOn(key) : intent;
    }

    private void mark(@Nullable Object key, long at, TransactionId reader) {
        latestRead = Math.max(latestRead, at);
        if (rules.marksReads()) {
            marks.add(key, at, reader);
        }
    }

    /** Returns the earliest time at which a transaction may write a key: after all reads by others, and after the latest version. */
    private long earliestWrite(@Nullable Object key, TransactionId writer) {
        long afterOthers = Math.max(floor, store.latestVersion(key, Long.MAX_VALUE)) + 1;
        return Math.max(afterOthers, marks.earliestWrite(key, writer));
    }

    private void prewrite(Prewrite request, Reply reply) {
        TransactionId own = request.transaction();
        List<@Nullable Object> keys = new ArrayList<>();
        request.writes().forEach(write -> keys.add(((List<?>) write).get(1)));
        if (isBlocked(keys, intent -> intent.transaction().isOlderThan(own))) {
            refuse(reply, "an older transaction is writing the same key");
            return;
        }
        if (isBlocked(keys, intent -> own.isOlderThan(intent.transaction()))) {
            // Only older ones wait, so there is no deadlock.
            await(() -> prewrite(request, reply));
            return;
        }
        Intent earlier = intentOn(keys.get(0));
        if (proposed.containsKey(keys.get(0))) {
            await(() -> prewrite(request, reply));
        } else if (earlier != null) {
            reply.with(new GroupAnswer.Prewritten(earlier.timestamp()));
        } else {
            long timestamp = request.timestamp();
            for (Object key : keys) {
                timestamp = Math.max(timestamp, earliestWrite(key, own));
            }
            propose(request, keys, timestamp, reply);
        }
    }

    private void propose(Prewrite request, List<@Nullable Object> keys, long timestamp, Reply reply) {
        TransactionId own = request.transaction();
        for (Object key : keys) {
            Intent before = proposed.put(key, new Intent(own, request.decider(), timestamp, null));
            holds(before == null || before.transaction().equals(own), "one transaction at a time writes a key");
        }
        proposals.prewrite(request, timestamp, isPlaced -> {
            keys.forEach(proposed::remove);
            if (isPlaced) {
                reply.with(new GroupAnswer.Prewritten(timestamp));
                watchIntents();
            } else {
                refuse(reply, "the transaction is over");
            }
            wake();
        });
    }

    private void end(End request, Reply reply) {
        if (abortedInMemory.contains(request.transaction())) {
            reply.with(new GroupAnswer.Ended(VersionStore.ABORTED));
        } else {
            end(request.transaction(), request.timestamp(), reply);
        }
    }

    private void end(TransactionId transaction, long timestamp, Reply reply) {
        proposals.end(transaction, timestamp, outcome -> {
            reply.with(new GroupAnswer.Ended(outcome));
            wake();
        });
    }

    /** Ends a transaction whose coordinator is silent, unless it has an outcome. */
    private void settle(TransactionId transaction, Reply reply) {
        if (store.outcome(transaction) == null && !(rules.recordsAbort() && rules.replicatesAbort())) {
            if (rules.recordsAbort()) {
                abortedInMemory.add(transaction);
            }
            reply.with(new GroupAnswer.Ended(VersionStore.ABORTED));
            return;
        }
        proposals.abortUnlessStaged(transaction, outcome -> {
            Staged staged = store.staged(transaction);
            if (outcome != null) {
                reply.with(new GroupAnswer.Ended(outcome));
                wake();
            } else if (staged != null) {
                settleStaged(transaction, staged, reply);
            } else {
                settle(transaction, reply);
            }
        });
    }

    /** Commits a parallel commit if all its intents are in place. Otherwise those that are missing are refused from now on, and it is aborted. */
    private void settleStaged(TransactionId transaction, Staged staged, Reply reply) {
        host.sometimes("a transaction is left before its decision is recorded");
        long timestamp = staged.timestamp();
        List<Boolean> placed = new ArrayList<>();
        for (int participant : staged.participants()) {
            calls.call(new ConfirmIntents(participant, transaction, timestamp), untilNextRound(), answer -> {
                placed.add(answer instanceof GroupAnswer.Confirmed confirmed && confirmed.isPlaced());
                if (placed.size() == staged.participants().size() && !isOver) {
                    boolean isCommitted = !placed.contains(false);
                    long wait = isCommitted ? source.commitWait(timestamp) : 0;
                    host.after(
                            "settle-staged",
                            wait,
                            () -> end(transaction, isCommitted ? timestamp : VersionStore.ABORTED, reply));
                }
            });
        }
    }

    /** Limits a request's retries to one round of {@link #settleIntents}, because each round sends the request again. */
    private BooleanSupplier untilNextRound() {
        long start = host.clock().monotonic();
        return () -> !isOver && host.clock().monotonic() - start < options.resendNanos();
    }

    private void await(Runnable request) {
        Consumer<Runnable> afterWait = host.startLockWait();
        waiting.add(() -> afterWait.accept(request));
    }

    /** Tries all waiting requests again. */
    private void wake() {
        List<Runnable> now = List.copyOf(waiting);
        waiting.clear();
        now.forEach(Runnable::run);
    }

    private void watchIntents() {
        if (!isOver && !tick.isSet() && !store.intents().isEmpty()) {
            tick.set(options.resendNanos());
        }
    }

    /**
     * Ends the transactions whose coordinators are silent: asks the deciding group to abort each one, and does what it answers. The group may have
     * decided to commit.
     */
    private void settleIntents() {
        long now = host.clock().monotonic();
        Map<TransactionId, Integer> deciders = new LinkedHashMap<>();
        store.intents().forEach(intent -> deciders.put(intent.transaction(), intent.decider()));
        since.keySet().retainAll(deciders.keySet());
        deciders.forEach((transaction, decider) -> {
            long known = since.computeIfAbsent(transaction, first -> now);
            if (now - known >= options.resendNanos() + source.maxCommitWait()) {
                calls.call(new AskOutcome(decider, transaction), untilNextRound(), answer -> {
                    if (!isOver && answer instanceof GroupAnswer.Ended ended) {
                        proposals.end(transaction, ended.timestamp(), outcome -> wake());
                    }
                });
            }
        });
        watchIntents();
    }

    /** Returns the transactions with intents, with the time in nanoseconds since when they are known here. */
    Map<TransactionId, Long> unsettled() {
        Map<TransactionId, Long> all = new LinkedHashMap<>();
        long now = host.clock().monotonic();
        store.intents()
                .forEach(intent -> all.put(intent.transaction(), now - since.getOrDefault(intent.transaction(), now)));
        return all;
    }
}
