package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.random.RandomStream;
import java.time.Duration;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The environment of a process: all that it can see and do. A host belongs to one incarnation of one node. After a crash, calls on the
 * old host have no effect.
 */
@API(status = STABLE, since = "0.1.0")
public interface Host {
    /** Returns the node on which this process runs. */
    NodeId self();

    /** Returns the zone of the node, such as a rack or a data centre, whose nodes may fail together; empty if it is in none. */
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
     * Sends a request and waits for the answer, without blocking.
     *
     * @param to receiver of the request
     * @param request immutable; see {@link Message}
     * @param timeoutNanos timeout in nanoseconds by the node's own clock, more than 0
     * @param response called once with the result, unless this incarnation ends before
     */
    void request(NodeId to, Message request, long timeoutNanos, Response response);

    /** Sends a request as {@link #request(NodeId, Message, long, Response)} does. */
    default void request(NodeId to, Message request, Duration timeout, Response response) {
        request(to, request, timeout.toNanos(), response);
    }

    /**
     * Creates a timer, not yet set. A process creates its timers once and sets them repeatedly.
     *
     * @param name name in the trace, such as {@code election}
     * @param action action to run when it fires
     */
    Timer timer(String name, Runnable action);

    /**
     * Runs an action once, after a delay by the node's own clock.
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
     * Reports that the present handler reads or writes much of this node's state at once, such as for a snapshot. On a server with a CPU
     * that takes time. The default ignores it.
     *
     * @param bytes number of bytes, at least 0
     */
    default void processed(long bytes) {}

    /**
     * Blocks this process until a disk operation has completed, as a program that waits for its {@code fsync} is blocked: {@code
     * host.block(log::sync)}.
     *
     * <p>The present handler still runs to its end, since no handler can wait. But what it sends and reports from now on leaves this node only
     * when the operation has completed, and messages, timers and answers for this process wait until then. If the operation fails, the process
     * exits, and boots again after a second.
     *
     * <p>The default calls the operation and does not wait, which is right for a host whose disk completes operations at once.
     *
     * @param operation starts the operation, with the callback for its result
     */
    default void block(Consumer<Disk.Done> operation) {
        operation.accept(error -> {});
    }

    /**
     * Ends this process, as {@code System.exit} does. What the present handler does afterwards has no effect. The machine goes on: its disk keeps
     * all writes, synced or not. A supervisor boots a new process after a delay, unless a fault takes the node down meanwhile.
     *
     * @param restartNanos virtual time until the next boot in nanoseconds, at least 0
     * @throws UnsupportedOperationException if this host cannot boot a process again, which is the default
     */
    default void exit(long restartNanos) {
        throw new UnsupportedOperationException("this host cannot restart a process");
    }

    /**
     * Ends this process, as {@link #exit(long)} does, and gives a reason, with which reports of the run explain outages.
     *
     * @param reason a clause such as {@code with status 1}
     */
    default void exit(long restartNanos, String reason) {
        exit(restartNanos);
    }

    /** Ends this process, as {@link #exit(long)} does. */
    default void exit(Duration restart) {
        exit(restart.toNanos());
    }

    /** Returns the random stream of this node, which is independent of other nodes. */
    RandomStream random();

    /** Returns the metrics of the run. A process labels its metrics with its node. */
    Metrics metrics();

    /**
     * Reports the present role of this node, with the term of the algorithm's paper in lower case: {@code leader}, {@code follower},
     * {@code candidate}, {@code holder}. Faults can target a role, and reports draw it over time.
     */
    void role(String role);

    /**
     * Reports a number of this node's state, such as {@code term} or {@code commit}. Reporting an unchanged value costs little and is not
     * recorded.
     */
    void state(String name, long value);

    /**
     * Reports that the code has reached a rare situation, as the text describes it: {@code host.sometimes("a read waits during a change of
     * members")}. Sweeps and tests tell which of these calls none of their runs has made, so that code without a test
     * is noticed. The run does not depend on it, and its trace does not show it.
     *
     * @param situation a constant, so that it can be found in the class file even if it is never reached
     */
    default void sometimes(String situation) {}

    /**
     * Reports that the request which this process is handling starts to wait for a lock. When the lock is granted, pass the code that
     * continues the request to the result, which runs it immediately. Latency reports then count the time in between as waiting for a lock,
     * and not as the network and disk time of the lock's holder. The run does not depend on this call.
     */
    default Consumer<Runnable> startLockWait() {
        return Runnable::run;
    }

    /**
     * Reports that this process starts to execute a request that it may have to restart, such as a transaction. Pass the code of each
     * restart to the result, which runs it immediately. Latency reports then count the time since this call as retries. The run does not
     * depend on this call.
     */
    default Consumer<Runnable> startAttempts() {
        return Runnable::run;
    }

    /** Reports an event that triggers and goals can wait for, such as {@code leader-elected}. */
    void note(String event);

    /** Reports an event with a number, such as {@code leader-elected} with {@code term} 3. */
    void note(String event, String field, long value);

    /** Reports a line that this process prints: a note whose text the digest covers, too. */
    default void print(String line) {
        note("prints \"" + line + "\"");
    }
}
