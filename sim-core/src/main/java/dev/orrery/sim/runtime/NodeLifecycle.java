package dev.orrery.sim.runtime;

import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.engine.EventLoop;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.DiskEvent;
import dev.orrery.sim.trace.TraceRecorder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Boots, stops, crashes, pauses and resumes nodes. */
public final class NodeLifecycle {

    /** The statuses of a program that stops as it was asked to: success, SIGINT and SIGTERM. */
    private static final List<Integer> CLEAN_STOPS = List.of(0, 130, 143);

    private final HostServices services;
    private final NodeTable nodes;
    private final EventLoop loop;
    private final Digest digest;
    private final Dispatch dispatch;
    private final InvariantChecker invariants;
    private final RunFailure.Factory failures;
    private final @Nullable TraceRecorder recorder;
    private final List<ProcessExit> exits = new ArrayList<>();

    /** Creates the lifecycle of all nodes. */
    public NodeLifecycle(
            HostServices services,
            NodeTable nodes,
            EventLoop loop,
            Digest digest,
            Dispatch dispatch,
            InvariantChecker invariants,
            RunFailure.Factory failures) {
        this.services = services;
        this.nodes = nodes;
        this.loop = loop;
        this.digest = digest;
        this.dispatch = dispatch;
        this.invariants = invariants;
        this.failures = failures;
        this.recorder = services.recorder();
    }

    /** Lets other nodes send messages to a node that joins before the next event. */
    public void announce(NodeId id) {
        nodes.announce(id);
        if (recorder != null) {
            recorder.joined(id);
        }
    }

    /**
     * Adds a new node and boots it.
     *
     * @param seed seed of the node's random choices
     * @param factory creates the process of each incarnation
     */
    public void join(NodeId id, Seed seed, Function<Host, Process> factory, DriftingClock clock) {
        if (!nodes.isAnnounced(id)) {
            announce(id);
        }
        Node node = new Node(services, seed, id, factory, clock);
        nodes.add(node);

        if (loop.now() > 0) {
            note(node, "joined");
        }
        boot(node);
    }

    private void boot(Node node) {
        int number = nodes.nextIncarnation(node.index);
        node.hasFinished = false;
        node.refuses = false;
        node.remains = null;
        try {
            dispatch.beforeHandler(node);
            Incarnation booted = new Incarnation(services, this, node, number);
            node.incarnation = booted;
            invariants.booted(booted);
            booted.process.start();
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
            throw failures.thrown(node.id, "startup", thrown);
        } finally {
            dispatch.afterHandler();
        }
        node.handled();
        touch("boot", node);
        dispatch.touched(node);
        dispatch.limits.countBoot(node);
    }

    /** Crashes a node; the policy decides which unsynced changes its disk keeps. Does nothing to a node that is down. */
    public void kill(Node node, CrashPolicy policy) {
        node.restartAt = Node.NEVER;
        Incarnation running = node.incarnation;
        if (running != null) {
            if (policy == CrashPolicy.KEEP) {
                running.process.closeSockets();
            }
            end(node, "kill", policy == CrashPolicy.KEEP);
            node.crashDisk(policy);
            if (policy == CrashPolicy.WIPE) {
                services.reports().storageLost(node.id);
                invariants.diskLost(node.id);
            }
            if (recorder != null && policy == CrashPolicy.WIPE) {
                recorder.disk(loop.now(), node.id, new DiskEvent("wipe", "", 0, 0));
            }
            touch("kill", node);
        }
        if (policy != CrashPolicy.KEEP) {
            node.remains = null;
            node.refuses = false;
        }
    }

    /** Stops a node cleanly: its process is notified, and its disk synced. It may end later. */
    public void stop(Node node) {
        node.restartAt = Node.NEVER;
        Incarnation running = node.incarnation;
        if (running == null) {
            return;
        }
        try {
            if (node.isStopping || running.process.beginStop()) {
                node.isStopping = true;
                return;
            }
            running.process.stop();
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
            throw failures.thrown(node.id, "shutdown", thrown);
        }
        node.stopDisk();
        end(node, "stop", /* isMachineUp= */ true);
        touch("stop", node);
    }

