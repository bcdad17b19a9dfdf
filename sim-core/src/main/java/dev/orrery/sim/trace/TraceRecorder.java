package dev.orrery.sim.trace;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.PrintedLine;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Records the events of a run. Each event gets the next id, from 1, and as its cause the id of the event that was being handled; 0 if there
 * was none. Times are in virtual nanoseconds.
 */
public final class TraceRecorder implements History.Listener {
    private final TraceLog log;
    private final Trace trace;
    private long cause;
    private BiConsumer<Process, StatePanel> stateReader = Process::describe;
    /** By operation, the id of the event that completed it, or 0. */
    private long[] completions = new long[64];

    /**
     * Creates a recorder at the beginning of a run.
     *
     * @param limit number of latest events to keep in memory, at least 1
     */
    public TraceRecorder(int limit) {
        log = new TraceLog(limit);
        trace = new Trace(log);
    }

    /** Sets the source of the current step's number. */
    public void numberSteps(LongSupplier currentStep) {
        log.currentStep = currentStep;
    }

    /**
     * Starts recording the numbers of steps and the events of disks.
     *
     * @param reader shows the state of a process
     */
    public void recordSteps(BiConsumer<Process, StatePanel> reader) {
        log.hasSteps = true;
        stateReader = reader;
    }

    /** Sets the function that hides the secrets in keys and messages. By default, it hides the queries of URLs. */
    public void filter(UnaryOperator<String> filter) {
        log.filter = filter;
    }

    /** Returns whether {@link #recordSteps} was called. */
    public boolean hasSteps() {
        return log.hasSteps;
    }

    /** Returns the function that shows the state of a process. */
    public BiConsumer<Process, StatePanel> stateReader() {
        return stateReader;
    }

    /** Assigns the latest event to a step that has already ended. */
    public void moveLatestTo(long step) {
        log.moveLatestTo(step);
    }

    /** Records an event of a node's disk, if steps are recorded. Successful reads change nothing, and are omitted. */
    public void disk(long at, NodeId node, DiskEvent event) {
        if (log.hasSteps && !event.what().equals("read")) {
            log.append(at, TraceKind.NOTE, node.index(), TraceLog.NO_NODE, cause, 0, event);
        }
    }

    /** Returns the recorded trace. */
    public Trace trace() {
        return trace;
    }

    /** Returns the id of the event that causes the present actions. */
    public long cause() {
        return cause;
    }

    /** Sets the event that causes the following actions. */
    public void during(long event) {
        cause = event;
    }

    /** Returns an action whose cause is the current event, whenever it runs. */
    public Runnable keepingCause(Runnable action) {
        long planned = cause;
        return () -> {
            cause = planned;
            action.run();
        };
    }

    /** Adds a node. Nodes must be added in the order of their indices. */
    public void joined(NodeId node) {
        trace.joined(node);
    }

    /** Records a message that is sent; returns the id of this event, which is the number of the message. */
    public long sent(long at, NodeId from, NodeId to, Message message) {
        return log.append(at, TraceKind.SEND, from.index(), to.index(), cause, 0, message);
    }

    /** Records a message that arrives, as the cause of the following actions. */
    public void received(long at, NodeId to, NodeId from, long message) {
        cause = log.append(at, TraceKind.RECV, to.index(), from.index(), message, message, null);
    }

    /** Records that a message, or one copy of it, is lost. */
    public void dropped(long at, long message, String why) {
        log.append(at, TraceKind.DROP, TraceLog.NO_NODE, TraceLog.NO_NODE, message, message, why);
    }

    /** Records that the network duplicates a message. */
    public void duplicated(long at, long message) {
        log.append(at, TraceKind.DUP, TraceLog.NO_NODE, TraceLog.NO_NODE, message, message, null);
    }

    /** Records that a timer is set; returns the id of this event, which is the cause of its firing. */
    public long timerSet(long at, NodeId node, String timer, long deadline) {
        return log.append(at, TraceKind.TIMER_SET, node.index(), TraceLog.NO_NODE, cause, deadline, timer);
    }

    /** Records that a timer fires, as the cause of the following actions. */
    public void timerFired(long at, NodeId node, String timer, long set) {
        cause = log.append(at, TraceKind.TIMER_FIRE, node.index(), TraceLog.NO_NODE, set, 0, timer);
    }

