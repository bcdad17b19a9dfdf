package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.End;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.Prewrite;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.Read;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.Refresh;
import dev.orrery.algorithms.transaction.timestamp.TimeSource.ReadTime;
import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.system.Interaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to execute a transaction. It reads a snapshot and keeps its writes to itself. To commit, it places them as intents, which may give it a
 * later timestamp; then all that it has read must be unchanged until that time. A transaction without writes is complete when it has read.
 */
final class Attempt {
    private final Host host;
    private final GroupCalls calls;
    private final ToIntFunction<@Nullable Object> owners;
    private final TimeSource source;
    private final TimestampRules rules;
    private final boolean commitsInParallel;
    private final Procedure procedure;
    private final TransactionId id;
    private final long begunAt;
    private final Listener listener;

    /** The values of keys, and the rows of ranges. */
    private final Map<@Nullable Object, @Nullable Object> reads = new LinkedHashMap<>();

    private final Map<@Nullable Object, @Nullable Object> writes = new LinkedHashMap<>();
    /** The executed steps, with the results of reads. */
    private final List<Object> done = new ArrayList<>();

    private ReadTime time;
    private State state = State.RUNNING;
    private boolean hasIntents;
    /** Whether it is committed before the decision is recorded, because all its intents are in place. */
    private boolean isCommitted;

    private enum State {
        RUNNING,
        /** The deciding group may have committed it. */
        IN_DOUBT,
        OVER
    }

    /** A listener that learns the result, once. */
    interface Listener {
        /** Called when the transaction is committed, with its place in the order of transactions. */
        void committed(@Nullable Object answer, long timestamp);

        /** Called when the transaction is aborted and will have no effect. */
        void aborted(String reason);
    }

    /**
     * Creates an attempt, which {@link #proceed} begins.
     *
     * @param begunAt the time at which the transaction was begun first, by the monotonic clock
     */
    Attempt(
            Coordinator.Setup setup,
            Procedure procedure,
            TransactionId id,
            ReadTime time,
            long begunAt,
            Listener listener) {
        host = setup.host();
        calls = setup.calls();
        owners = setup.owners();
        source = setup.source();
        rules = setup.rules();
        commitsInParallel = setup.commitsInParallel();
        this.procedure = procedure;
        this.id = id;
        this.time = time;
        this.begunAt = begunAt;
        this.listener = listener;
    }

    /** Takes over what an earlier attempt has read and computed. */
    void reuse(Attempt earlier) {
        reads.putAll(earlier.reads);
        writes.putAll(earlier.writes);
        done.addAll(earlier.done);
    }

    /** Continues with the next steps, as soon as the client does if the transaction is interactive. */
    void proceed() {
        Interaction interaction = procedure.interaction();
        if (interaction == null) {
            executeNext();
            return;
        }
        long next = interaction.next(done.size());
        if (next != Interaction.NEVER) {
            long now = host.clock().monotonic();
            host.after("next-step", Math.max(0, begunAt + next - now), this::executeNext);
        }
    }

    private void executeNext() {
        if (state == State.OVER) {
            return;
        }
        List<Object> next = procedure.next(Collections.unmodifiableList(done));
        Interaction interaction = procedure.interaction();
        if (!next.isEmpty()) {
            read(unknownKeys(next), () -> {
                next.forEach(step -> done.add(execute((List<?>) step)));
                proceed();
            });
        } else if (interaction != null && !interaction.commits()) {
            abort(Procedure.ABORTED_BY_CLIENT);
        } else if (writes.isEmpty()) {
            committed();
        } else {
            prewrite();
        }
    }

