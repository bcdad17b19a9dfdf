package dev.orrery.programs.hook;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketImplFactory;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import org.jspecify.annotations.Nullable;

/**
 * The methods that rewritten code calls. Most are called only on simulated threads, after {@link #isSimulated}; those that replace a single
 * call check this themselves, and call the JDK on all other threads.
 */
public final class Hooks {
    /** The machine of the running thread. It is local to the carrier, since pools erase the thread locals of their own threads. */
    private static final ThreadLocal<Machine> CURRENT = carrierLocal();

    /** The advice for a program that needs native code. */
    public static final String NATIVE_CODE =
            "native code is not simulated; use a pure Java library, or run this part outside the" + " simulation";

    /** The system property that lists further classes whose static initializers may wait, separated by commas. */
    public static final String INITIALIZERS = "orrery.initializers";

    private static final int ENTROPY_BYTES = 20;

    private static final int MTU_BYTES = 1_500;
    private static final int ECHO_PORT = 7;

    private Hooks() {}

    @SuppressWarnings("unchecked")
    private static ThreadLocal<Machine> carrierLocal() {
        try {
            return (ThreadLocal<Machine>) Class.forName("jdk.internal.misc.CarrierThreadLocal")
                    .asSubclass(ThreadLocal.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    /** Sets the machine whose thread this thread of the simulation runs next; null after that. */
    public static void enter(@Nullable Machine machine) {
        CURRENT.set(machine);
    }

    /** Returns whether the current thread is simulated. */
    public static boolean isSimulated() {
        return CURRENT.get() != null;
    }

    /** Returns the machine of the current thread; null if the thread is not simulated. */
    public static @Nullable Machine current() {
        return CURRENT.get();
    }

    // --- Thread ---

    public static void start(Thread thread) {
        CURRENT.get().start(thread, null);
    }

    public static void start(Thread thread, Object container) {
        CURRENT.get().start(thread, container);
    }

    public static void join(Thread thread, long millis) throws InterruptedException {
        requireTime(millis);
        CURRENT.get().join(thread, millis);
    }

    public static boolean alive(Thread thread) {
        Thread.State state = CURRENT.get().state(thread);
        return state != Thread.State.NEW && state != Thread.State.TERMINATED;
    }

    private static void requireTime(long millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
    }

    private static void requireTime(long millis, int nanos) {
        requireTime(millis);
        if (nanos < 0 || nanos > 999_999) {
            throw new IllegalArgumentException("nanosecond timeout value out of range");
        }
    }

    public static Thread[] getAllThreads() {
        return CURRENT.get().threads().toArray(Thread[]::new);
    }

    public static StackTraceElement[] asyncGetStackTrace(Thread thread) {
        return CURRENT.get().stack(thread);
    }

    public static Map<Thread, StackTraceElement[]> getAllStackTraces() {
        Map<Thread, StackTraceElement[]> stacks = new LinkedHashMap<>();
        CURRENT.get().threads().forEach(thread -> stacks.put(thread, thread.getStackTrace()));
        return stacks;
    }

    /** Returns the stack of an exception without the frames of the simulation, and of the test that runs it. */
    public static StackTraceElement[] ofProgram(StackTraceElement[] stack) {
        if (!isSimulated()) {
            return stack;
        }
        int end = 0;
        while (end < stack.length && !isFirst(stack[end])) {
            end++;
        }
        return Reflections.filterFrames(Arrays.copyOf(stack, end));
    }

    /** Returns whether a frame is the one in which the simulation begins to run a thread. */
    private static boolean isFirst(StackTraceElement frame) {
        return frame.getMethodName().equals("run") && frame.getClassName().equals("dev.orrery.programs.thread.Threads");
    }

    /** Returns the number for the default name of the next thread. */
    public static int threadNumber() {
        return CURRENT.get().threadNumber++;
    }

    public static int getAndAddPoolIds(int added) {
        int before = CURRENT.get().pools;
        CURRENT.get().pools += added;
        return before;
    }

    public static Thread.State threadState(Thread thread) {
        return CURRENT.get().state(thread);
    }

    public static long threadId(Thread thread) {
        return CURRENT.get().id(thread);
    }

    public static void interrupt(Thread thread) {
        CURRENT.get().interrupt(thread);
    }

    public static void sleepNanos(long nanos) throws InterruptedException {
        CURRENT.get().sleep(nanos);
    }

    /** Each hook has the name of the method that it replaces. */
    @SuppressWarnings("NamedLikeContextualKeyword")
    public static void yield() {
        CURRENT.get().pause();
    }

    /** Called before each access to shared data in interleaved programs. */
    public static void mayPause() {
        if (isSimulated()) {
            CURRENT.get().mayPause();
        }
    }

    /** Called at the end of each loop that stores nothing. */
    public static void onLoop() {
        if (isSimulated()) {
            CURRENT.get().loop();
        }
    }

    /** Replaces {@code Thread.onSpinWait}. */
    public static void onSpinWait() {
        if (isSimulated()) {
            CURRENT.get().spin();
        } else {
            Thread.onSpinWait();
        }
    }

    // --- LockSupport ---

    public static void park() {
        CURRENT.get().park(null, 0);
    }

    public static void park(Object blocker) {
        LockSupport.setCurrentBlocker(blocker);
        CURRENT.get().park(blocker, 0);
        LockSupport.setCurrentBlocker(null);
    }

    public static void parkNanos(long nanos) {
        if (nanos > 0) {
            CURRENT.get().park(null, nanos);
        }
    }

    public static void parkNanos(Object blocker, long nanos) {
        LockSupport.setCurrentBlocker(blocker);
        parkNanos(nanos);
        LockSupport.setCurrentBlocker(null);
    }

    public static void parkUntil(long deadlineMillis) {
        parkNanos(deadlineMillis * 1_000_000 - CURRENT.get().epochNanos());
    }

    public static void parkUntil(Object blocker, long deadlineMillis) {
        parkNanos(blocker, deadlineMillis * 1_000_000 - CURRENT.get().epochNanos());
    }

    /** Replaces {@code Unsafe.park}: the time is a deadline in milliseconds since 1970, or a duration in nanoseconds, where 0 means no limit. */
    public static void park(boolean isAbsolute, long time) {
        if (isAbsolute) {
            parkUntil(time);
        } else {
            CURRENT.get().park(null, time);
        }
    }

    public static void unpark(Thread thread) {
        if (thread != null) {
            CURRENT.get().unpark(thread);
        }
    }

    // --- monitors of rewritten classes, which only simulated threads use ---

    public static void monitorEnter(Object monitor) {
        machine().enter(monitor);
    }

    public static void monitorExit(Object monitor) {
        machine().exit(monitor);
    }

    public static boolean holdsLock(Object monitor) {
        return isSimulated() ? CURRENT.get().holds(Objects.requireNonNull(monitor)) : Thread.holdsLock(monitor);
    }

    /** Waits for the thread that computes the value of a key; of any key if it is null. */
    public static void beforeChange(Map<?, ?> map, @Nullable Object key) {
        if (isSimulated()) {
            CURRENT.get().awaitKey(map, key);
        }
    }

    public static Object enterKey(Map<?, ?> map, Object key) {
        return machine().enterKey(map, key);
    }

    public static void exitKey(Object lock) {
        machine().exitKey(lock);
    }

    public static void await(Object monitor) throws InterruptedException {
        machine().await(monitor, 0);
    }

    public static void await(Object monitor, long millis) throws InterruptedException {
        machine().await(monitor, millis);
    }

    public static void await(Object monitor, long millis, int nanos) throws InterruptedException {
        requireTime(millis, nanos);
        machine().await(monitor, nanos > 0 ? millis + 1 : millis);
    }

    public static void signal(Object monitor) {
        machine().signal(monitor, false);
    }

    public static void signalAll(Object monitor) {
        machine().signal(monitor, true);
    }

    private static Machine machine() {
        Machine machine = CURRENT.get();
        if (machine == null) {
            throw new IllegalStateException("thread '" + Thread.currentThread().getName()
                    + "' is not simulated, but uses a class that was rewritten for the simulation");
        }
        return machine;
    }

    /**
     * Polls a queue for a reference, since the virtual machine does not wake simulated threads when it adds one.
     *
     * @param millis the maximum time; 0 for no limit
     */
    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        requireTime(millis);
        long left = millis == 0 ? Long.MAX_VALUE : millis;
        Reference<?> found = queue.poll();
        for (long pause = 1; found == null && left > 0; pause *= 2) {
            long next = Math.min(pause, left);
            Thread.sleep(next);
            left -= next;
            found = queue.poll();
        }
        return found;
    }

    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
        return remove(queue, 0);
    }

    // --- static initializers ---

    public static Class<?> forName(String name, Class<?> caller) throws ClassNotFoundException {
        return forName(name, true, caller.getClassLoader());
    }

    public static Class<?> forName(String name, boolean initializes, @Nullable ClassLoader loader)
            throws ClassNotFoundException {
        Class<?> type = Class.forName(name, false, loader);
        if (initializes) {
            Reflections.beforeUse(type);
            return Class.forName(name, true, loader);
        }
        return type;
    }

    /** Replaces the loop of a cleaner's thread. It runs no action, because the timing of garbage collection differs between runs. */
    public static void runCleaner(Object cleaner) {
        while (true) {
            Thread.interrupted();
            park();
        }
    }

    // --- time and chance ---

    public static long nanoTime() {
        return isSimulated() ? CURRENT.get().nanoTime() : System.nanoTime();
    }

    public static long currentTimeMillis() {
        return isSimulated() ? Math.floorDiv(CURRENT.get().epochNanos(), 1_000_000L) : System.currentTimeMillis();
    }

    /** Returns the nanoseconds since {@code offset}, in seconds since 1970, as the JDK's clocks want them. */
    public static long nanoAdjustment(long offset) {
        return CURRENT.get().epochNanos() - offset * 1_000_000_000;
    }

    public static long seedUniquifier() {
        return CURRENT.get().random();
    }

    /** Does nothing, so that a thread keeps the seed from its start. The JDK would take one from a counter of the whole process. */
    public static void localInit() {}

    /** Leaves out Flight Recorder, whose first use draws random numbers. */
    public static void registerEvent(Class<?> event) {}

    /** Returns the seed of a generator, in place of one from a counter of the whole process. */
    public static long nextSeed(AtomicLong counter, long step) {
        return isSimulated() ? CURRENT.get().random() : counter.getAndAdd(step);
    }

    /** Called before an object is asked for its hash code. */
    public static void beforeHashCode(Object object) {
        Machine machine = CURRENT.get();
        if (machine != null && object != null && !(object instanceof String) && !machine.isHashing) {
            machine.isHashing = true;
            IdentityHashes.draw(object, machine);
            machine.isHashing = false;
        }
    }

    /** Keeps an object from being collected as garbage until its node ends. */
    public static void keep(Object object) {
        if (isSimulated()) {
            CURRENT.get().keep(object);
        }
    }

    /** Keeps the referent of a program's reference, which would otherwise enter its queue at a time that differs between runs. */
    public static void keepReferent(@Nullable Object referent) {
        if (isSimulated() && referent != null) {
            CURRENT.get().referents.add(referent);
        }
    }

    /** Replaces {@code System.gc}. A program that asks for a collection expects its references to be cleared. */
    public static void gc() {
        if (isSimulated()) {
            CURRENT.get().referents.clear();
        }
        System.gc();
    }

    public static boolean isKept(Object object) {
        return isSimulated() && CURRENT.get().isKept(object);
    }

    public static void taskFailed(@Nullable Throwable thrown) {
        if (thrown instanceof AssertionError failed && isSimulated()) {
            CURRENT.get().assertionFailed(failed);
        } else if (thrown != null && isSimulated() && thrown.getCause() instanceof AssertionError wrapped) {
            CURRENT.get().assertionCaught(wrapped);
        }
    }

    /** Called by a handler for all errors that does not rethrow them. */
    public static void caught(Throwable thrown) {
        if (thrown instanceof AssertionError failed && isSimulated()) {
            CURRENT.get().assertionCaught(failed);
        }
    }

    public static double random() {
        return (CURRENT.get().random() >>> 11) * 0x1.0p-53;
    }

    public static void shuffle(List<?> list) {
        Collections.shuffle(list, new Random(CURRENT.get().random()));
    }

    /** Fills an array with random bytes, in place of the operating system. */
    public static void nextBytes(byte[] bytes) {
        new Random(CURRENT.get().random()).nextBytes(bytes);
    }

    public static void nextBytes(Object generator, byte[] bytes) {
        nextBytes(bytes);
    }

    public static byte[] generateSeed(Object generator, int length) {
        byte[] seed = new byte[length];
        nextBytes(seed);
        return seed;
    }

    public static byte[] getSystemEntropy() {
        return generateSeed(CURRENT, ENTROPY_BYTES);
    }

    /** Returns the pool of the node in place of the JDK's common pool. */
    public static Object commonPool(Object usual) {
        return isSimulated() ? CURRENT.get().commonPool() : usual;
    }

    // --- files ---

    /** The result of {@link #callSystem} if the method must do its usual work. */
    public static final Object USUAL = new Object();

    /** Replaces a native method of the JDK for files. */
    public static @Nullable Object callSystem(String name, Object[] arguments) {
        try {
            return CURRENT.get().callSystem(name, arguments);
        } catch (Exception thrown) {
            throw Hooks.<RuntimeException>unchecked(thrown);
        }
    }

    /** Replaces a call of the native method. Each subclass in a program overrides that method, at least with {@link #superFilePointer}. */
    public static long getFilePointer(RandomAccessFile file) throws IOException {
        return isSimulated() && file.getClass() == RandomAccessFile.class
                ? superFilePointer(file)
                : file.getFilePointer();
    }

    /** Replaces {@code super.getFilePointer()}. */
    public static long superFilePointer(RandomAccessFile file) {
        return (long) Objects.requireNonNull(callSystem("RandomAccessFile.getFilePointer", new Object[] {file}));
    }

    /** Hides a checked exception from the compiler; the replaced method declares it. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T extends Exception> T unchecked(Exception thrown) throws T {
        throw (T) thrown;
    }

    public static String workingFolder(String usual) {
        return isSimulated() ? "/" : usual;
    }

    public static byte[] defaultDirectory(Object files) {
        return new byte[] {'/'};
    }

    public static MappedByteBuffer map(Object channel, MapMode mode, long from, long size) throws IOException {
        return CURRENT.get().map(channel, mode, from, size);
    }

    public static MemorySegment map(Object channel, MapMode mode, long from, long size, Arena arena)
            throws IOException {
        return MemorySegment.ofBuffer(map(channel, mode, from, size));
    }

    /** Returns true, because a simulated mapping is always in memory. */
    public static boolean isLoaded(Object segment) {
        return true;
    }

    /** Ignores the advice to load or unload a mapping. */
    public static void advise(Object segment) {}

    /** Frees the memory of a buffer. That of a mapped file is left to the garbage collector, since the program may still use a part of it. */
    public static void invokeCleaner(Object unsafe, ByteBuffer buffer) {
        if (!CURRENT.get().unmap(buffer)) {
            Memory.free(buffer);
        }
    }

    public static MappedByteBuffer force(MappedByteBuffer memory) {
        CURRENT.get().force(memory);
        return memory;
    }

    public static MappedByteBuffer force(MappedByteBuffer memory, int from, int length) {
        return force(memory);
    }

    // --- what belongs to a process ---

    /** Returns the value of a static field of the JDK for the current process. */
    public static @Nullable Object getField(@Nullable Object usual, String field) {
        return isSimulated() ? CURRENT.get().field(field, usual) : usual;
    }

    public static boolean getField(boolean usual, String field) {
        return (boolean) Objects.requireNonNull(getField((Object) usual, field));
    }

    public static int getField(int usual, String field) {
        return (int) Objects.requireNonNull(getField((Object) usual, field));
    }

    /** Sets a static field of which each process has its own, and returns the value for the real field. */
    public static @Nullable Object setField(@Nullable Object value, @Nullable Object usual, String field) {
        if (!isSimulated()) {
            return value;
        }
        CURRENT.get().fields.put(field, value);
        return usual;
    }

    public static boolean setField(boolean value, boolean usual, String field) {
        return (boolean) Objects.requireNonNull(setField((Object) value, (Object) usual, field));
    }

    public static int setField(int value, int usual, String field) {
        return (int) Objects.requireNonNull(setField((Object) value, (Object) usual, field));
    }

    public static void setIn(InputStream in) {
        setField(in, null, "java/lang/System.in");
    }

    public static void setOut(PrintStream out) {
        setField(out, null, "java/lang/System.out");
    }

    public static void setErr(PrintStream err) {
        setField(err, null, "java/lang/System.err");
    }

    /** Returns null, since a server has no terminal. */
    public static @Nullable Console console() {
        return null;
    }

    public static ClassLoader getSystemClassLoader() {
        return CURRENT.get().classLoader();
    }

    public static int availableProcessors(Runtime runtime) {
        return isSimulated() ? CURRENT.get().processors : runtime.availableProcessors();
    }

    /** Returns the number of processors that a class of the JDK has found when it was initialized. */
    public static int processors(int usual) {
        return isSimulated() ? CURRENT.get().processors : usual;
    }

    public static long maxMemory(Runtime runtime) {
        return isSimulated() ? CURRENT.get().memoryBytes : runtime.maxMemory();
    }

    public static long totalMemory(Runtime runtime) {
        return isSimulated() ? CURRENT.get().memoryBytes : runtime.totalMemory();
    }

    public static long freeMemory(Runtime runtime) {
        return isSimulated() ? CURRENT.get().memoryBytes / 2 : runtime.freeMemory();
    }

    public static String getName(Object process) throws UnknownHostException {
        return CURRENT.get().pid() + "@" + getLocalHost().getHostName();
    }

    public static long getStartTime(Object process) {
        return CURRENT.get().startMillis();
    }

    /** Replaces the load of the real processors, which differs between runs. */
    public static double load(Object system) {
        return 0;
    }

    public static long collectionCount(GarbageCollectorMXBean collector) {
        return isSimulated() ? 0 : collector.getCollectionCount();
    }

    public static long collectionMillis(GarbageCollectorMXBean collector) {
        return isSimulated() ? 0 : collector.getCollectionTime();
    }

    public static long getUptime(Object process) {
        return currentTimeMillis() - getStartTime(process);
    }

    /** Returns the exception for a method that the simulation refuses. */
    public static RuntimeException refusal(String advice) {
        return CURRENT.get().refusal(advice);
    }

    /** Returns the handle that a program gets for a native call. */
    public static MethodHandle downcall(MethodHandle call) {
        return isSimulated() ? Downcalls.guard(call) : call;
    }

    /** Replaces a warning that the JDK prints once in the process of the test. */
    public static void beforeMemoryAccess() {}

    /** Refuses to load a library with native code, as if it were not there. Programs may have another way without it. */
    @SuppressWarnings("DoNotCallSuggester")
    public static void load0(Runtime runtime, Class<?> user, String file) {
        throw missingLibrary(file);
    }

    /** Returns the error for a library with native code, with the line of the program that loads it. */
    public static UnsatisfiedLinkError missingLibrary(String name) {
        return new UnsatisfiedLinkError(
                name + ": " + NATIVE_CODE + (isSimulated() ? CURRENT.get().place() : ""));
    }

    /** Replaces a native method of the JDK that describes or measures the virtual machine. */
    public static @Nullable Object callProcess(String name, Object[] arguments) {
        return CURRENT.get().callProcess(name, arguments);
    }

    // --- network and process ---

    /** Replaces the look-up of a name that is not a number. */
    public static InetAddress[] getAllByName0(String host, boolean usesCache) throws UnknownHostException {
        return CURRENT.get().resolve(host);
    }

    public static String getHostFromNameService(InetAddress address) {
        return CURRENT.get().name(address);
    }

    public static InetAddress getLocalHost() throws UnknownHostException {
        return CURRENT.get().localHost();
    }

    /** Tries to connect, as the JDK does when it may not send a ping. A host that refuses the connection is reachable. */
    public static boolean isReachable(InetAddress address, NetworkInterface from, int hops, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, ECHO_PORT), timeoutMillis);
            return true;
        } catch (IOException failed) {
            return "Connection refused".equals(failed.getMessage());
        }
    }

    public static Enumeration<NetworkInterface> getNetworkInterfaces() {
        return Collections.enumeration(CURRENT.get().networkInterfaces());
    }

    public static Stream<NetworkInterface> networkInterfaces() {
        return CURRENT.get().networkInterfaces().stream();
    }

    private static @Nullable NetworkInterface find(Predicate<NetworkInterface> condition) {
        return networkInterfaces().filter(condition).findFirst().orElse(null);
    }

    public static @Nullable NetworkInterface getByName(String name) {
        return find(each -> each.getName().equals(name));
    }

    public static @Nullable NetworkInterface getByIndex(int index) {
        return find(each -> each.getIndex() == index);
    }

    public static @Nullable NetworkInterface getByInetAddress(InetAddress address) {
        return find(each -> each.inetAddresses().anyMatch(address::equals));
    }

    public static boolean isUp(NetworkInterface each) {
        return true;
    }

    public static boolean isLoopback(NetworkInterface each) {
        return each.getName().equals("lo");
    }

    public static boolean isPointToPoint(NetworkInterface each) {
        return false;
    }

    public static boolean supportsMulticast(NetworkInterface each) {
        return !isLoopback(each);
    }

    public static int getMTU(NetworkInterface each) {
        return MTU_BYTES;
    }

    /** Returns a locally administered MAC address that contains the IP address. */
    public static byte @Nullable [] getHardwareAddress(NetworkInterface each) {
        if (isLoopback(each)) {
            return null;
        }
        byte[] address = each.inetAddresses().findFirst().orElseThrow().getAddress();
        return new byte[] {2, 0, address[0], address[1], address[2], address[3]};
    }

    public static SocketImpl createPlatformSocketImpl(boolean isServer) {
        return CURRENT.get().socket(isServer);
    }

    public static SocketImpl createImpl() {
        return createPlatformSocketImpl(false);
    }

    public static SocketImpl createServerImpl() {
        return createPlatformSocketImpl(true);
    }

    /** Returns the factory that the JDK needs to accept connections. */
    public static SocketImplFactory socketImplFactory() {
        return Hooks::createImpl;
    }

    public static DatagramSocket createDelegate(SocketAddress address, Class<?> type) throws SocketException {
        return CURRENT.get().datagrams(address);
    }

    public static void receive(DatagramSocket socket, DatagramPacket into) throws IOException {
        CURRENT.get().receive(socket, into);
    }

    public static SelectorProvider provider() {
        return CURRENT.get().provider();
    }

    public static MBeanServer getPlatformMBeanServer() {
        return CURRENT.get().beans();
    }

    public static void exit(Runtime runtime, int status) {
        CURRENT.get().exit(status, true);
    }

    public static void halt(Runtime runtime, int status) {
        CURRENT.get().exit(status, false);
    }
}
