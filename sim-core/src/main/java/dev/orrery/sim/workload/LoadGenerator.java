package dev.orrery.sim.workload;

import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.history.ClientRecorder;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.runtime.ConnectedProcess;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.ClientProcess;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.time.Durations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The process of a client. It invokes the operations of its workload at the times given by its load, and records them in the history.
 *
 * <p>The result of an operation that was open during a crash of the client stays unknown.
 */
final class LoadGenerator implements Process, ClientProcess, ConnectedProcess {
    private final ClientPace pace;
    private final ClientPlan plan;
    private final Workload workload;
    private final ClientRecorder recorder;
    private final Client client;
    private final List<Driver.Connection> connections;
    private final ReadCache cache;
    private final Timer next;
    private final Clients clients;
    private final Host host;
    private final @Nullable ConnectionPool pool;
    /** The virtual time of the load's next operation in nanoseconds. */
    private long loadAt;
    /** Whether the load's next operation belongs to the one before it, so that no planned one may come between them. */
    private boolean isSequence;
    /** Whether the load has ended, and the final reads come next. */
    private boolean isEnding;

    private boolean isSleeping;

    private boolean isStopping;

    /** The virtual time in nanoseconds at which the latest request was due. For a sequence, that is its first step. */
    private long arrivedAt;

    /** The virtual time in nanoseconds from which the timeout of the latest operation counts; -1 if it is meant to wait for longer. */
    private long waitsFrom;
    /** The next final read; null before the first and after the last. */
    private @Nullable Invocation finalRead;

    /** The previous operation; null if it succeeded. */
    private @Nullable Invocation lastUnsuccessful;

    /**
     * Creates the process of a client.
     *
     * @param plan the planned operations, in addition to those of the load
     * @param cacheNanos the time for which it answers reads from its own memory; 0 for never
     * @param pool the connections that it shares with others; null if each client has its own
     */
    LoadGenerator(
            Host host,
            Client client,
            List<Driver.Connection> connections,
            Workload workload,
            ClientPace pace,
            ClientPlan plan,
            ClientRecorder recorder,
            Clients clients,
            long cacheNanos,
            @Nullable ConnectionPool pool) {
        this.client = client;
        this.connections = connections;
        this.workload = workload;
        this.pace = pace;
        this.plan = plan;
        this.recorder = recorder;
        this.clients = clients;
        this.host = host;
        this.pool = pool;
        this.cache = new ReadCache(host, client, cacheNanos);
        this.next = host.timer("next-operation", this::invokeNext);
    }

    @Override
    public Client client() {
        return client;
    }

    NodeId node() {
        return host.self();
    }

    /** Begins a planned operation whose time has come, unless another operation is in progress, after which it follows. */
    void plannedIsDue() {
        if (!recorder.isOpen()) {
            next.set(0);
        }
    }

    /** Returns whether no operation is in progress or due. */
    boolean isIdle() {
        return !recorder.isOpen() && plan.nextAt() > clients.now();
    }

    /**
     * Returns whether a request that was due before a virtual time in nanoseconds has neither ended nor missed its deadline. A sequence
     * may retry a step for ever, so it is awaited only until a step fails, and for at most that time again.
     */
    boolean isAwaited(long dueBefore) {
        long now = clients.now();
        if (!recorder.isOpen() && !isSequence) {
            return nextDueAt() < dueBefore && now - dueBefore <= clients.timeoutNanos();
        }
        boolean goesOn = !isSequence
                || (lastUnsuccessful == null && pace.intendedAt() - dueBefore <= dueBefore + clients.timeoutNanos());
        return arrivedAt < dueBefore
                && goesOn
                && waitsFrom >= 0
                && now - Math.max(dueBefore, waitsFrom) <= clients.timeoutNanos();
    }

    /** Returns whether the client has an operation in progress, or will invoke another. */
    boolean isActive() {
        return recorder.isOpen() || isSleeping || nextDueAt() < ClientPace.AFTER_THE_RUN;
    }

    private long nextDueAt() {
        return Math.min(loadAt, plan.nextAt());
    }

    /** Gives this idle client a request of an elastic load, which was due at a virtual time in nanoseconds. */
    void assign(Invocation invocation, long dueAt) {
        plan.addFirst(new PlannedOperation(node().name(), invocation, dueAt));
        plannedIsDue();
    }

    /** Continues after the wait for a connection. */
    void wake() {
        next.set(0);
    }

    @Override
    public void start() {
        if (pool != null) {
            pool.release(node().index());
        }
        if (recorder.isOpen()) {
            clients.crashTimes.put(recorder.open(), pace.downSince());
            recorder.info("the client crashed", clients.now());
        }
        workload.started(pace.client(), host.clock());
        scheduleNext(pace.first(clients.now()));
        clients.becameIdle(pace.client(), node());
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (message instanceof ConnectionReset) {
            connections.forEach(connection -> connection.closed(from));
        } else {
            client.receive(from, message);
        }
    }

    @Override
    public boolean isWaitingFor(NodeId server) {
        return connections.stream().anyMatch(connection -> connection.isWaitingFor(server));
    }

    @Override
    public void refused(NodeId to, Message message) {
        client.refused(to, message);
        connections.forEach(connection -> connection.closed(to));
    }

    @Override
    public boolean beginStop() {
        isStopping = client.beginStop();
        return isStopping;
    }

    @Override
    public void dispose() {
        pace.stop(clients.now());
        client.dispose();
    }

