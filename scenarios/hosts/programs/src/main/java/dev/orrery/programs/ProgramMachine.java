package dev.orrery.programs;

import dev.orrery.programs.file.SystemCalls;
import dev.orrery.programs.file.Volume;
import dev.orrery.programs.hook.ClassState;
import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.hook.Machine;
import dev.orrery.programs.net.NameServer;
import dev.orrery.programs.net.Network;
import dev.orrery.programs.net.SimulatedDatagramSocket;
import dev.orrery.programs.net.SimulatedSocket;
import dev.orrery.programs.rewrite.LoaderPool;
import dev.orrery.programs.rewrite.ProgramLoader;
import dev.orrery.programs.thread.Initializers;
import dev.orrery.programs.thread.Monitors;
import dev.orrery.programs.thread.Threads;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.RandomStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.UnknownHostException;
import java.nio.Buffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.spi.SelectorProvider;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.jspecify.annotations.Nullable;

/** The virtual machine of one incarnation of a node. */
final class ProgramMachine extends Machine {
    /** 1 January 2026, 0:00 UTC, when a simulation begins. */
    private static final long START_NANOS = 1_767_225_600L * 1_000_000_000;

    private static final MethodHandle RUN_HOOKS;
    private static final MethodHandle DELETE_FILES;
    private static final MethodHandle NEW_COMMON_POOL;

