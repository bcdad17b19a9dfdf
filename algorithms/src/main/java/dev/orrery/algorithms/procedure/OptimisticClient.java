package dev.orrery.algorithms.procedure;

import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * The transactions of a client of a {@link KeyValueStore}. One whose steps are known is a single command, so it is strictly serializable by
 * construction. Otherwise the client reads first, keeps its writes, and ends with a command that writes only if all reads would find the same
 * values again (optimistic concurrency control; Kung and Robinson, 1981). If they would not, the transaction fails without an effect.
 */
public final class OptimisticClient implements Client {
    private final Host host;
    private final Client store;

    /** @param store executes single commands */
    public OptimisticClient(Host host, Client store) {
        this.host = host;
        this.store = store;
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        Procedure procedure = Procedure.of(invocation);
        if (procedure == null) {
            store.invoke(invocation, timeoutNanos, completion);
        } else if (procedure instanceof Procedure.Interactive interactive) {
            new InteractiveTransaction(host, store, interactive, timeoutNanos, completion).proceed();
        } else {
            long deadline = host.clock().monotonic() + timeoutNanos;
            new Running(procedure, deadline, completion).continueWith(List.of());
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        store.receive(from, message);
    }

    @Override
    public void refused(NodeId to, Message message) {
        store.refused(to, message);
    }

    /** A transaction that has not ended. */
    private final class Running {
        private final Procedure procedure;
        private final long deadline;
        private final Completion completion;
        private final List<Object> done = new ArrayList<>();

        Running(Procedure procedure, long deadline, Completion completion) {
            this.procedure = procedure;
            this.deadline = deadline;
            this.completion = completion;
        }

        void continueWith(List<?> results) {
            done.addAll(results);
            List<Object> next = procedure.next(Collections.unmodifiableList(done));
            if (next.isEmpty()) {
                completion.ok(procedure.answer(Collections.unmodifiableList(done)));
            } else if (done.isEmpty() || next.stream().allMatch(Procedure::isRead)) {
                execute("txn", next, 0);
            } else {
                List<Object> validated = new ArrayList<>(done);
                validated.addAll(next);
                execute("commit", validated, done.size());
            }
        }

        /** @param known the number of steps whose results are known already */
        private void execute(String f, List<Object> steps, int known) {
            long left = deadline - host.clock().monotonic();
            if (left <= 0) {
                completion.fail("the transaction took too long");
                return;
            }
            boolean hasWrites = !steps.stream().allMatch(Procedure::isRead);
            Consumer<List<?>> then = results -> continueWith(results.subList(known, results.size()));
            store.invoke(new Invocation(f, null, steps), left, new CommandCompletion(completion, hasWrites, then));
        }
    }
}
