package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.junit.ScriptedTrial;
import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.rewrite.ProgramAgent;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.play.Stage;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.fault.DiskFault;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import dev.orrery.supervisor.NativeProcess;
import dev.orrery.supervisor.NativeProgram;
import dev.orrery.supervisor.RealServers;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A simulation that a test drives step by step: start unmodified Java programs, call into them, inject faults, and assert.
 *
 * <pre>{@code
 * @SimulationTest(seeds = 200)
 * void oneHolderAtATime(Sim sim) {
 *     Node db = sim.start("db", Server.class, "-tcp", "-tcpAllowOthers");
 *     Node a = sim.startJar("a", "target/app.jar");
 *     sim.await(() -> a.printed("Started"));
 *     sim.randomFaults(ofSeconds(30), kills(a), powerCuts(db));
 *     sim.eventually(ofSeconds(10), () -> a.call(() -> Locks.tryLock("task")));
 * }
 * }</pre>
 *
 * <p>Virtual time passes only while the test waits in a method of this class or of a {@link Node}. The test's own code is not simulated, so use
 * {@link #sleep}, {@link #now} and {@link #random} instead of the JDK's. The run ends when the test returns.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class Sim {
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    /** The name of the test's own node. */
    static final String TEST = "test";

    private static final Set<String> RESERVED = Set.of(TEST, "fault", "localhost");
    private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(1);
    private static final long MIN_POLL_NANOS = 1_000_000;
    private static final long MAX_POLL_NANOS = 1_000_000_000;

    /** The time between two polls as a fraction of the time so far, so that a condition is detected at most an eighth too late. */
    private static final int POLL_GROWTH = 8;

    private static final int MAX_POLLS_AT_ONE_TIME = 10_000_000;

    /** The code of a test. */
    @FunctionalInterface
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Test {
        /** Drives the simulation. */
        void run(Sim sim) throws Exception;
    }

    final Stage stage;
    private final Faults faults;
    private final Random random;
    private final List<NodeId> hosts = new ArrayList<>();
    private @Nullable Node own;
    /** The time at which the innermost {@link #eventually} gives up, and with it the calls that its condition makes. */
    private long deadline = Long.MAX_VALUE;

    private int series;
    private int polls;

    /** Called by the JUnit extension. */
    Sim(Stage stage) {
        ProgramAgent.load();
        ProgramAgent.require();
        this.stage = stage;
        faults = new Faults(stage);
        random = new Random(seed().key(TEST));
        Expect.OF_TEST.set(stage.simulation().metrics());
    }

    /**
     * Runs a test with one seed, outside of a {@code @SimulationTest}. It writes no report and does not shrink a failure.
     *
     * @throws AssertionError if the test or a node fails
     */
    public static FinishedRun run(Seed seed, Test test) {
        return ScriptedTrial.run(seed, stage -> test.run(new Sim(stage)));
    }

    // --- nodes ---

    /**
     * Starts a node that runs a main class of the test's class path, and returns immediately. If the process exits, it restarts after a second.
     * If the main method throws before the first fault, the test fails.
     *
     * @param name the node's host name
     */
    public Node start(String name, Class<?> main, String... arguments) {
        return start(name, Program.of(main, arguments));
    }

    /** Starts a node that runs an executable jar, as {@code java -jar} does. The node does not see the test's class path. */
    public Node startJar(String name, String jar, String... arguments) {
        return start(name, Program.jar(Path.of(jar), arguments));
    }

    /** Starts a node that runs a lambda expression at each boot. The process stays up after the code has returned. */
    public Node start(String name, Node.Action<?> main) {
        return start(name, Program.of(main));
    }

    /** Starts a node with an idle JVM, which only runs the test's {@linkplain Node#call calls}. */
    public Node start(String name) {
        return start(name, idle());
    }

    /** Starts a node that runs a program with settings, such as environment variables. */
    public Node start(String name, Program program) {
        return add(available(name), program);
    }

    /**
     * Starts a node that runs an unmodified Linux program. If the program has a crash that no fault explains, the test fails. If this
     * machine cannot run native programs, the test is skipped.
     *
     * @param program a path, or a name on the {@code PATH}
     */
    public Node command(String name, String program, String... arguments) {
        return start(name, NativeProgram.command(program, arguments));
    }

    /** Starts a node that runs an unmodified Linux program with settings, such as configuration files. */
    public Node start(String name, NativeProgram program) {
        return addNative(new Node(this, nextId(available(name))), () -> program);
    }

    /**
     * Starts a node that runs the installed Redis on port 6379.
     *
     * @param configuration lines of {@code redis.conf}, such as {@code appendonly yes} or {@code replicaof r1 6379}
     */
    public Node redis(String name, String... configuration) {
        return start(name, RealServers.redis(configuration));
    }

    /**
     * Starts a node that runs the installed Redis Sentinel on port 26379.
     *
     * @param configuration lines of its configuration, such as {@code sentinel monitor main r1 6379 2}
     */
    public Node sentinel(String name, String... configuration) {
        return start(name, RealServers.sentinel(configuration));
    }

    /**
     * Starts a node that runs the installed PostgreSQL on port 5432.
     *
     * @param settings such as {@code synchronous_commit=off}
     */
    public PostgresNode postgres(String name, String... settings) {
        PostgresNode node = new PostgresNode(this, nextId(available(name)), RealServers.postgres(settings));
        addNative(node, () -> node.program);
        return node;
    }

    private Node addNative(Node node, Supplier<NativeProgram> program) {
        node.isNative = true;
        String warning = NativeProgram.warning();
        if (warning != null && !HAS_WARNED.getAndSet(true)) {
            System.err.println("orrery: " + warning);
        }
        stage.binaries().addAll(program.get().binaries());
        return add(
                node,
                host -> new NativeProcess(program, host, hosts, (lastLines, status) -> {
                    if (status != 0 && !faults.hasStarted() && !program.get().isExitingByDesign()) {
                        throw new IllegalStateException("the program exited with status " + status + lastLines);
                    }
                    exited(host, status);
                }));
    }

    private String available(String name) {
        if (!name.matches("[a-z]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw new IllegalArgumentException("'" + name
                    + "' is not a valid host name: use lower-case letters, digits and hyphens, such as db-1");
        }
        if (RESERVED.contains(name)
                || hosts.stream().anyMatch(host -> host.name().equals(name))) {
            throw new IllegalArgumentException("the name '" + name + "' is taken: choose another name for the node");
        }
        return name;
    }

    private static Program idle() {
        return new Program(ProgramCode.idle(Thread.currentThread().getContextClassLoader()));
    }

    private NodeId nextId(String name) {
        requireTestThread();
        return new NodeId(hosts.size(), name);
    }

    private Node add(String name, Program program) {
        return add(new Node(this, nextId(name)), host -> {
            ProgramProcess process = new ProgramProcess(program, host, hosts, () -> !faults.hasStarted());
            process.exited = status -> exited(host, status);
            return process;
        });
    }

    private Node add(Node node, ProcessFactory process) {
        hosts.add(node.id);
        stage.add(node.name(), host -> {
            node.booted();
            return process.create(host);
        });
        return node;
    }

    private void exited(Host host, int status) {
        stage.log(TEST, host.self() + " exits with status " + status);
        host.metrics().counter("node", host.self().name()).add(1);
    }

    private Node own() {
        if (own == null) {
            own = add(TEST, idle());
        }
        return own;
    }

    /** Runs code as {@link Node#call} does, on the test's own node. That node can reach all others, and faults do not affect its links. */
    public <T, E extends Throwable> T call(Node.Task<T, E> task) throws E {
        return own().call(task);
    }

    /** Runs code without a result, as {@link #call} does. */
    public <E extends Throwable> void run(Node.Action<E> action) throws E {
        own().run(action);
    }

    /**
     * Sends an HTTP request from the test's own node, on a new connection, and waits for the response.
     *
     * @throws IOException if the connection fails, or no response arrives within the request's timeout, by default 30 s
     */
    public HttpResponse<String> send(HttpRequest request) throws IOException {
        Node.Task<HttpResponse<String>, IOException> task = () -> HttpCalls.send(request);
        return own().<HttpResponse<String>, IOException>await(task, request.method() + " " + request.uri());
    }

    // --- time and randomness ---

    /** Returns the true virtual time since the start of the test, which no clock fault affects. */
    public Duration now() {
        poll();
        return Duration.ofNanos(nanos());
    }

    long nanos() {
        return stage.simulation().now();
    }

    /** Runs the simulation for a virtual duration. */
    public void sleep(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("the duration must not be negative, but is " + duration);
        }
        runUntil(Durations.plus(nanos(), duration.toNanos()), () -> false);
    }

    /** Waits for at most one minute of virtual time. Otherwise this is the same as {@link #eventually}. */
    public void await(Callable<Boolean> condition) {
        eventually(AWAIT_TIMEOUT, condition);
    }

    /**
     * Runs the simulation until a condition is true. The condition may call into nodes. If it throws an exception or fails an assertion, it counts
     * as false. It is evaluated at growing intervals of at most a second and, if it makes no calls, whenever a node prints a line.
     *
     * @throws AssertionError if the condition is not true within the timeout, with its last exception
     */
    public void eventually(Duration timeout, Callable<Boolean> condition) {
        requireTestThread();
        long start = nanos();
        long outer = deadline;
        deadline = Math.min(outer, Durations.plus(start, timeout.toNanos()));
        try {
            Throwable last = null;
            do {
                long before = nanos();
                try {
                    if (condition.call()) {
                        return;
                    }
                    last = null;
                } catch (Exception | AssertionError failed) {
                    // An attempt that the deadline has cut short says less than the attempt before it.
                    boolean isCutShort = nanos() >= deadline && nanos() - before < (nanos() - start) / 2;
                    last = isCutShort ? last : failed;
                }
                long pause = Math.max(MIN_POLL_NANOS, Math.min(MAX_POLL_NANOS, (nanos() - start) / POLL_GROWTH));
                int lines = stage.log().size();
                boolean isPassive = nanos() == before;
                runUntil(
                        Math.min(deadline, nanos() + pause),
                        () -> isPassive && stage.log().size() > lines);
            } while (nanos() < deadline);
            throw new AssertionError(
                    "the condition was not true within " + Durations.brief(deadline - start)
                            + (last == null ? "" : "; its last attempt threw " + last),
                    last);
        } finally {
            deadline = outer;
        }
    }

    /** Runs the simulation until a condition holds, for at most a duration and until the deadline. Returns whether it holds. */
    boolean runFor(Duration timeout, BooleanSupplier condition) {
        return runUntil(Math.min(deadline, Durations.plus(nanos(), timeout.toNanos())), condition);
    }

    private boolean runUntil(long time, BooleanSupplier condition) {
        requireTestThread();
        polls = 0;
        return stage.runUntil(time, condition);
    }

    /** Counts a look at the simulation's state, to detect a loop that waits without letting time pass. */
    void poll() {
        requireTestThread();
        if (++polls > MAX_POLLS_AT_ONE_TIME) {
            throw new IllegalStateException(
                    "the test waits in a loop in which virtual time stands still: use sim.await, or call sim.sleep in the loop");
        }
    }

    static void requireTestThread() {
        if (Hooks.isSimulated()) {
            throw new IllegalStateException(
                    "only the test can use its Sim and its nodes, but this code runs inside a node");
        }
    }

    /** Returns the seed of this run. */
    public Seed seed() {
        return stage.simulation().seed();
    }

    /** Returns a generator for the test's own random choices, which follows from the seed. */
    public Random random() {
        return random;
    }

    // --- faults ---

    /** Kills a node's process, like {@code kill -9}. Its machine closes the connections and keeps all written data. Closing the fault restarts it. */
    public ActiveFault kill(Node node) {
        return faults.kill(node);
    }

    /** Cuts a node's power. Unsynced data may be lost, and its connections stay open without responding. Closing the fault restarts the node. */
    public ActiveFault powerCut(Node node) {
        return faults.powerCut(node);
    }

    /** Sends {@code SIGTERM} to a node, and waits until its process has exited or is killed after 30 s. Closing the fault restarts the node. */
    public ActiveFault stop(Node node) {
        ActiveFault fault = faults.stop(node);
        runFor(
                Duration.ofNanos(2 * ProgramProcess.STOP_NANOS),
                () -> stage.simulation().process(node.id) == null);
        return fault;
    }

    /** Boots a node that a fault took down, and returns immediately. A node that is running is {@linkplain #stop stopped} first. */
    public void restart(Node node) {
        ActiveFault down = faults.down(node);
        (down == null ? stop(node) : down).close();
    }

    /** Freezes a node, like {@code SIGSTOP} or a long garbage collection. Its clocks keep running. */
    public ActiveFault pause(Node node) {
        return faults.pause(node);
    }

    /** Drops all packets between two nodes. Their links to other nodes keep working. */
    public ActiveFault partition(Node one, Node other) {
        return faults.partition(List.of(one), List.of(other));
    }

    /** Drops all packets between two groups of nodes. */
    public ActiveFault partition(List<Node> side, List<Node> otherSide) {
        return faults.partition(side, otherSide);
    }

    /** Drops all packets between a node and the other nodes. The test can still reach it. */
    public ActiveFault isolate(Node node) {
        return faults.isolate(node);
    }

    /** Delays each packet between a node and the other nodes, in both directions. */
    public ActiveFault delay(Node node, Duration delay) {
        return RandomFaults.delay(faults, node, delay.toNanos());
    }

    /** Drops a percentage of the packets between a node and the other nodes. */
    public ActiveFault dropPackets(Node node, int percent) {
        return faults.impair(
                node,
                new LinkCondition.Lossy(Probability.percent(percent), Probability.NEVER),
                "are lost with a probability of " + percent + "%");
    }

    /** Sets a node's wall clock forward, or back for a negative offset. {@code System.nanoTime} and timers are not affected. */
    public ActiveFault shiftClock(Node node, Duration offset) {
        return faults.shiftClock(node, offset.toNanos());
    }

    /** Makes writes to a node's disk fail for lack of space. */
    public ActiveFault fillDisk(Node node) {
        return faults.ofDisk(node, new DiskFault.Full(), "is full");
    }

    /** Makes a node's syncs wait until the fault ends. */
    public ActiveFault stallDisk(Node node) {
        return faults.ofDisk(node, new DiskFault.Stall(), "stalls");
    }

    /** Makes a node's syncs fail with an I/O error. */
    public ActiveFault failSyncs(Node node) {
        return faults.ofDisk(node, new DiskFault.SyncError(Probability.ALWAYS), "fails all syncs");
    }

    /**
     * Runs the simulation for a duration with random faults, and then ends them. If the test fails, Orrery searches for the fewest of these faults
     * that still make it fail.
     */
    public void randomFaults(Duration duration, RandomFaults... kinds) {
        ActiveFault all = startRandomFaults(kinds);
        sleep(duration);
        all.close();
    }

    /** Injects random faults as {@link #randomFaults} does, but returns immediately, so that the test can make calls during them. */
    public ActiveFault startRandomFaults(RandomFaults... kinds) {
        if (kinds.length == 0) {
            throw new IllegalArgumentException("specify the kinds of random faults, such as RandomFaults.kills(a, b)");
        }
        requireTestThread();
        List<Runnable> ends = new ArrayList<>();
        for (RandomFaults kind : kinds) {
            ends.add(kind.start(stage, faults, Integer.toString(series++)));
        }
        return faults.track(() -> ends.forEach(Runnable::run));
    }

    /** Ends all faults, including random faults, and restarts the nodes that they took down. */
    public void heal() {
        faults.heal();
    }
}
