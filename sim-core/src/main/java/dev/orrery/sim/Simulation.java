package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.cpu.CpuUsage;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.disk.DiskFaults;
import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.history.History;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.metrics.NodeActivity;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.network.Imposed;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.network.LinkSet;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.runtime.CrashPointListener;
import dev.orrery.sim.runtime.DriftingClock;
import dev.orrery.sim.runtime.Node;
import dev.orrery.sim.runtime.WatchedHistory;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceExecutor;
import dev.orrery.sim.trace.TraceHeader;
import dev.orrery.sim.trace.TraceRecorder;
import dev.orrery.sim.trace.TracedFault;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A simulation: nodes in a simulated world, and virtual time that jumps from event to event. All times are virtual times in
 * nanoseconds since the beginning, all durations are in nanoseconds.
 *
 * <p>The same configuration, seed and calls give the same {@link #digest}. Only the thread that created a simulation may use it; any
 * other gets an {@link IllegalStateException}. Simulations share nothing, so each core may run one.
 *
 * <pre>{@code
 * Simulation simulation = new Simulation(new Seed(42), SimulationConfig.DEFAULT);
 * NodeId n1 = simulation.add("n1", host -> new Greeter(host));
 * simulation.at(5_000_000_000L, () -> simulation.kill(n1, CrashPolicy.LOSE_UNSYNCED));
 * simulation.runUntil(60_000_000_000L);
 * }</pre>
 */
@API(status = STABLE, since = "0.1.0")
public final class Simulation {
    private final World world;

    /** Creates an empty world at time 0, monitored as in {@link Scrutiny#DEFAULT}. */
    public Simulation(Seed seed, SimulationConfig config) {
        this(seed, config, Scrutiny.DEFAULT);
    }

    /** Creates an empty world at time 0, whose events happen in the order of time. */
    public Simulation(Seed seed, SimulationConfig config, Scrutiny scrutiny) {
        this(seed, config, scrutiny, Schedule.TIME);
    }

    /** Creates an empty world at time 0. */
    public Simulation(Seed seed, SimulationConfig config, Scrutiny scrutiny, Schedule schedule) {
        world = new World(seed, config, scrutiny, schedule);
    }

    /**
     * Adds a node with an exact clock and boots it at once.
     *
     * @throws IllegalArgumentException if the name is taken
     */
    public NodeId add(String name, ProcessFactory factory) {
        return add(name, factory, 0, 0);
    }

    /**
     * Adds a node and boots it at once. This is possible at any time of a run.
     *
     * @param skewNanos offset of its wall clock in nanoseconds, positive if it is ahead
     * @param driftPpm drift of its clocks in parts per million, positive if they are fast
     * @throws IllegalArgumentException if the name is taken
     */
    public NodeId add(String name, ProcessFactory factory, long skewNanos, long driftPpm) {
        return add(name, factory, skewNanos, driftPpm, null);
    }

    /**
     * Adds a node in a zone, as {@link #add(String, ProcessFactory, long, long)} does without one.
     *
     * @param zone zone that determines the latency of the node's links, and that a fault can hit as a whole; null for none
     */
    public NodeId add(String name, ProcessFactory factory, long skewNanos, long driftPpm, @Nullable String zone) {
        world.thread.check();
        NodeId id = world.nodes.nextId(name);
        if (zone != null) {
            world.network.place(id, zone);
        }
        boot(id, factory, skewNanos, driftPpm);
        return id;
    }

    /**
     * Adds nodes that know each other, with exact clocks, and boots them in this order.
     *
     * <pre>{@code
     * List<NodeId> servers = simulation.add(List.of("n1", "n2", "n3"), (host, all) -> new Replica(host, all));
     * }</pre>
     *
     * @param factory creates a process for each boot from its host and the ids of all these nodes
     * @throws IllegalArgumentException if a name is taken
     */
    public List<NodeId> add(List<String> names, BiFunction<Host, List<NodeId>, Process> factory) {
        world.thread.check();
        List<NodeId> ids = new ArrayList<>();
        for (String name : names) {
            ids.add(new NodeId(world.nodes.nextId(name).index() + ids.size(), name));
        }
        List<NodeId> all = List.copyOf(ids);
        all.forEach(id -> boot(id, host -> factory.apply(host, all), 0, 0));
        return all;
    }

    private void boot(NodeId id, ProcessFactory factory, long skewNanos, long driftPpm) {
        DriftingClock clock = new DriftingClock(world.loop::now, skewNanos, driftPpm);
        world.lifecycle.join(id, world.chance, factory::create, clock);
    }

    /**
     * Schedules an action from outside, such as a fault, before the events of its time. Actions of the same time run in the order in
     * which they were scheduled.
     *
     * @param timeNanos virtual time in nanoseconds
     * @throws IllegalArgumentException if the time has passed
     */
    public void at(long timeNanos, Runnable action) {
        world.thread.check();
        if (timeNanos < now()) {
            throw new IllegalArgumentException("cannot schedule an action for " + Durations.format(timeNanos)
                    + ": virtual time is already " + Durations.format(now()));
        }
        TraceRecorder recorder = world.recorder;
        if (recorder == null) {
            world.loop.plan(timeNanos, action);
        } else {
            long cause = recorder.cause();
            world.loop.plan(timeNanos, () -> {
                recorder.during(cause);
                action.run();
            });
        }
    }

    /** Schedules an action for a virtual time, as {@link #at(long, Runnable)} does. */
    public void at(Duration time, Runnable action) {
        at(time.toNanos(), action);
    }

    /**
     * Runs all events up to and including a time, and sets virtual time to it, unless a violation ends the run before.
     *
     * @param endNanos virtual time in nanoseconds
     * @throws SimulationException if a handler throws, or more events happen or are pending than the step budget allows
     */
    public RunEnd runUntil(long endNanos) {
        return runUntil(endNanos, () -> true);
    }

    /** Runs all events up to and including a virtual time, as {@link #runUntil(long)} does. */
    public RunEnd runUntil(Duration end) {
        return runUntil(end.toNanos());
    }

    /**
     * Runs events as {@link #runUntil(long)} does, but can be interrupted. The run can then be continued.
     *
     * @param endNanos virtual time in nanoseconds
     * @param shouldContinue called every few thousand events; false interrupts the run
     */
    public RunEnd runUntil(long endNanos, BooleanSupplier shouldContinue) {
        world.thread.check();
        RunEnd end = world.loop.run(world.dispatch, endNanos, shouldContinue);
        if (world.recorder != null) {
            world.recorder.during(0);
        }
        if (end != RunEnd.STOPPED) {
            world.invariants.end();
        }
        return world.loop.isStopped() ? RunEnd.STOPPED : end;
    }

    /**
     * Runs until a number of events, a time, or a violation that ends the run, whichever comes first. The next run continues from there
     * as if this one had not ended.
     *
     * @param events number of events since the beginning, as {@link #digest} counts them
     * @param endNanos virtual time in nanoseconds
     * @throws SimulationException as {@link #runUntil(long)} does
     */
    public RunEnd runToEvent(long events, long endNanos) {
        world.thread.check();
        return world.loop.runAsking(world.dispatch, endNanos, () -> world.digest.events() < events);
    }

    /**
     * Ends the run: notifies each running process ({@link Process#dispose}), then the observers. Nothing happens in this simulation any more, but its
     * state can still be read. A further call does nothing.
     *
     * @throws SimulationException if one of them throws
     */
    public void end() {
        world.thread.check();
        world.end();
    }

    /**
     * Takes all later random choices of the network, the disks, the nodes and the clients from another seed. Scheduled events still
     * happen. Faults that are armed keep their draws.
     */
    public void reseed(Seed other) {
        world.thread.check();
        world.reseed(other);
    }

    /**
     * Notifies the invariants that the faults are healed.
     *
     * @param servers the healed servers
     * @param withinNanos the time that the system may take to recover, in nanoseconds
     */
    public void healed(List<NodeId> servers, long withinNanos) {
        world.thread.check();
        world.invariants.healed(servers, withinNanos);
    }

    /** Crashes a node. The policy decides which unsynced changes its disk keeps. Does nothing to a node that is down. */
    public void kill(NodeId id, CrashPolicy policy) {
        world.lifecycle.kill(node(id), policy);
    }

    /** Stops a node cleanly: its process is notified, and its disk synced. */
    public void stop(NodeId id) {
        world.lifecycle.stop(node(id));
    }

    /** Boots a node that is down, with a new process on the old disk. Does nothing to a node that is up. */
    public void restart(NodeId id) {
        world.lifecycle.restart(node(id));
        world.observers.conditionsChanged(now());
    }

    /** Removes a node permanently. */
    public void remove(NodeId id) {
        world.lifecycle.remove(node(id));
    }

    /** Lets a timer of a node fire at once. Does nothing if the node is down, or if no timer with this name is set. */
    public void expire(NodeId id, String timer) {
        world.lifecycle.expire(node(id), timer);
    }

    /** Returns the names of the timers that are set on a node. Several timers can have the same name. */
    public List<String> timers(NodeId id) {
        return world.lifecycle.timerNames(node(id));
    }

    /** Returns counts of what a node has done so far. */
    public NodeActivity activity(NodeId id) {
        return node(id).activity();
    }

    /** Pauses a node: its events are held back, as by SIGSTOP or a long garbage collection. */
    public void pause(NodeId id) {
        world.lifecycle.pause(node(id));
        world.observers.conditionsChanged(now());
    }

    /** Resumes a paused node. The events held back happen now, in order. */
    public void resume(NodeId id) {
        world.lifecycle.resume(node(id));
        world.observers.conditionsChanged(now());
    }

    /**
     * Cuts all links between nodes of different groups. Nodes in no group form one more. Replaces the partition of an earlier call.
     */
    public void partition(List<List<NodeId>> groups) {
        world.thread.check();
        world.links.partition(groups);
        world.observers.conditionsChanged(now());
    }

    /** Ends the partition begun by {@link #partition}. */
    public void healNetwork() {
        world.thread.check();
        world.links.heal();
        world.observers.conditionsChanged(now());
    }

    /**
     * Imposes a condition on some links, until it is lifted.
     *
     * @param label name of the condition in the trace when it loses a message, such as {@code loss:f2}
     */
    public Imposed impose(LinkCondition condition, LinkSet links, String label) {
        world.thread.check();
        Imposed imposed = world.links.impose(condition, links, label);
        world.observers.conditionsChanged(now());
        return imposed;
    }

    /** Ends a condition begun by {@link #impose}, and releases the messages that it held. Does nothing if it has ended before. */
    public void lift(Imposed imposed) {
        world.thread.check();
        world.links.lift(imposed);
        world.observers.conditionsChanged(now());
    }

    /** Returns whether a node is paused. */
    public boolean isPaused(NodeId id) {
        return node(id).isPaused();
    }

    /** Returns whether messages from one node now arrive at another, apart from random losses. */
    public boolean canReach(NodeId from, NodeId to) {
        return world.network.blockAtArrival(from, to) == null;
    }

    /** Returns the controls for faults of a node's disk. */
    public DiskFaults diskFaults(NodeId id) {
        return node(id).disk().faults();
    }

    /**
     * Returns the time in nanoseconds that a node's disk needs for all pending operations; {@link Long#MAX_VALUE} while it is stalled. After
     * the run, other threads may call it, since checks ask for it.
     */
    public long diskBusyNanos(NodeId id) {
        return world.nodes.get(id).disk().faults().busyNanos();
    }

    /**
     * Makes a node slow: each of its handlers takes some time, and later events wait in order. The effects of a handler happen at its
     * beginning.
     *
     * @param handlerNanos duration of each handler; 0 for full speed, at which handlers take no time
     */
    public void slow(NodeId id, long handlerNanos) {
        if (handlerNanos < 0) {
            throw new IllegalArgumentException("handler duration must not be negative, but is " + handlerNanos + " ns");
        }
        world.lifecycle.slow(node(id), handlerNanos);
    }

    /**
     * Gives a node a CPU: from now on each message to it occupies a core for some time, and others wait in a queue. A node without one
     * handles any number of messages in no time.
     *
     * @throws IllegalArgumentException if it has one already
     */
    public void setCpu(NodeId id, CpuConfig config) {
        if (hasCpu(id)) {
            throw new IllegalArgumentException(id + " already has a CPU");
        }
        world.lifecycle.setCpu(node(id), config);
    }

    /** Returns whether messages take time on a node. */
    public boolean hasCpu(NodeId id) {
        return node(id).hasCpu();
    }

    /**
     * Makes all work of a node's CPU take some times as long, from the next message on.
     *
     * @param factor at least 1; 1 for full speed
     */
    public void slowCpu(NodeId id, long factor) {
        if (factor < 1) {
            throw new IllegalArgumentException("factor must be at least 1, not " + factor);
        }
        world.lifecycle.slowCpu(node(id), factor);
    }

    /** Returns the use of a node's CPU until now; null if it has none. */
    public @Nullable CpuUsage cpuUsage(NodeId id) {
        return node(id).cpuUsage(now());
    }

    /** Returns the operations and kinds of messages in the configuration of a node's CPU of which none has arrived so far. */
    public Set<String> unseenKinds(NodeId id) {
        return node(id).unseenKinds();
    }

    /** Reports crash points of a node and its later incarnations to a listener, until {@link #disregard}. */
    public void attend(NodeId id, Moments moments) {
        node(id).attend(new CrashPointAdapter(moments));
    }

    /** Removes a listener added by {@link #attend}. */
    public void disregard(NodeId id, Moments moments) {
        node(id).disregard(new CrashPointAdapter(moments));
    }

    /** Returns the number of changes on a node's disk that a crash could lose now. */
    public int unsynced(NodeId id) {
        return node(id).unsynced();
    }

    /**
     * Gives an operator's command to a node's process.
     *
     * @return whether the process acts on it; false if the node is down or paused
     */
    public boolean operate(NodeId id, String command, NodeId subject) {
        return world.lifecycle.operate(node(id), command, subject);
    }

    /**
     * Changes the drift of a node's clocks and of the timers that run on them. Changes add up, to at most 500,000 ppm either way.
     *
     * @param morePpm parts per million that are added to the drift; positive makes the clocks faster
     */
    public void driftClock(NodeId id, long morePpm) {
        world.lifecycle.drift(node(id), morePpm);
    }

    /** Sets a node's wall clock forward, or back for a negative step. */
    public void jumpClock(NodeId id, long stepNanos) {
        world.lifecycle.jump(node(id), stepNanos);
    }

    /**
     * Starts to split the latency of each operation into its parts, which changes no event. Call this once, before the first node is added.
     *
     * @return a function from the index of an operation to the nanoseconds of each {@link dev.orrery.sim.latency.LatencyPart}, by index;
     *     its result is null unless the operation succeeded
     */
    public IntFunction<long @Nullable []> splitLatencies() {
        world.thread.check();
        return world.recordCriticalPaths()::partsOf;
    }

    /** Adds an observer for the reports of processes. */
    public void observe(Observer observer) {
        world.observers.add(observer);
        observer.enters(this);
    }

    /**
     * Checks an invariant from now on: after each event on a node it concerns, and its expensive part at the interval of the
     * {@link Scrutiny} and at the end of a run. Call this before the first node is added, so that the invariant sees each boot.
     */
    public void watch(Invariant invariant) {
        world.invariants.watch(invariant);
    }

    /**
     * Ends a run early when a watch finds a violation in the history, unless the {@link Scrutiny} lets runs continue. This is not a
     * verdict: the check to which the watch belongs gives that.
     */
    public void watch(HistoryWatch watch) {
        if (!world.keepGoing) {
            watch.begins(world.history);
            world.history.listen(new WatchedHistory(watch, world.loop::stop));
        }
    }

    /**
     * Records the beginning of a fault in the trace and the history, as the cause of all that the present action does until
     * {@link #heal}. It has no effect on the world itself.
     */
    public void fault(TracedFault fault) {
        world.thread.check();
        world.history.fault(fault.until() == now() ? fault.op() : "start-" + fault.op(), fault.what(), now());
        if (world.recorder != null) {
            world.recorder.fault(now(), fault);
        }
    }

    /** Records the end of a lasting fault in the trace and the history. It has no effect on the world itself. */
    public void heal(TracedFault fault) {
        world.thread.check();
        world.history.fault("stop-" + fault.op(), fault.what(), now());
        if (world.recorder != null) {
            world.recorder.healed(now(), fault.id());
        }
    }

    /** Returns the history: the operations of the clients, and the faults. Its events are in the trace too. */
    public History history() {
        return world.history;
    }

    /** Returns the trace; null if the {@link Scrutiny} asks for none. */
    public @Nullable Trace trace() {
        return world.recorder == null ? null : world.recorder.trace();
    }

    /**
     * Writes the part of the trace that is in memory, with the run's present figures.
     *
     * @return the hash of its bytes
     * @throws IllegalStateException if the {@link Scrutiny} asks for no trace
     */
    public long writeTrace(TraceHeader header, OutputStream out) {
        return requireTrace().write(header, out, now(), digest().events(), digest().value());
    }

    /**
     * Writes the trace during the run. Call this before the first event, and {@link #endTrace} at the end.
     *
     * @throws IllegalStateException if the {@link Scrutiny} asks for no trace, or events were already removed from memory
     */
    public void streamTrace(TraceHeader header, OutputStream out) {
        streamTrace(header, out, TraceExecutor.direct());
    }

    /**
     * Writes the trace during the run as {@link #streamTrace(TraceHeader, OutputStream)} does, perhaps beside the simulation.
     *
     * @param writing runs the parts of the writing
     */
    public void streamTrace(TraceHeader header, OutputStream out, TraceExecutor writing) {
        requireTrace().streamTo(header, out, writing);
    }

    /**
     * Ends the trace begun by {@link #streamTrace}.
     *
     * @return the hash of its bytes
     * @throws IllegalStateException if there is none
     */
    public long endTrace() {
        return requireTrace().endStream(now(), digest().events(), digest().value());
    }

    /**
     * Records in the trace a violation that was found after the run.
     *
     * @param operations indices of the operations involved, beginning with the one that shows the violation; may be empty
     */
    public void traceViolation(String property, String message, List<Integer> operations) {
        if (world.recorder != null && operations.isEmpty()) {
            world.recorder.violation(now(), property, message, List.of());
        } else if (world.recorder != null) {
            world.recorder.violation(now(), property, message, operations.get(0));
        }
    }

    /** Returns the processes that ended themselves and gave a reason, in order. */
    public List<ProcessExit> exits() {
        return world.lifecycle.exits();
    }

    /** Returns the violations so far, in order: the first one of each invariant, since later ones follow from it. */
    public List<Violation> violations() {
        return Collections.unmodifiableList(world.violations);
    }

    /** Returns the invariants that have thrown an exception so far, in order. */
    public List<BrokenInvariant> brokenInvariants() {
        return Collections.unmodifiableList(world.brokenInvariants);
    }

    /** Returns the seed of the run. */
    public Seed seed() {
        return world.seed;
    }

    /** Returns the seed of present random choices: that of the last {@link #reseed}, or {@link #seed} without one. */
    public Seed chance() {
        return world.chance;
    }

    /** Returns all nodes by index, including those that were removed. */
    public List<NodeId> nodes() {
        return world.nodes.ids();
    }

    /** Returns whether a node was removed permanently. */
    public boolean isRemoved(NodeId id) {
        return node(id).isRemoved();
    }

    /** Returns the zone of a node; null if it is in none. */
    public @Nullable String zone(NodeId id) {
        return world.network.zone(id);
    }

    /** Returns the present process of a node; null while it is down. */
    public @Nullable Process process(NodeId id) {
        return node(id).process();
    }

    /** Returns the role that a node has reported; empty if it has reported none since its boot, or is down. */
    public String role(NodeId id) {
        return node(id).role();
    }

    /** Returns the number of causal chains of events so far under {@link Schedule.Pct}; 0 under other schedules. */
    public long chains() {
        return world.order == null ? 0 : world.order.chains();
    }

    /** Returns the virtual time in nanoseconds. */
    public long now() {
        return world.loop.now();
    }

    /** Returns the hash of the schedule so far. It covers no message contents: see {@link Digest}. */
    public Digest digest() {
        return world.digest;
    }

    /** Returns the numbers of messages sent, delivered, lost and duplicated so far, by kind, ordered by name. */
    public List<MessageTraffic> traffic() {
        List<MessageTraffic> traffic = new ArrayList<>();
        world.router.forEachKind((kind, sent, delivered, lost, duplicated) ->
                traffic.add(new MessageTraffic(kind, sent, delivered, lost, duplicated)));
        traffic.sort(Comparator.comparing(MessageTraffic::kind));
        return traffic;
    }

    /** Returns each kind of message with each role in which nodes have received it, ordered by kind and role. */
    public List<MessageReceiver> receivers() {
        List<MessageReceiver> receivers = new ArrayList<>();
        world.router.forEachReceiver((kind, role, late) -> receivers.add(new MessageReceiver(kind, role, late)));
        receivers.sort(Comparator.comparing(MessageReceiver::kind).thenComparing(MessageReceiver::role));
        return receivers;
    }

    /** Returns the rare situations that processes have reached ({@link dev.orrery.sim.node.Host#sometimes}), in the order of the first time. */
    public List<String> reached() {
        return world.observers.reached();
    }

    /**
     * Returns the number of messages of all kinds that some nodes have sent each other so far.
     *
     * @param nodes names of the nodes
     */
    public long messagesAmong(Collection<String> nodes) {
        return world.network.sentAmong(
                index -> nodes.contains(world.nodes.id(index).name()));
    }

    /** Returns the deliveries of the configuration whose message has not been sent so far. */
    public List<Delivery> unsentDeliveries() {
        return world.network.unsent();
    }

    /**
     * Returns the fates that the network itself has drawn so far, message by message. A simulation with these in its configuration has
     * the same run, whatever its latency, loss and duplication.
     */
    public List<Delivery> drawnDeliveries() {
        return world.network.drawn(world.nodes::id);
    }

    /** Returns the counters and gauges of the run. */
    public Metrics metrics() {
        return world.metrics;
    }

    private Trace requireTrace() {
        if (world.recorder == null) {
            throw new IllegalStateException("this run has no trace: enable it with Scrutiny.tracing");
        }
        return world.recorder.trace();
    }

    private Node node(NodeId id) {
        world.thread.check();
        return world.nodes.get(id);
    }

    /** Reports crash points to a listener of the offered type. Two are equal if their listeners are. */
    private record CrashPointAdapter(Moments moments) implements CrashPointListener {
        @Override
        public void sending(NodeId node) {
            moments.sending(node);
        }

        @Override
        public void wrote(NodeId node) {
            moments.wrote(node);
        }
    }
}