    /**
     * Ends a process by its own wish, and boots the node again after a delay unless it is taken down or booted before.
     *
     * @param program creates the record of the exit from its time, or returns null unless the process is a hosted program
     */
    void exit(Node node, long restartNanos, LongFunction<@Nullable ProcessExit> program) {
        ProcessExit exit = program.apply(loop.now());
        if (exit != null && !(node.isStopping && CLEAN_STOPS.contains(exit.status()))) {
            exits.add(exit);
        }
        if (node.isStopping) {
            boolean restarts = node.restartsAfterStop;
            node.stopDisk();
            end(node, "stop", /* isMachineUp= */ true);
            touch("stop", node);
            if (!restarts) {
                return;
            }
        } else {
            end(node, "exit", /* isMachineUp= */ true);
            node.crashDisk(CrashPolicy.KEEP);
            touch("exit", node);
        }
        if (restartNanos == Node.NEVER) {
            node.hasFinished = true;
            return;
        }
        long restartAt = Durations.plus(loop.now(), restartNanos);
        node.restartAt = restartAt;
        long cause = recorder == null ? 0 : recorder.cause();
        loop.plan(restartAt, () -> {
            if (node.restartAt == restartAt) {
                if (recorder != null) {
                    recorder.during(cause);
                }
                restart(node);
            }
        });
    }

    /** Returns whether a node's process has exited, and asked not to be restarted. */
    public boolean hasFinished(Node node) {
        return node.hasFinished;
    }

    /** Returns the exits of hosted programs, in the order of time. */
    public List<ProcessExit> exits() {
        return List.copyOf(exits);
    }

    /** Notifies all processes that still run that the run is over. If some throw, the first exception is thrown at the end. */
    public void endAll() {
        List<RuntimeException> thrown = new ArrayList<>();
        nodes.forEach(node -> {
            Incarnation running = node.incarnation;
            if (running != null && !running.isOver()) {
                try {
                    end(running);
                } catch (RunFailure failure) {
                    thrown.add(failure);
                }
            }
        });
        if (!thrown.isEmpty()) {
            throw thrown.get(0);
        }
    }

    /** Boots a node that is down; an {@link IllegalArgumentException} if it was removed. */
    public void restart(Node node) {
        if (node.removed) {
            throw new IllegalArgumentException(node.id + " was removed");
        }
        node.restartAt = Node.NEVER;
        node.restartsAfterStop = node.isStopping;
        if (node.incarnation == null) {
            touch("restart", node);
            if (recorder != null) {
                recorder.restarted(loop.now(), node.id);
            }
            boot(node);
            services.reports().conditionsChanged(loop.now());
        }
    }

    /** Removes a node permanently. */
    public void remove(Node node) {
        node.removed = true;
        node.restartAt = Node.NEVER;
        end(node, "remove", /* isMachineUp= */ false);
        services.reports().storageLost(node.id);
        invariants.diskLost(node.id);
        touch("remove", node);
    }

    /** Holds a node's events back until {@link #resume}. */
    public void pause(Node node) {
        if (node.incarnation != null && !node.isPaused()) {
            backlog(node).pause();
            note(node, "paused");
            touch("pause", node);
        }
    }

    /** Lets a paused node handle the events held back. */
    public void resume(Node node) {
        if (node.isPaused()) {
            note(node, "resumed");
            touch("resume", node);
            backlog(node).resume();
        }
    }

    Backlog backlog(Node node) {
        if (node.backlog == null) {
            node.backlog = new Backlog(node, services.scheduler(), services.router(), dispatch);
        }
        return node.backlog;
    }

    /** Gives a node a CPU, on which each message takes some time. */
    public void setCpu(Node node, CpuConfig config) {
        backlog(node).cpu = new CpuQueue(node, services, config, node.cpuKey());
    }