    /** Returns the keys whose values some steps need. */
    private Set<@Nullable Object> unknownKeys(List<Object> steps) {
        Set<@Nullable Object> unknown = new LinkedHashSet<>();
        Set<@Nullable Object> written = new LinkedHashSet<>(writes.keySet());
        for (Object step : steps) {
            Object key = ((List<?>) step).get(1);
            if ("w".equals(((List<?>) step).get(0))) {
                written.add(key);
            } else if (!written.contains(key) && !reads.containsKey(key)) {
                unknown.add(key);
            }
        }
        return unknown;
    }

    private Object execute(List<?> step) {
        Object key = step.get(1);
        KeyRange range = Procedure.range(step);
        if (range != null) {
            Map<@Nullable Object, @Nullable Object> rows = new LinkedHashMap<>();
            ((List<?>) Objects.requireNonNull(reads.get(key)))
                    .forEach(row -> rows.put(((List<?>) row).get(0), ((List<?>) row).get(1)));
            rows.putAll(writes);
            return Procedure.predicateRead(range, rows);
        }
        Object value = writes.containsKey(key) ? writes.get(key) : reads.get(key);
        if (Procedure.isRead(step)) {
            return Procedure.step("r", key, value);
        }
        writes.put(key, Procedure.written(step, value));
        return step;
    }

    private void read(Set<@Nullable Object> keys, Runnable then) {
        List<GroupRequest> requests = new ArrayList<>();
        byGroup(keys).forEach((group, its) -> requests.add(new Read(group, id, its, time)));
        callAll(requests, answers -> {
            long newest = 0;
            for (GroupAnswer answer : answers) {
                switch (answer) {
                    case GroupAnswer.Uncertain uncertain -> newest = Math.max(newest, uncertain.timestamp());
                    case GroupAnswer.Values values -> values.reads().forEach(this::keep);
                    default -> {}
                }
            }
            if (newest == 0) {
                then.run();
            } else {
                keys.forEach(reads::remove);
                moveTo(newest, reads.keySet(), () -> read(keys, then));
            }
        });
    }

    /** Keeps the result of a read. Each group returns its own rows of a range. */
    private void keep(Object read) {
        List<?> step = (List<?>) read;
        Object key = step.get(1);
        if (Procedure.range(read) != null && reads.get(key) instanceof List<?> others) {
            List<Object> rows = new ArrayList<>(others);
            rows.addAll((List<?>) Objects.requireNonNull(step.get(2)));
            reads.put(key, rows);
        } else {
            reads.put(key, step.get(2));
        }
    }

    /** Gives the transaction a later timestamp, if some keys that it has read are unchanged until then; otherwise it aborts. */
    private void moveTo(long timestamp, Collection<@Nullable Object> keys, Runnable then) {
        List<GroupRequest> requests = new ArrayList<>();
        byGroup(keys).forEach((group, its) -> requests.add(new Refresh(group, id, its, time.at(), timestamp)));
        callAll(requests, answers -> {
            time = new ReadTime(timestamp, Math.max(timestamp, time.until()));
            then.run();
        });
    }

    private void prewrite() {
        hasIntents = true;
        int decider = decider();
        List<GroupRequest> requests = new ArrayList<>();
        Map<Integer, List<@Nullable Object>> byGroup = byGroup(writes.keySet());
        byGroup.forEach((group, keys) -> {
            List<Object> steps = new ArrayList<>();
            keys.forEach(key -> steps.add(Procedure.step("w", key, writes.get(key))));
            List<Integer> staged = commitsInParallel && group == decider ? List.copyOf(byGroup.keySet()) : List.of();
            requests.add(new Prewrite(group, id, decider, time.at(), steps, staged));
        });
        callAll(requests, answers -> {
            long earliest = time.at();
            for (GroupAnswer answer : answers) {
                earliest = Math.max(earliest, ((GroupAnswer.Prewritten) answer).timestamp());
            }
            if (earliest == time.at()) {
                isCommitted = commitsInParallel;
                decide();
            } else {
                source.atLeast(earliest, later -> moveTo(later, keysToRefresh(), this::decide));
            }
        });
    }