    /** Records the end of an incarnation: by {@code kill}, {@code stop} or {@code remove}. */
    public void crashed(long at, NodeId node, String how) {
        log.append(at, TraceKind.CRASH, node.index(), TraceLog.NO_NODE, cause, 0, how);
    }

    /** Records the restart of a node, as the cause of the following actions. */
    public void restarted(long at, NodeId node) {
        cause = log.append(at, TraceKind.RESTART, node.index(), TraceLog.NO_NODE, cause, 0, null);
    }

    /** Records the new role of a node. */
    public void role(long at, NodeId node, String role) {
        log.append(at, TraceKind.STATE, node.index(), TraceLog.NO_NODE, cause, 0, new Role(role));
    }

    /** Records the change of a number that a node reports. */
    public void state(long at, NodeId node, String name, long value) {
        log.append(at, TraceKind.STATE, node.index(), TraceLog.NO_NODE, cause, value, name);
    }

    /** Records the changes of a node's state in the step that has just ended. */
    public void shows(long at, NodeId node, StateChanges changes) {
        log.append(at, TraceKind.SHOWS, node.index(), TraceLog.NO_NODE, cause, 0, changes);
        log.moveLatestTo(log.currentStep.getAsLong() - 1);
    }

    /** Records an event reported by a node; {@code field} is empty if it has no number. */
    public void note(long at, NodeId node, String event, String field, long value) {
        log.append(at, TraceKind.NOTE, node.index(), TraceLog.NO_NODE, cause, value, new Note(event, field));
    }

    /** Records the invocation of an operation, as the cause of the following actions. */
    @Override
    public void invoked(Operation operation) {
        cause = log.append(
                operation.invokedAt(), TraceKind.INVOKE, TraceLog.NO_NODE, TraceLog.NO_NODE, cause, 0, operation);
    }

    /** Records the completion of an operation with its {@link Operation#outcome}. */
    @Override
    public void completed(Operation operation) {
        TraceKind kind = switch (operation.outcome()) {
            case OK -> TraceKind.OK;
            case FAIL -> TraceKind.FAIL;
            case INFO -> TraceKind.INFO;
            case OPEN -> throw new IllegalArgumentException("operation " + operation.index() + " is open");
        };
        if (operation.index() >= completions.length) {
            completions = Arrays.copyOf(completions, 2 * operation.index());
        }
        completions[operation.index()] =
                log.append(operation.completedAt(), kind, TraceLog.NO_NODE, TraceLog.NO_NODE, cause, 0, operation);
    }

    /** Records the beginning of a fault, as the cause of the following actions. */
    public void fault(long at, TracedFault fault) {
        cause = log.append(at, TraceKind.FAULT, TraceLog.NO_NODE, TraceLog.NO_NODE, cause, 0, fault);
    }

    /** Records the end of a fault, as the cause of the following actions. */
    public void healed(long at, String id) {
        cause = log.append(at, TraceKind.HEAL, TraceLog.NO_NODE, TraceLog.NO_NODE, cause, 0, id);
    }

    /** Records a violation found after the run. Its cause is the completion of the operation that shows it. */
    public void violation(long at, String property, String message, int operation) {
        violation(at, property, message, List.of(), operation < completions.length ? completions[operation] : 0);
    }

    /** Records a violation found during the run. */
    public void violation(long at, String property, String message, List<NodeId> nodes) {
        violation(at, property, message, nodes, cause);
    }

    private void violation(long at, String property, String message, List<NodeId> nodes, long because) {
        Violation violation = new Violation(property, UrlSecrets.hide(message), List.copyOf(nodes));
        log.append(at, TraceKind.VIOLATION, TraceLog.NO_NODE, TraceLog.NO_NODE, because, 0, violation);
    }

    /** A role, as a type of its own to distinguish it from the name of a number. */
    record Role(String name) {}

    /** An event reported by a node. */
    record Note(String event, String field) {
        /** Returns whether it is a line that an ordinary program has printed. */
        boolean isOutput() {
            return PrintedLine.matches(event);
        }
    }

    /** A violation of a property. */
    record Violation(String property, String message, List<NodeId> nodes) {}
}