    /** Makes all work of a node's CPU take some times as long. */
    public void slowCpu(Node node, long factor) {
        touch("slow", node);
        CpuQueue cpu = node.cpu();
        if (cpu != null) {
            cpu.slow(factor);
        }
    }

    /** Makes each handler of a node take some time; none with 0. */
    public void slow(Node node, long handlerNanos) {
        touch("slow", node);
        backlog(node).slow(handlerNanos);
    }

    /** Sets a node's wall clock forward, or back for a negative step. */
    public void jump(Node node, long stepNanos) {
        node.clock.jump(stepNanos);
        touch("jump", node);
    }

    /** Changes the rate of a node's clocks, and of the timers that run on them, by parts per million. */
    public void drift(Node node, long morePpm) {
        touch("drift", node);
        Set<HostTimer> timers = timers(node);
        timers.forEach(HostTimer::beforeDrift);
        node.clock.drift(morePpm);
        timers.forEach(HostTimer::afterDrift);
    }

    /** Lets the timers with a name fire at once, if they are set. */
    public void expire(Node node, String timer) {
        touch("timeout", node);
        for (HostTimer found : timers(node)) {
            if (found.name.equals(timer)) {
                found.expire(loop.now());
            }
        }
    }

    /** Returns the names of a node's timers that are set. */
    public List<String> timerNames(Node node) {
        return timers(node).stream()
                .filter(HostTimer::isSet)
                .map(timer -> timer.name)
                .toList();
    }

    /** Returns the timers of a node that have an event in the queue. */
    private Set<HostTimer> timers(Node node) {
        Set<HostTimer> timers = new LinkedHashSet<>();
        Consumer<Object> visitor = payload -> {
            if (payload instanceof HostTimer timer && timer.isOf(node)) {
                timers.add(timer);
            }
        };
        loop.forEachPending(visitor);
        if (node.backlog != null) {
            node.backlog.forEachWaiting(visitor);
        }
        return timers;
    }

    /** Gives an operator's command to a running process; returns whether it acted on it. */
    public boolean operate(Node node, String command, NodeId subject) {
        Incarnation running = node.incarnation;
        if (running == null || node.isPaused()) {
            return false;
        }
        boolean acts;
        try {
            dispatch.beforeHandler(node);
            acts = running.process.operate(command, subject);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
            throw failures.thrown(node.id, "the command " + command, thrown);
        } finally {
            dispatch.afterHandler();
        }
        node.handled();
        touch(command, node);
        dispatch.touched(node);
        return acts;
    }

    private void end(Node node, String how, boolean isMachineUp) {
        Incarnation running = node.incarnation;
        if (running != null) {
            end(running);
            invariants.crashed(running);
            services.reports().down(node.id, loop.now());
            if (recorder != null) {
                recorder.crashed(loop.now(), node.id, how);
            }
        }
        node.incarnation = null;
        node.isStopping = false;
        node.restartsAfterStop = false;
        if (node.backlog != null) {
            node.backlog.clear();
        }
        int number = nodes.nextIncarnation(node.index);
        node.remains = null;
        if (running != null && isMachineUp) {
            Incarnation system = new Incarnation(running, number);
            node.remains = running.process.remain(system) ? system : null;
            nodes.forEach(other -> {
                if (other.process() instanceof ConnectedProcess client && client.isWaitingFor(node.id)) {
                    services.router().send(node, other.id, new ConnectedProcess.ConnectionReset(), 0);
                }
            });
        }
        node.refuses = isMachineUp && node.remains == null;
    }

    private void end(Incarnation running) {
        running.end();
        try {
            running.process.dispose();
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
            throw failures.thrown(running.node.id, "termination", thrown);
        }
    }

    private void note(Node node, String event) {
        if (recorder != null) {
            recorder.note(loop.now(), node.id, event, "", 0);
        }
    }

    /** Adds an action on a node from outside, such as {@code kill}, to the digest. */
    private void touch(String action, Node node) {
        digest.event(loop.now(), nodes.incarnation(node.index), Mix.hash(action), node.index + node.output);
    }
}