    /** Sets the time of the load's next operation, and waits for it or for a planned one. */
    private void scheduleNext(long time) {
        long scheduled =
                time == ClientPace.NEVER ? Workload.NO_MORE : workload.scheduledAt(pace.client(), pace.ordinal());
        long sleep = scheduled == Workload.BY_LOAD ? workload.sleepNanos(pace.client()) : Workload.BY_LOAD;
        if (scheduled != Workload.BY_LOAD || sleep != Workload.BY_LOAD) {
            pace.override();
        }
        if (sleep != Workload.BY_LOAD) {
            loadAt = ClientPace.NEVER;
            isSleeping = true;
            host.after("sleep", sleep, this::slept);
            awaitNext();
            return;
        }
        loadAt = scheduled == Workload.BY_LOAD ? time : scheduled;
        FinalReads last = workload.finalReads();
        // A client that has fallen behind drops its backlog.
        if (last != null && Math.max(loadAt, clients.now()) >= last.loadUntil() && loadAt != ClientPace.NEVER) {
            isEnding = true;
            pace.drop(clients.now());
            finalRead = workload.finalRead(null, null);
            loadAt = Math.max(last.at(), clients.now());
            pace.schedule(loadAt);
        }
        if (scheduled != Workload.BY_LOAD && scheduled != Workload.NO_MORE) {
            pace.schedule(scheduled);
        }
        awaitNext();
    }

    private void slept() {
        isSleeping = false;
        loadAt = clients.now();
        pace.schedule(loadAt);
        if (!recorder.isOpen()) {
            next.cancel();
            invokeNext();
        }
    }

    /** The client's clock may be fast, but an operation never begins before its intended true time. */
    private void awaitNext() {
        long now = clients.now();
        if (isPlannedDue(now)) {
            next.set(0);
        } else if (loadAt != ClientPace.NEVER) {
            next.set(Math.max(0, loadAt - now));
        }
    }

    private boolean isPlannedDue(long now) {
        return !isSequence && plan.nextAt() <= now;
    }

    private void invokeNext() {
        if (isStopping) {
            return;
        }
        long now = clients.now();
        boolean isPlanned = isPlannedDue(now);
        if (!isPlanned && now < loadAt) {
            awaitNext();
            return;
        }
        if (pool != null && !pool.take(node().index(), this)) {
            // Look again later, in case all clients that have a connection crash.
            next.set(clients.timeoutNanos());
            return;
        }
        if (isPlanned) {
            PlannedOperation planned = plan.take();
            invoke(planned.invocation(), planned.at(), now, true);
        } else if (finalRead != null) {
            invoke(finalRead, pace.intendedAt(), now, false);
        } else {
            Invocation invocation = pace.invocation(workload);
            pace.sent();
            invoke(invocation, pace.intendedAt(), now, false);
        }
    }

    private void invoke(Invocation invocation, long intendedAt, long now, boolean isPlanned) {
        long work = workload.workNanos(invocation);
        int operation = recorder.invoke(invocation.f(), invocation.key(), invocation.value(), intendedAt, now, work);
        if (finalRead != null && !isPlanned) {
            clients.markFinal(operation);
        } else if (isSequence) {
            clients.markFollowUp(operation);
        }
        long timeout = workload.timeoutNanos(invocation, clients.timeoutNanos());
        arrivedAt = isSequence ? arrivedAt : intendedAt;
        waitsFrom = timeout > clients.timeoutNanos() || workload.isLongPoll(invocation.f()) ? -1 : intendedAt + work;
        cache.invoke(invocation, Durations.plus(timeout, work), new Recording(operation, invocation, isPlanned));
    }

    private void completed(boolean wasPlanned, @Nullable Invocation unsuccessful) {
        boolean failedAgain = unsuccessful != null && unsuccessful.equals(lastUnsuccessful);
        lastUnsuccessful = unsuccessful;
        if (pool != null) {
            pool.release(node().index());
        }
        clients.becameIdle(pace.client(), node());
        long now = clients.now();
        if (isEnding && !wasPlanned) {
            loadAt = finalRead == null ? ClientPace.NEVER : now + FinalReads.PAUSE_NANOS;
            pace.schedule(loadAt);
            awaitNext();
            return;
        }
        isSequence = workload.invokesNextAtOnce(pace.client());
        if (!wasPlanned) {
            scheduleNext(isSequence ? pace.atOnce(now, failedAgain) : pace.next(now));
        } else if (isSequence) {
            // The load's next operation has not been invoked yet, so it only comes earlier.
            pace.schedule(now);
            scheduleNext(now);
        } else {
            awaitNext();
        }
    }

    private final class Recording implements Completion {
        private final int operation;
        private final Invocation invocation;
        private final boolean isPlanned;

        Recording(int operation, Invocation invocation, boolean isPlanned) {
            this.operation = operation;
            this.invocation = invocation;
            this.isPlanned = isPlanned;
        }

        @Override
        public void goesBy(Object name) {
            clients.named(operation, name);
        }

        @Override
        public void workStarts() {
            clients.workStarts().put(operation, clients.now());
        }

        @Override
        public void ok(@Nullable Object answer) {
            recorder.ok(answer, clients.now());
            workload.answered(pace.client(), invocation, answer);
            if (finalRead != null && !isPlanned) {
                finalRead = workload.finalRead(invocation, answer);
            }
            completed(isPlanned, null);
        }

        @Override
        public void fail(String why) {
            recorder.fail(why, clients.now());
            workload.failed(pace.client(), invocation);
            completed(isPlanned, invocation);
        }

        @Override
        public void info(String why) {
            recorder.info(why, clients.now());
            completed(isPlanned, invocation);
        }
    }
}
