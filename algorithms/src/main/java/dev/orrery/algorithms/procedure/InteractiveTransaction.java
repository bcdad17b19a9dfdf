package dev.orrery.algorithms.procedure;

import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Interaction;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An interactive transaction on a replicated store. Each read is a command of its own; writes stay at the client. The last command writes
 * only if all reads would find the same values again.
 */
final class InteractiveTransaction {
    private final Host host;
    private final Client store;
    private final List<Object> steps;
    private final Interaction interaction;
    private final long begunAt;
    private final long deadline;
    private final Completion completion;
    /** The reads with the values of the store, which the last command compares. */
    private final List<Object> reads = new ArrayList<>();

    private final List<Object> writes = new ArrayList<>();
    /** The steps for the client, whose reads find its own writes. */
    private final List<Object> done = new ArrayList<>();

    InteractiveTransaction(
            Host host, Client store, Procedure.Interactive transaction, long timeoutNanos, Completion completion) {
        this.host = host;
        this.store = store;
        steps = transaction.steps();
        interaction = transaction.interaction();
        this.completion = completion;
        begunAt = host.clock().monotonic();
        deadline = begunAt + timeoutNanos;
    }

    /** Waits for the time of the next step, or of the end. */
    void proceed() {
        long next = interaction.next(done.size());
        long now = host.clock().monotonic();
        if (next >= deadline - begunAt) {
            host.after(
                    "transaction-timeout",
                    Math.max(0, deadline - now),
                    () -> completion.fail("the client did not end it in time"));
        } else {
            host.after("next-step", Math.max(0, begunAt + next - now), this::execute);
        }
    }

    private void execute() {
        if (done.size() == steps.size()) {
            end();
            return;
        }
        Object step = steps.get(done.size());
        if (!Procedure.isRead(step)) {
            writes.add(step);
            done.add(step);
            proceed();
            return;
        }
        send("txn", List.of(step), results -> {
            List<?> read = (List<?>) results.get(0);
            reads.add(read);
            KeyRange range = Procedure.range(read);
            done.add(
                    range == null
                            ? Procedure.step("r", read.get(1), withOwnWrites(read.get(1), read.get(2)))
                            : withOwnWrites(range, (List<?>) Objects.requireNonNull(read.get(2))));
            proceed();
        });
    }

    private @Nullable Object withOwnWrites(@Nullable Object key, @Nullable Object stored) {
        Object value = stored;
        for (Object write : writes) {
            List<?> parts = (List<?>) write;
            if (Objects.equals(parts.get(1), key)) {
                value = Procedure.written(parts, value);
            }
        }
        return value;
    }

    private List<@Nullable Object> withOwnWrites(KeyRange range, List<?> stored) {
        Map<@Nullable Object, @Nullable Object> rows = new LinkedHashMap<>();
        stored.forEach(row -> rows.put(((List<?>) row).get(0), ((List<?>) row).get(1)));
        for (Object write : writes) {
            List<?> parts = (List<?>) write;
            rows.put(parts.get(1), Procedure.written(parts, rows.get(parts.get(1))));
        }
        return Procedure.predicateRead(range, rows);
    }

    private void end() {
        if (!interaction.commits()) {
            completion.fail(Procedure.ABORTED_BY_CLIENT);
            return;
        }
        List<Object> all = new ArrayList<>(reads);
        all.addAll(writes);
        send("commit", all, results -> completion.ok(Collections.unmodifiableList(done)));
    }

    private void send(String f, List<Object> command, Consumer<List<?>> then) {
        long left = Math.max(1, deadline - host.clock().monotonic());
        boolean hasWrites = f.equals("commit") && !writes.isEmpty();
        store.invoke(new Invocation(f, null, command), left, new CommandCompletion(completion, hasWrites, then));
    }
}