    /** Returns the first group that the transaction writes to, which decides about it. */
    private int decider() {
        return owners.applyAsInt(writes.keySet().iterator().next());
    }

    private Collection<@Nullable Object> keysToRefresh() {
        Set<@Nullable Object> keys = new LinkedHashSet<>(reads.keySet());
        if (!rules.refreshesReads()) {
            keys.retainAll(writes.keySet());
        }
        return keys;
    }

    private void decide() {
        if (state != State.RUNNING) {
            return;
        }
        long wait = rules.awaitsTimestamp() ? source.commitWait(time.at()) : 0;
        if (wait > 0) {
            host.after("commit-wait", wait, this::decide);
            return;
        }
        state = State.IN_DOUBT;
        if (isCommitted || !rules.awaitsDecision()) {
            committed();
        }
        recordOutcome(time.at(), "another server has aborted it, because it took too long");
    }

    /** Proposes an outcome to the deciding group, and accepts its decision. */
    private void recordOutcome(long timestamp, String abortReason) {
        calls.call(new End(decider(), id, timestamp), () -> true, answer -> {
            if (answer instanceof GroupAnswer.Ended ended) {
                tellOthers(ended.timestamp());
                if (ended.timestamp() == VersionStore.ABORTED) {
                    aborted(abortReason);
                } else {
                    committed();
                }
            }
        });
    }

    private void committed() {
        if (state != State.OVER) {
            state = State.OVER;
            listener.committed(procedure.answer(Collections.unmodifiableList(done)), time.at());
        }
    }

    /** Aborts the transaction, unless it may be committed already. */
    void abort(String reason) {
        if (state != State.RUNNING) {
            return;
        }
        if (hasIntents && commitsInParallel) {
            // Others may find all intents in place, and commit it.
            state = State.IN_DOUBT;
            recordOutcome(VersionStore.ABORTED, reason);
            return;
        }
        if (hasIntents) {
            calls.call(new End(decider(), id, VersionStore.ABORTED), () -> false, answer -> {});
            tellOthers(VersionStore.ABORTED);
        }
        aborted(reason);
    }

    private void aborted(String reason) {
        if (state != State.OVER) {
            state = State.OVER;
            listener.aborted(reason);
        }
    }

    /** Tells the outcome to the other groups with intents. One that does not hear it asks the deciding group. */
    private void tellOthers(long timestamp) {
        byGroup(writes.keySet()).forEach((group, keys) -> {
            if (group != decider()) {
                calls.call(new End(group, id, timestamp), () -> false, answer -> {});
            }
        });
    }

    /** Returns the keys by the group that stores them; each group may have a part of a range. */
    private Map<Integer, List<@Nullable Object>> byGroup(Collection<@Nullable Object> keys) {
        Map<Integer, List<@Nullable Object>> all = new TreeMap<>();
        for (Object key : keys) {
            boolean isRange = KeyRange.of(key) != null;
            int owner = isRange ? 0 : owners.applyAsInt(key);
            for (int group = owner; group < (isRange ? calls.groups() : owner + 1); group++) {
                all.computeIfAbsent(group, first -> new ArrayList<>()).add(key);
            }
        }
        return all;
    }

    /** Sends requests to several groups, and continues when all are answered. If one is refused, the transaction aborts. */
    private void callAll(List<GroupRequest> requests, Consumer<List<GroupAnswer>> then) {
        List<GroupAnswer> answers = new ArrayList<>();
        for (GroupRequest request : requests) {
            calls.call(request, () -> state == State.RUNNING, answer -> {
                answers.add(answer);
                if (state != State.RUNNING) {
                    return;
                }
                if (answer instanceof GroupAnswer.Refused refused) {
                    abort(refused.reason());
                } else if (answers.size() == requests.size()) {
                    then.accept(answers);
                }
            });
        }
        if (requests.isEmpty()) {
            then.accept(answers);
        }
    }
}
