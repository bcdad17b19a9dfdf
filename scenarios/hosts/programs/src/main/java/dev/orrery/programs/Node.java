package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.node.NodeId;
import dev.orrery.tcp.Tcp;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A machine of a {@link Sim} with one process, its own disk and its own clocks. Other nodes reach it by its name.
 *
 * <p>A lambda expression that you pass to a node runs inside the node's JVM, with that process's static fields. It can capture and return objects
 * of the JDK, records, enums and {@code Serializable} objects, but not the test instance.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public sealed class Node permits PostgresNode {
    /** Code that runs in a node and returns a result. */
    @FunctionalInterface
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Task<T, E extends Throwable> extends Serializable {
        /** Runs the code. */
        T call() throws E;
    }

    /** Code that runs in a node. */
    @FunctionalInterface
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Action<E extends Throwable> extends Serializable {
        /** Runs the code. */
        void run() throws E;
    }

    /**
     * A line that a node printed on standard output or standard error.
     *
     * @param time the true virtual time since the start of the test, which no clock fault affects
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record Line(Duration time, String text) {}

    final NodeId id;
    final Sim sim;
    /** For each string that the test has looked for since the last boot, the position in the merged log up to which it is absent. */
    private final Map<String, Integer> searched = new HashMap<>();

    boolean isNative;
    private int logAtBoot;
    private @Nullable Worker caller;

    Node(Sim sim, NodeId id) {
        this.sim = sim;
        this.id = id;
    }

    /** Forgets the previous process. */
    void booted() {
        logAtBoot = sim.stage.log().size();
        searched.clear();
        caller = null;
    }

    @Nullable
    ProgramProcess process() {
        return sim.stage.simulation().process(id) instanceof ProgramProcess running ? running : null;
    }

    /** Returns the node's host name. */
    public String name() {
        return id.name();
    }

    /** Returns the node's IP address, such as {@code 198.18.0.1}. */
    public String address() {
        return Tcp.addressOf(id).getHostAddress();
    }

    /** Returns whether the node has a process, which may be paused or still starting. */
    public boolean isUp() {
        sim.poll();
        return sim.stage.simulation().process(id) != null;
    }

    /** Returns whether the node has printed a line that contains the string since it last booted. */
    public boolean printed(String text) {
        sim.poll();
        List<ProgramOutput.Entry> log = sim.stage.log();
        int next = searched.getOrDefault(text, logAtBoot);
        while (next < log.size()
                && !(isOwn(log.get(next)) && log.get(next).text().contains(text))) {
            next++;
        }
        searched.put(text, next);
        return next < log.size();
    }

    /** Returns all lines that the node has printed, including those before its restarts. */
    public List<Line> log() {
        return sim.stage.log().stream()
                .filter(this::isOwn)
                .map(line -> new Line(Duration.ofNanos(line.at()), line.text()))
                .toList();
    }

    private boolean isOwn(ProgramOutput.Entry line) {
        return line.source().equals(name());
    }

    /**
     * Runs code in the node, and returns its result or throws its exception. The simulation continues meanwhile. All calls into one process run on
     * the same thread, so a call can release a lock that an earlier call acquired.
     *
     * @throws NodeDownException if the node is down, or goes down during the call
     * @throws AssertionError if the call takes longer than five minutes of virtual time
     */
    public <T, E extends Throwable> T call(Task<T, E> task) throws E {
        return this.<T, E>await(task, "call");
    }

    /** Runs code without a result, as {@link #call} does. */
    public <E extends Throwable> void run(Action<E> action) throws E {
        this.<Void, E>await(action, "call");
    }

    /** Runs code on the thread for calls, and logs the outcome with the given description. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // The callers take the type from their code.
    <T, E extends Throwable> T await(Serializable code, String what) throws E {
        ProgramProcess process = startedProcess();
        Pending<T, E> pending = new Pending<>(sim, this, process, code);
        Worker thread = caller == null ? new Worker(process.machine, Sim.TEST, /* isDaemon= */ true) : caller;
        caller = thread;
        thread.execute(pending::execute);
        try {
            return pending.get();
        } finally {
            if (!pending.isOver()) {
                thread.retire();
                caller = null;
            }
            if (!sim.stage.isOver()) {
                String place = Pending.ofUser(new Throwable().getStackTrace())
                        .findFirst()
                        .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                        .orElse("");
                sim.stage.log(
                        Sim.TEST,
                        what + (name().equals(Sim.TEST) ? "" : " on " + this) + place + " " + pending.outcome());
            }
        }
    }

    /**
     * Starts code on a new thread of the node, and returns immediately. Use it to make calls concurrent, or to inject a fault during a call. If
     * the code throws an exception, and the test never asks for its result, the test fails at its end.
     *
     * @throws NodeDownException if the node is down
     */
    public <T, E extends Throwable> Pending<T, E> submit(Task<T, E> task) {
        return start(task);
    }

    /** Starts code without a result, as {@link #submit} does. */
    public <E extends Throwable> Pending<Void, E> spawn(Action<E> action) {
        return start(action);
    }

    private <T, E extends Throwable> Pending<T, E> start(Serializable code) {
        ProgramProcess process = startedProcess();
        Pending<T, E> pending = new Pending<>(sim, this, process, code);
        process.machine.start(
                Sim.TEST + "-task",
                /* isDaemon= */ true,
                () -> {
                    Throwable thrown = pending.execute();
                    if (thrown != null) {
                        process.machine.threads.handle(Thread.currentThread(), thrown);
                        sim.stage.atEnd(pending::requireRetrieved);
                    }
                });
        sim.stage.atEnd(pending::requireStarted);
        return pending;
    }

    /** Waits until a process that is still booting has started its main method. */
    private ProgramProcess startedProcess() {
        if (isNative) {
            throw new IllegalStateException(
                    this + " runs a native program, so Java code cannot run in it: use sim.call or a Java node");
        }
        ProgramProcess process = process();
        sim.runFor(Pending.TIMEOUT, () -> process == null || process.hasStarted() || process() != process);
        if (process == null || process() != process) {
            // A loop that retries the call must let time pass.
            sim.sleep(Duration.ofMillis(1));
            throw new NodeDownException(this + " is down");
        }
        if (!process.hasStarted()) {
            throw new AssertionError(this + " has not booted, because it is paused or its disk does not respond");
        }
        return process;
    }

    /** Sends an HTTP GET request to a port of this node, as {@link Sim#send} does. */
    public HttpResponse<String> get(int port, String path) throws IOException {
        return sim.send(request(port, path).GET().build());
    }

    /** Sends an HTTP POST request. A body that starts with a brace or a bracket is sent as JSON, and any other body as plain text. */
    public HttpResponse<String> post(int port, String path, String body) throws IOException {
        return send("POST", port, path, body);
    }

    /** Sends an HTTP PUT request, with a body as in {@link #post}. */
    public HttpResponse<String> put(int port, String path, String body) throws IOException {
        return send("PUT", port, path, body);
    }

    private HttpResponse<String> send(String method, int port, String path, String body) throws IOException {
        return sim.send(request(port, path)
                .header(
                        "Content-Type",
                        body.matches("(?s)\\s*[{\\[].*") ? "application/json" : "text/plain; charset=UTF-8")
                .method(method, BodyPublishers.ofString(body))
                .build());
    }

    private HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://" + name() + ":" + port + (path.startsWith("/") ? "" : "/") + path));
    }

    @Override
    public String toString() {
        return name();
    }
}