    static {
        try {
            RUN_HOOKS = hook("java.lang.ApplicationShutdownHooks");
            DELETE_FILES = hook("java.io.DeleteOnExitHook");
            NEW_COMMON_POOL = MethodHandles.privateLookupIn(ForkJoinPool.class, MethodHandles.lookup())
                    .findConstructor(ForkJoinPool.class, MethodType.methodType(void.class, byte.class));
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private static MethodHandle hook(String type) throws ReflectiveOperationException {
        Class<?> hooks = Class.forName(type);
        return MethodHandles.privateLookupIn(hooks, MethodHandles.lookup())
                .findStatic(hooks, "runHooks", MethodType.methodType(void.class));
    }

    /** The numbers and addresses in the names of generated classes, which differ between real processes. */
    private static final Pattern PROCESS_NAMES =
            Pattern.compile("(?<=\\$\\$Lambda)/0x[0-9a-f]+|(?<=\\$Proxy)\\d+|(?<=jdk\\.proxy)\\d+|\\$\\$orrery\\d+");

    private static final int ACCESSES_BETWEEN_PAUSES = 16;
    private static final long MAX_UPTIME_NANOS = 30 * 86_400_000_000_000L;
    private static final int MAX_PID = 32_000;

    final Threads threads;
    final Network network;
    final Volume volume;
    final SystemCalls files;
    final Host host;
    private final ProgramLoader loader;
    private final Consumer<String> printed;
    private final @Nullable IntConsumer end;
    private final Monitors monitors;
    private final Initializers initializers;
    private final List<String> listedInitializers;
    /**
     * The random numbers of the program. The order of threads has another stream, since classes of the JDK draw when they are first used in a process, and not
     * in later runs.
     */
    private final RandomStream chance;

    final MachineSettings settings;
    private final String hostName;
    private final ProcessCalls process;
    private final long startMillis;
    /** The wall clock at virtual time 0, in nanoseconds since 1970. */
    private final long wallOrigin;
    /** The arbitrary value of {@code System.nanoTime} at virtual time 0. */
    private final long nanoOrigin;

    private boolean isEnding;
    /** Whether the main thread ended by an exception, which decides the exit status if nothing else does. */
    boolean hasMainFailed;

    private final long hashKey;
    /**
     * The number of objects with a drawn hash code, by class. A number for all classes together would differ between the first run in a process, in
     * which classes of the JDK are initialized, and later ones.
     */
    private final Map<String, Long> hashes = new HashMap<>();

    private final List<Object> kept = new ArrayList<>();
    private final ThreadGroup group = mainGroup();
    private @Nullable ForkJoinPool commonPool;
    private @Nullable MBeanServer beans;

    /**
     * Creates a machine without threads.
     *
     * @param settings describe the machine
     * @param loader loads the classes of the program
     * @param uncaught receives the exception that ends a thread
     * @param printed receives each line that the program prints
     * @param end called with the exit status when the program ends: it exits, or only daemons are left; null if it has no end
     */
    ProgramMachine(
            Host host,
            List<NodeId> nodes,
            MachineSettings settings,
            ProgramLoader loader,
            Consumer<Throwable> uncaught,
            Consumer<String> printed,
            @Nullable IntConsumer end) {
        super(settings.processors(), settings.memoryBytes());
        this.settings = settings;
        this.host = host;
        this.loader = loader;
        this.printed = printed;
        this.end = end;
        threads = new Threads(host, this, uncaught, this::end);
        monitors = new Monitors(threads);
        initializers = new Initializers(threads);
        listedInitializers = List.of(settings.properties()
                .getOrDefault(Hooks.INITIALIZERS, System.getProperty(Hooks.INITIALIZERS, ""))
                .replace(" ", "")
                .split(",", -1));
        chance = new RandomStream(threads.random().next());
        hashKey = host.random().next();
        wallOrigin = START_NANOS + RunState.of(host).clockOffset(host);
        nanoOrigin = host.random().below(MAX_UPTIME_NANOS);
        hostName = settings.hostName().isEmpty() ? host.self().name() : settings.hostName();
        network = new Network(host, threads, nodes, hostName);
        volume = new Volume(threads, host, this::epochNanos);
        volume.provide("/etc/hostname", hostName + "\n");
        volume.provide("/etc/hosts", network.hosts());
        volume.provide("/etc/resolv.conf", NameServer.CONFIGURATION);
        files = new SystemCalls(volume);
        startMillis = Math.floorDiv(wallOrigin + host.clock().wall(), 1_000_000L);
        process = new ProcessCalls(threads, monitors, settings, pid(), startMillis);
    }

    private static ThreadGroup mainGroup() {
        ThreadGroup top = Objects.requireNonNull(Thread.currentThread().getThreadGroup());
        while (top.getParent() != null) {
            top = top.getParent();
        }
        return new ThreadGroup(top, "main");
    }

    /** Starts a thread from outside of the program. */
    Thread start(String name, boolean isDaemon, Runnable body) {
        Thread thread = new Thread(group, body, name, 0, /* inheritThreadLocals= */ false);
        thread.setDaemon(isDaemon);
        thread.setContextClassLoader(loader);
        threads.start(thread, null);
        return thread;
    }

    /** Asks the program to end, as {@code SIGTERM} does. */
    void terminate() {
        start("SIGTERM", /* isDaemon= */ false, process::terminate);
    }

    private void end() {
        if (end != null) {
            start("DestroyJavaVM", /* isDaemon= */ false, () -> exit(hasMainFailed ? 1 : 0, /* withHooks= */ true));
        }
    }

    @Override
    public void start(Thread thread, @Nullable Object container) {
        threads.start(thread, container);
    }

    @Override
    public void join(Thread thread, long millis) throws InterruptedException {
        if (!monitors.holds(thread)) {
            threads.join(thread, millis);
            return;
        }
        // The JDK waits in the thread's monitor, which releases it.
        while (Hooks.alive(thread)) {
            monitors.await(thread, millis);
            if (millis > 0) {
                return;
            }
        }
    }

    @Override
    public Thread.State state(Thread thread) {
        return threads.state(thread);
    }

    @Override
    public List<Thread> threads() {
        return threads.all();
    }

    @Override
    public StackTraceElement[] stack(Thread thread) {
        return threads.stack(thread);
    }

    @Override
    public void interrupt(Thread thread) {
        threads.interrupt(thread);
    }

    @Override
    public long id(Thread thread) {
        return threads.id(thread);
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        threads.sleep(nanos);
    }

    @Override
    public void pause() {
        threads.pause();
    }

    @Override
    public void spin() {
        threads.spin();
    }

    @Override
    public void loop() {
        threads.loop();
    }

    @Override
    public void mayPause() {
        if (threads.random().below(ACCESSES_BETWEEN_PAUSES) == 0) {
            threads.pause();
        }
    }

    @Override
    public void park(@Nullable Object lock, long nanos) {
        threads.park(lock, nanos);
    }

    @Override
    public void unpark(Thread thread) {
        threads.unpark(thread);
    }

    @Override
    public void enter(Object monitor) {
        monitors.enter(monitor);
    }

    @Override
    public void exit(Object monitor) {
        monitors.exit(monitor);
    }

    @Override
    public boolean holds(Object monitor) {
        return monitors.holds(monitor);
    }

    @Override
    public void awaitKey(Map<?, ?> map, @Nullable Object key) {
        monitors.awaitKey(map, key);
    }

    @Override
    public Object enterKey(Map<?, ?> map, Object key) {
        return monitors.enterKey(map, key);
    }

    @Override
    public void exitKey(Object lock) {
        monitors.exitKey(lock);
    }

    @Override
    public void await(Object monitor, long millis) throws InterruptedException {
        monitors.await(monitor, millis);
    }

    @Override
    public void signal(Object monitor, boolean all) {
        monitors.signal(monitor, all);
    }

    @Override
    public void awaitInitializer(ClassState type) {
        initializers.await(type);
    }

    @Override
    public void initialized(ClassState type) {
        initializers.ended(type);
    }

    @Override
    public boolean isListed(String className) {
        return listedInitializers.contains(className);
    }

    @Override
    public Class<?> inThisBoot(Class<?> type) throws ClassNotFoundException {
        return loader.inThisBoot(type);
    }

    @Override
    public byte[] beforeDefine(Class<?> neighbour, byte[] bytes) {
        return neighbour.getClassLoader() == loader ? loader.beforeDefine(bytes) : bytes;
    }

    @Override
    public byte[] beforeDefineHidden(Class<?> neighbour, byte[] bytes) {
        ClassLoader owner = neighbour.getClassLoader();
        return owner == loader || (owner != null && isKept(owner)) ? loader.rewrite(bytes) : bytes;
    }

    @Override
    public void afterDefine(Class<?> type) {
        if (type.getClassLoader() == loader) {
            loader.afterDefine(type);
        }
    }

    /** Ends this incarnation, and hands its classes to the next one. */
    void dispose() {
        RunState.of(host).ended(host);
        forgetHashes();
        LoaderPool.release(loader, host.self().name());
    }

    @Override
    public long nanoTime() {
        return nanoOrigin + threads.nanoTime();
    }

    @Override
    public long epochNanos() {
        return wallOrigin + threads.wall();
    }

    @Override
    public int nextHash(Class<?> type) {
        String name = type.getName();
        if (type.isHidden() || name.contains("$Proxy")) {
            name = PROCESS_NAMES.matcher(name).replaceAll("");
        }
        long number = hashes.getOrDefault(name, 0L);
        hashes.put(name, number + 1);
        return (int) Mix.combine(Mix.combine(hashKey, Mix.hash(name)), number);
    }

    @Override
    public void keep(Object object) {
        kept.add(object);
    }

    // A program's object may have its own equals, and an identity hash would use up a random number.
    @SuppressWarnings("ReferenceEquality")
    @Override
    public boolean isKept(Object object) {
        for (Object each : kept) {
            if (each == object) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void assertionFailed(AssertionError failed) {
        threads.assertionFailed(failed);
    }

    @Override
    public void assertionCaught(AssertionError failed) {
        if (loader.isOfUser(failed)) {
            assertionFailed(failed);
        }
    }

    @Override
    public long random() {
        return chance.next();
    }

    @Override
    public Object commonPool() {
        if (commonPool == null) {
            try {
                commonPool = (ForkJoinPool) NEW_COMMON_POOL.invokeExact((byte) 0);
            } catch (Throwable impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return commonPool;
    }

    @Override
    public @Nullable Object callSystem(String name, Object[] arguments) throws Exception {
        return files.call(name, arguments);
    }

    @Override
    public @Nullable Object callProcess(String name, Object[] arguments) {
        return process.call(name, arguments);
    }

    @Override
    public String place() {
        return threads.place();
    }

    @Override
    public RuntimeException refusal(String advice) {
        String message = advice + threads.place();
        threads.afterwards(() -> host.print("orrery: " + message));
        return new UnsupportedOperationException(message);
    }

    @Override
    public MappedByteBuffer map(Object channel, MapMode mode, long from, long size) throws IOException {
        return files.map((FileChannel) channel, mode, from, size);
    }

    @Override
    public boolean unmap(Buffer buffer) {
        return volume.unmap(buffer);
    }

    @Override
    public void force(MappedByteBuffer memory) {
        try {
            volume.force(memory);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns a stream whose lines are events of the node. */
    private PrintStream console() {
        OutputStream lines = new OutputStream() {
            private final ByteArrayOutputStream line = new ByteArrayOutputStream();

            @Override
            public void write(int one) {
                if (one != '\n') {
                    line.write(one);
                } else if (line.size() > 0) {
                    String text = line.toString(StandardCharsets.UTF_8).strip();
                    line.reset();
                    threads.afterwards(() -> {
                        host.print(PROCESS_NAMES.matcher(text).replaceAll(""));
                        printed.accept(text);
                    });
                }
            }
        };
        return new PrintStream(lines, /* autoFlush= */ true, StandardCharsets.UTF_8);
    }

    @Override
    protected @Nullable Object initial(String field, @Nullable Object usual) {
        return switch (field) {
            case "java/lang/System.in" -> InputStream.nullInputStream();
            case "java/lang/System.out", "java/lang/System.err" -> console();
            case "java/lang/System.props" -> ProcessState.properties(usual, settings);
            case "java/lang/ProcessEnvironment.theUnmodifiableEnvironment" ->
                ProcessState.environment(hostName, settings);
            default -> ProcessState.initial(field, usual, this);
        };
    }

    @Override
    public ClassLoader classLoader() {
        return loader;
    }

    @Override
    public long pid() {
        return 2 + (hashKey >>> 1) % MAX_PID;
    }

    @Override
    public long startMillis() {
        return startMillis;
    }

    @Override
    public InetAddress[] resolve(String name) throws UnknownHostException {
        return network.resolve(name);
    }

    @Override
    public String name(InetAddress address) {
        return network.name(address);
    }

    @Override
    public InetAddress localHost() throws UnknownHostException {
        return network.localHost();
    }

    @Override
    public List<NetworkInterface> networkInterfaces() {
        return network.networkInterfaces();
    }

    @Override
    public SocketImpl socket(boolean isServer) {
        return new SimulatedSocket(network, isServer);
    }

    @Override
    public DatagramSocket datagrams(@Nullable SocketAddress address) throws SocketException {
        return network.datagrams(address);
    }

    @Override
    public void receive(DatagramSocket socket, DatagramPacket into) throws IOException {
        SimulatedDatagramSocket.receive(socket, into);
    }

    @Override
    public SelectorProvider provider() {
        return network.provider();
    }

    @Override
    public MBeanServer beans() {
        if (beans == null) {
            beans = MBeanServerFactory.createMBeanServer();
            for (Class<? extends PlatformManagedObject> type : ManagementFactory.getPlatformManagementInterfaces()) {
                for (PlatformManagedObject bean : ManagementFactory.getPlatformMXBeans(type)) {
                    register(bean, beans);
                }
            }
        }
        return beans;
    }

    private static void register(PlatformManagedObject bean, MBeanServer beans) {
        try {
            if (!beans.isRegistered(bean.getObjectName())) {
                beans.registerMBean(bean, bean.getObjectName());
            }
        } catch (JMException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    @Override
    public void exit(int status, boolean withHooks) {
        if (end != null && !(withHooks && isEnding)) {
            isEnding = true;
            if (withHooks) {
                runHooks();
            }
            close();
            threads.afterwards(() -> end.accept(status));
        }
        while (true) {
            threads.await(0);
        }
    }

    /** Does what the operating system does when a process ends. */
    void close() {
        network.close();
        volume.readMemory(null);
    }

    private static void runHooks() {
        try {
            RUN_HOOKS.invokeExact();
            DELETE_FILES.invokeExact();
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
