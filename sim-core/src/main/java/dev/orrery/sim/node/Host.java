package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.random.RandomStream;
import java.time.Duration;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * A process's interface to its environment, including the network, timers, clocks, the disk and random numbers. A process interacts with
 * the world only through its host.
 *
 * <p>A host belongs to one incarnation of one node. After a crash, calls on the old host have no effect.
 */
@API(status = STABLE, since = "0.1.0")
public interface Host {
    /** Returns the node on which this process runs. */
    NodeId self();

    /** Returns the zone of the node, such as a rack or a data centre, whose nodes may fail together; empty if the node is not in a zone. */
    default String zone() {
        return "";
    }

    /**
     * Sends a message. The network may lose, delay, duplicate or reorder it.
     *
     * @param to any node of the simulation, including this one
     * @param message immutable; see {@link Message}
     */
    void send(NodeId to, Message message);

    /**
     * Sends a request without blocking, and passes the response or the failure to a callback.
     *
     * @param to receiver of the request
     * @param request immutable; see {@link Message}
     * @param timeoutNanos timeout in nanoseconds on the node's own clock, greater than 0
     * @param response called once with the result, unless this incarnation ends first
     */
    void request(NodeId to, Message request, long timeoutNanos, Response response);

    /** Sends a request as {@link #request(NodeId, Message, long, Response)} does. */
    default void request(NodeId to, Message request, Duration timeout, Response response) {
        request(to, request, timeout.toNanos(), response);
    }

    /**
     * Creates a timer that is not yet set. A process creates its timers once and sets them repeatedly.
     *
     * @param name name in the trace, such as {@code election}
     * @param action action to run when it fires
     */
    Timer timer(String name, Runnable action);

    /**
     * Runs an action once, after a delay measured on the node's own clock.
     *
     * @param name name in the trace
     * @param delayNanos delay in nanoseconds, at least 0
     * @param action action to run
     */
    default void after(String name, long delayNanos, Runnable action) {
        timer(name, action).set(delayNanos);
    }

    /** Runs an action once, as {@link #after(String, long, Runnable)} does. */
    default void after(String name, Duration delay, Runnable action) {
        after(name, delay.toNanos(), action);
    }

    /** Returns the clocks of this node. */
    Clock clock();

    /** Returns the disk of this node, which survives crashes. */
    Disk disk();

    /**
     * Reports that the current handler reads or writes a large amount of this node's state, for example for a snapshot. On a server with a
     * CPU model, this takes CPU time. The default implementation does nothing.
     *
     * @param bytes number of bytes, at least 0
     */
    default void processed(long bytes) {}

    /**
     * Blocks this process until a disk operation completes, like a program that waits for {@code fsync}. For example, call
     * {@code host.block(log::sync)}.
     *
     * <p>The current handler still runs to completion, because handlers cannot wait. However, anything that it sends or reports from now on
     * leaves this node only after the operation completes. Messages, timers and responses for this process also wait until then. If the
     * operation fails, the process exits and restarts after one second.
     *
     * <p>The default implementation starts the operation and does not wait, which is correct for a host whose disk completes operations
     * immediately.
     *
     * @param operation starts the operation, with the callback for its result
     */
    default void block(Consumer<Disk.Done> operation) {
        operation.accept(error -> {});
    }

    /**
     * Terminates this process, like {@code System.exit}. Anything that the current handler does afterwards has no effect. The machine keeps
     * running, so its disk keeps all writes, whether synced or not. A supervisor starts a new process after a delay, unless a fault takes
     * the node down in the meantime.
     *
     * @param restartNanos virtual time until the next boot in nanoseconds, at least 0
     * @throws UnsupportedOperationException if this host cannot restart a process, which is the default
     */
    default void exit(long restartNanos) {
        throw new UnsupportedOperationException("this host cannot restart a process");
    }

    /**
     * Terminates a hosted program as {@link #exit(long)} does, and records the other arguments as a {@code ProcessExit}.
     */
    @API(status = API.Status.INTERNAL)
    default void exit(long restartNanos, int status, boolean isByDesign, String lastLines) {
        exit(restartNanos);
    }

    /** Terminates this process, as {@link #exit(long)} does. */
    default void exit(Duration restart) {
        exit(restart.toNanos());
    }

    /** Returns the random stream of this node, which is independent of other nodes. */
    RandomStream random();

    /** Returns the metrics of the run. A process labels its metrics with its node. */
    Metrics metrics();

    /**
     * Reports this node's current role. Use the term from the algorithm's paper in lower case, such as {@code leader}, {@code follower},
     * {@code candidate} or {@code holder}. Faults can target a role, and reports chart roles over time.
     */
    void role(String role);

    /**
     * Reports a numeric value from this node's state, such as {@code term} or {@code commit}. Reporting an unchanged value is cheap and is
     * not recorded.
     */
    void state(String name, long value);

    /**
     * Marks a coverage point: a rare state that your tests should reach. For example, call
     * {@code host.sometimes("a read waits during a change of members")}. Sweeps and tests list the coverage points that no run reached, so
     * you can find untested code. This call does not affect the run and does not appear in the trace.
     *
     * @param situation a constant description, so that it can be found in the class file even if it is never reached
     */
    default void sometimes(String situation) {}

    /**
     * Reports that the request which this process is handling starts to wait for a lock. When the lock is granted, pass the code that
     * continues the request to the returned consumer, which runs it immediately. Latency reports then count the time in between as waiting
     * for a lock, and not as the network and disk time of the lock's holder. The run does not depend on this call.
     */
    default Consumer<Runnable> startLockWait() {
        return Runnable::run;
    }

    /**
     * Reports that this process starts to execute a request that it may have to restart, such as a transaction. Pass the code of each
     * restart to the returned consumer, which runs it immediately. Latency reports then count the time since this call as retries. The run
     * does not depend on this call.
     */
    default Consumer<Runnable> startAttempts() {
        return Runnable::run;
    }

    /** Reports an event that triggers and goals can wait for, such as {@code leader-elected}. */
    void note(String event);

    /** Reports an event with a number, such as {@code leader-elected} with {@code term} 3. */
    void note(String event, String field, long value);

    /** Reports a line of output from this process. It is recorded as an event, and the digest covers its text. */
    default void print(String line) {
        note(PrintedLine.event(line));
    }
}
