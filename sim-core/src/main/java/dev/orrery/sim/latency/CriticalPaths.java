package dev.orrery.sim.latency;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.trace.TransportMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A recorder of the causal chains of a run. It splits the latency of each successful operation into its parts, and records where each
 * failed or slow operation waited. The engine reports each event with its cause.
 * Nothing is recorded while no operation is open, and steps are kept only while an open operation can need them.
 */
public final class CriticalPaths implements History.Listener {
    /** The node of steps that happen on no node, such as those of a link. */
    public static final int NO_NODE = -1;

    static final LatencyPart[] PARTS = LatencyPart.values();

    /** The maximum number of steps in memory, about 40 MB. The time before them is unattributed. */
    private static final int MAX_STEPS = 1 << 19;

    /** The number of low bits of a stored number that hold the part; the others hold its nanoseconds. */
    private static final int PART_BITS = 4;

    private final LongSupplier clock;
    private final List<NodeState> nodes = new ArrayList<>();

    /** By sequence number of a scheduled event, the step that scheduled it. */
    private final Map<Long, Step> causes = new LinkedHashMap<>();

    /** The steps that open operations can need, in order. */
    private final ArrayDeque<Step> steps = new ArrayDeque<>();

    /** The operations since the oldest open one, in order. The first one is open. */
    private final ArrayDeque<OpenOperation> operations = new ArrayDeque<>();

    /** By operation, its parts that are not 0; null unless it succeeded. */
    private final List<long @Nullable []> results = new ArrayList<>();

    /** By operation, where it waited, if it failed or was slow. */
    private final Map<Integer, List<Wait>> waits = new LinkedHashMap<>();

    private @Nullable Step current;
    private long lastId;

    /** The node of the current event, which is the client of an operation that is invoked now. */
    private int client = NO_NODE;

    /** The number of running clients that hold a lock. */
    private int holders;

    /** The virtual time in nanoseconds at which a lock was last released; {@link Long#MAX_VALUE} after the crash of a holder. */
    private long releasedAt;

    private static final class NodeState {
        @Nullable
        OpenOperation operation;

        String role = "";
        long leaderSince;
        boolean isHolder;
    }

    /**
     * Creates a recorder.
     *
     * @param clock returns the virtual time in nanoseconds
     */
    public CriticalPaths(LongSupplier clock) {
        this.clock = clock;
    }

    /**
     * Returns the nanoseconds of each {@link LatencyPart} of an operation, by index. Their sum is the operation's latency, from the
     * intended time of the request.
     *
     * @return null unless the operation succeeded
     */
    public long @Nullable [] partsOf(int operation) {
        long[] stored = operation < results.size() ? results.get(operation) : null;
        if (stored == null) {
            return null;
        }
        long[] nanos = new long[PARTS.length];
        for (long part : stored) {
            nanos[(int) (part & ((1 << PART_BITS) - 1))] = part >>> PART_BITS;
        }
        return nanos;
    }

    /**
     * Returns where an operation waited, from its invocation to its end or until now. The result is empty if the operation succeeded
     * within {@link Outages#MIN_NANOS} of its intended time, or if no simulated client invoked it.
     */
    public List<Wait> waitsOf(int operation) {
        List<Wait> stored = waits.get(operation);
        OpenOperation open = stored == null ? find(operation) : null;
        return open != null ? open.path.waits(null) : Objects.requireNonNullElse(stored, List.of());
    }

    /** Returns the step that causes what happens now; null if no operation is open. An action from outside starts a new chain. */
    public @Nullable Step current() {
        if (!operations.isEmpty() && isOutside()) {
            enter(null, LatencyPart.UNATTRIBUTED, NO_NODE);
        }
        return operations.isEmpty() ? null : current;
    }

    private boolean isOutside() {
        return current == null || current.at != clock.getAsLong();
    }

    /** Records the cause of an event that is scheduled now. */
    public void scheduled(long sequence, LatencyPart part) {
        // The end of a disk stall restarts pending operations from outside. They have waited for the disk all along.
        Step cause = part == LatencyPart.DISK && isOutside() ? null : current();
        if (cause != null) {
            causes.put(sequence, cause);
        }
    }

    /** Starts the step of a scheduled event. */
    public void happens(long sequence, LatencyPart part, int node) {
        enter(causes.isEmpty() ? null : causes.remove(sequence), part, node);
    }

    /** Starts a step on a node, after the time since its cause was spent on a part. */
    public void enter(@Nullable Step cause, LatencyPart part, int node) {
        enter(cause, part, node, cause == null ? null : cause.attempt);
    }

    /** Starts the step of a periodic timer. It serves all requests alike, whichever of them has set it last. */
    public void enterPeriodic(@Nullable Step cause, int node) {
        enter(cause, LatencyPart.TIMERS, node, null);
    }

    private void enter(@Nullable Step cause, LatencyPart part, int node, @Nullable Step attempt) {
        client = node;
        if (operations.isEmpty()) {
            current = null;
            return;
        }
        Step step = new Step(++lastId, clock.getAsLong(), node, part, cause);
        NodeState state = state(node);
        step.leaderSince = state.leaderSince;
        if (state.operation != null) {
            step.operation = state.operation;
            step.attempt = step;
            if (cause != null && cause.node != node) {
                state.operation.received(step, cause);
            }
        } else if (attempt != null && attempt.operation != null && attempt.operation.isOpen) {
            step.attempt = attempt;
            attempt.operation.visited(step);
        }
        current = step;
        steps.add(step);
        if (steps.size() > MAX_STEPS) {
            steps.remove().detach();
        }
    }

    private NodeState state(int node) {
        while (nodes.size() <= node - NO_NODE) {
            nodes.add(new NodeState());
        }
        return nodes.get(node - NO_NODE);
    }

