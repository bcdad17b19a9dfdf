package dev.orrery.sim.workload;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * An initial client of an elastic load, with the stand-ins that send its requests while it is busy. The requests and their times do not
 * depend on who sends them. An idle stand-in causes no events. While the initial client is paused or down, its requests wait.
 */
final class ElasticClient {
    private final Simulation simulation;
    private final Workload workload;
    private final ClientPace arrivals;
    private final NodeId initial;
    private final Runnable addStandIn;
    private final long loadUntil;

    /** The idle stand-ins. The most recently used is first. */
    private final Deque<NodeId> idle = new ArrayDeque<>();

    /** Whether a request waits because the initial client does not run, or no more clients may be added. */
    private boolean isWaiting;

    private long nextDueAt;

    /**
     * Schedules the first request.
     *
     * @param addStandIn boots a further stand-in, unless the run has its maximum number of clients
     */
    ElasticClient(Simulation simulation, Workload workload, ClientPace arrivals, NodeId initial, Runnable addStandIn) {
        this.simulation = simulation;
        this.workload = workload;
        this.arrivals = arrivals;
        this.initial = initial;
        this.addStandIn = addStandIn;
        FinalReads last = workload.finalReads();
        loadUntil = last == null ? ClientPace.AFTER_THE_RUN : last.loadUntil();
        schedule(arrivals.first(simulation.now()));
    }

    /** Records that this client or one of its stand-ins has booted, or has completed a request. */
    void becameIdle(NodeId client) {
        if (!client.equals(initial)) {
            idle.push(client);
        }
        if (isWaiting) {
            isWaiting = false;
            schedule(arrivals.intendedAt());
        }
    }

    /** Returns the virtual time in nanoseconds of the next request that no client has taken; {@link ClientPace#NEVER} if there is none. */
    long nextDueAt() {
        return nextDueAt < loadUntil ? nextDueAt : ClientPace.NEVER;
    }

    private void schedule(long dueAt) {
        nextDueAt = dueAt;
        long at = Math.max(dueAt, simulation.now());
        if (at < loadUntil) {
            // The second action follows all faults of that instant, whenever they were planned. Otherwise an executed
            // plan could differ.
            simulation.at(at, () -> simulation.at(at, this::send));
        }
    }

    private void send() {
        LoadGenerator sender = takeIdle();
        if (sender == null && isRunning()) {
            addStandIn.run();
            sender = takeIdle();
        }
        if (sender == null) {
            isWaiting = true;
            return;
        }
        sender.assign(arrivals.invocation(workload), arrivals.intendedAt());
        arrivals.sent();
        schedule(arrivals.next(simulation.now()));
    }

    private boolean isRunning() {
        return simulation.process(initial) != null && !simulation.isPaused(initial);
    }

    private @Nullable LoadGenerator takeIdle() {
        for (NodeId client = initial; client != null; client = isRunning() ? idle.poll() : null) {
            if (simulation.process(client) instanceof LoadGenerator generator && generator.isIdle()) {
                return generator;
            }
        }
        return null;
    }
}