    /** Makes an earlier step of this instant the current one again. */
    public void restore(@Nullable Step step) {
        current = step;
    }

    /** Returns a function that runs an action later as the continuation of the current step, after the time in between was spent on a part. */
    public Consumer<Runnable> suspend(LatencyPart part, int node) {
        Step suspended = current();
        return action -> {
            Step interrupted = current();
            enter(suspended, part, node);
            action.run();
            restore(interrupted);
        };
    }

    /** Records a message that a node sends in the current step. Returns its hop, or null if no open operation waits for it. */
    public @Nullable Hop sent(int node, NodeId to, Message message) {
        Step step = current;
        OpenOperation operation =
                step == null || step.node != node || step.attempt == null ? null : step.attempt.operation;
        if (step == null || operation == null || !operation.isOpen) {
            return null;
        }
        if (step.operation != null) {
            operation.sent(step, message);
        }
        return isAcknowledgement(message)
                ? null
                : operation.path.sent(step, to, state(node).role, state(to.index()).role);
    }

    /**
     * Records that the node of the current step handles a message, which has a hop if an operation caused it.
     *
     * @param isAwaited false for a response to a request that its node has given up
     */
    public void delivered(NodeId from, Message message, @Nullable Hop hop, boolean isAwaited) {
        Step step = current;
        if (step != null && hop != null && hop.isOpen) {
            hop.path.delivered(hop, step, state(step.node).role);
        } else if (step != null && step.operation != null && isAwaited && !isAcknowledgement(message)) {
            step.operation.path.deliveredFrom(from, step);
        }
    }

    private static boolean isAcknowledgement(Message message) {
        return message instanceof TransportMessage transport && transport.isAcknowledgement();
    }

    /** Records that a timer fires in the current step. */
    public void fired(String timer) {
        if (current != null) {
            current.timer = timer;
        }
    }

    /** Records that the client of the current step has given up an attempt, and will try again. */
    public void retried() {
        if (current != null && current.operation != null) {
            current.operation.path.retried(current.timer);
        }
    }

    /** Records the new role of a node. */
    public void role(int node, String role) {
        NodeState state = state(node);
        state.role = role;
        long now = clock.getAsLong();
        state.leaderSince = Roles.LEADERS.contains(role) ? now : 0;
        if (current != null && current.node == node) {
            current.leaderSince = Math.max(current.leaderSince, state.leaderSince);
        }
        boolean holds = role.equals("holder") || role.equals("permit-holder");
        if (holds && !state.isHolder) {
            if (state.operation != null) {
                state.operation.waitedForLock = holders > 0 || releasedAt > state.operation.invokedAt;
            }
            holders++;
            releasedAt = Math.min(releasedAt, now);
        } else if (!holds && state.isHolder) {
            holders--;
            releasedAt = Math.max(releasedAt, now);
        }
        state.isHolder = holds;
    }

    /** Records which nodes are paused from now on. */
    public void paused(IntPredicate isPaused) {
        operations.stream()
                .filter(operation -> operation.isOpen)
                .forEach(operation -> operation.path.paused(isPaused.test(operation.client)));
    }

    /** Records the end of a node's process. Its lock stays taken until the next client gets it. */
    public void down(int node) {
        NodeState state = state(node);
        if (state.isHolder) {
            holders--;
            releasedAt = Long.MAX_VALUE;
        }
        state.isHolder = false;
        state.leaderSince = 0;
        state.role = "";
        if (state.operation != null) {
            waits.put(state.operation.index, state.operation.path.waits(null));
        }
        close(state);
        operations.forEach(operation -> operation.path.down(node));
    }

    @Override
    public void invoked(Operation operation) {
        NodeState state = state(client);
        if (client != NO_NODE && state.operation == null) {
            state.operation =
                    new OpenOperation(operation.index(), client, operation.invokedAt(), new RequestPath(client, clock));
            operations.add(state.operation);
            enter(null, LatencyPart.UNATTRIBUTED, client);
        }
    }

    @Override
    public void completed(Operation operation) {
        OpenOperation open = find(operation.index());
        if (open == null) {
            return;
        }
        Step last = isOutside() ? null : current;
        boolean isOk = operation.outcome() == Operation.Outcome.OK;
        if (isOk) {
            store(open.index, PathWalk.of(operation, open, last));
        }
        if (!isOk || operation.completedAt() - operation.intendedAt() >= Outages.MIN_NANOS) {
            waits.put(open.index, open.path.waits(isOk ? null : last));
        }
        close(state(open.client));
    }

    private @Nullable OpenOperation find(int index) {
        OpenOperation open = state(client).operation;
        if (open != null && open.index == index) {
            return open;
        }
        return operations.stream()
                .filter(each -> each.isOpen && each.index == index)
                .findFirst()
                .orElse(null);
    }

    private void store(int operation, long[] nanos) {
        int count = 0;
        for (int part = 0; part < nanos.length; part++) {
            if (nanos[part] != 0) {
                nanos[count++] = nanos[part] << PART_BITS | part;
            }
        }
        while (results.size() <= operation) {
            results.add(null);
        }
        results.set(operation, Arrays.copyOf(nanos, count));
    }

    /** Closes the operation of a client, and frees the steps before the oldest operation that is still open. */
    private void close(NodeState state) {
        if (state.operation != null) {
            state.operation.close();
            state.operation = null;
        }
        while (!operations.isEmpty() && !operations.element().isOpen) {
            operations.remove();
        }
        long neededFrom = operations.isEmpty() ? Long.MAX_VALUE : operations.element().invokedAt;
        while (!steps.isEmpty() && steps.element().at < neededFrom) {
            steps.remove().detach();
        }
    }
}
