package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Hooks;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The classes of the JDK that behave differently on simulated threads, and how. A name may be a prefix of several classes. */
final class JdkChanges {
    /** Sets and maps without a fixed order, which depends on a number that each process draws. */
    static final String SALTED = "java/util/ImmutableCollections";

    static final String MAP = "java/util/concurrent/ConcurrentHashMap";
    static final String HTTP_CLIENT = "jdk/internal/net/http/";
    static final String VIRTUAL_THREADS = "java/lang/ThreadBuilders";
    static final String LINKER = "jdk/internal/foreign/abi/AbstractLinker";

    /** The linker's method that creates every handle for a native call. */
    static final String DOWNCALL = "downcallHandle0";

    /**
     * The methods that a hook of the same name replaces, by class; with another name of the hook after an equals sign. Of several methods with one name,
     * those are replaced that have a hook with their parameters.
     */
    private static final Map<String, String> REPLACED = Map.ofEntries(
            Map.entry(
                    "java/lang/Thread",
                    "start join alive asyncGetStackTrace getAllStackTraces getAllThreads threadState threadId interrupt"
                            + " sleepNanos yield"),
            Map.entry("java/lang/Thread$ThreadNumbering", "next=threadNumber"),
            Map.entry("java/util/concurrent/ForkJoinPool", "getAndAddPoolIds"),
            Map.entry("java/lang/ClassLoader", "getSystemClassLoader"),
            Map.entry("java/lang/System", "setIn setOut setErr console"),
            Map.entry("sun/management/RuntimeImpl", "getName getStartTime getUptime"),
            Map.entry("sun/management/BaseOperatingSystemImpl", "getSystemLoadAverage=load"),
            Map.entry("com/sun/management/internal/OperatingSystemImpl", "getCpuLoad=load getProcessCpuLoad=load"),
            Map.entry("sun/misc/Unsafe", "beforeMemoryAccess invokeCleaner"),
            Map.entry("java/lang/ref/ReferenceQueue", "remove"),
            Map.entry("jdk/internal/ref/CleanerImpl", "run=runCleaner"),
            Map.entry("java/util/concurrent/locks/LockSupport", "park parkNanos parkUntil unpark"),
            Map.entry("java/util/Random", "seedUniquifier"),
            Map.entry("java/util/concurrent/ThreadLocalRandom", "localInit"),
            Map.entry("jdk/jfr/FlightRecorder", "register=registerEvent"),
            Map.entry("java/lang/Math", "random"),
            Map.entry("java/lang/StrictMath", "random"),
            Map.entry("java/util/Collections", "shuffle"),
            Map.entry("sun/security/provider/NativePRNG", "engineNextBytes=nextBytes engineGenerateSeed=generateSeed"),
            Map.entry(
                    "sun/security/provider/NativePRNG$Blocking",
                    "engineNextBytes=nextBytes engineGenerateSeed=generateSeed"),
            Map.entry(
                    "sun/security/provider/NativePRNG$NonBlocking",
                    "engineNextBytes=nextBytes engineGenerateSeed=generateSeed"),
            Map.entry("sun/security/provider/SeedGenerator", "generateSeed=nextBytes getSystemEntropy"),
            Map.entry("java/net/InetAddress", "getAllByName0 getHostFromNameService getLocalHost isReachable"),
            Map.entry(
                    "java/net/NetworkInterface",
                    "getNetworkInterfaces networkInterfaces getByName getByIndex getByInetAddress isUp isLoopback"
                            + " isPointToPoint supportsMulticast getHardwareAddress getMTU"),
            Map.entry("java/net/Socket", "createImpl socketImplFactory"),
            Map.entry("java/net/SocketImpl", "createPlatformSocketImpl"),
            Map.entry("java/net/ServerSocket", "createImpl=createServerImpl"),
            Map.entry("sun/nio/fs/UnixFileSystem", "defaultDirectory"),
            Map.entry("sun/nio/ch/FileChannelImpl", "map"),
            Map.entry("java/nio/MappedByteBuffer", "force"),
            Map.entry("jdk/internal/foreign/AbstractMemorySegmentImpl", "isLoaded load=advise unload=advise"),
            Map.entry("java/net/DatagramSocket", "createDelegate receive"),
            Map.entry("java/nio/channels/spi/SelectorProvider", "provider"),
            Map.entry("java/lang/management/ManagementFactory", "getPlatformMBeanServer"),
            Map.entry("java/lang/Runtime", "exit halt load0"));

    private static final String SOCKETS =
            "this kind of socket is not simulated; use a Socket, a DatagramSocket, or a channel of the default provider";

    private static final String REMOTE_CALLS = "remote method invocation is not simulated; use sockets or HTTP";

    /** The advice for each of the methods that are refused, by class and name. */
    private static final Map<String, String> REFUSED = Map.ofEntries(
            Map.entry(
                    "java/lang/ProcessBuilder.start",
                    "a simulated program cannot start processes; make the other program a node, or call its main method"),
            Map.entry(
                    "java/nio/channels/spi/AsynchronousChannelProvider.provider",
                    "asynchronous channels are not simulated; use a SocketChannel or a Socket"),
            Map.entry("java/util/prefs/Preferences.userRoot", "preferences are not simulated; use a properties file"),
            Map.entry("java/util/prefs/Preferences.systemRoot", "preferences are not simulated; use a properties file"),
            Map.entry("java/rmi/registry/LocateRegistry.createRegistry", REMOTE_CALLS),
            Map.entry("java/rmi/registry/LocateRegistry.getRegistry", REMOTE_CALLS),
            Map.entry("sun/rmi/server/UnicastServerRef.exportObject", REMOTE_CALLS),
            Map.entry("java/lang/foreign/SymbolLookup.libraryLookup", Hooks.NATIVE_CODE),
            Map.entry("sun/security/pkcs11/wrapper/PKCS11.getInstance", Hooks.NATIVE_CODE),
            Map.entry("javax/smartcardio/TerminalFactory.getInstance", Hooks.NATIVE_CODE),
            Map.entry("sun/nio/ch/Net.socket", SOCKETS),
            Map.entry("sun/nio/ch/UnixDomainSockets.socket", SOCKETS),
            Map.entry("sun/nio/ch/sctp/SctpNet.socket", SOCKETS),
            Map.entry(
                    "com/sun/management/internal/HotSpotDiagnostic.dumpHeap",
                    "a simulated program cannot write a heap dump; use jcmd on the test process"),
            Map.entry(
                    "com/sun/management/internal/DiagnosticCommandImpl.invoke",
                    "a simulated program cannot send diagnostic commands to the JVM; use jcmd on the"
                            + " test process"),
            Map.entry(
                    "com/sun/tools/attach/VirtualMachine.attach",
                    "a simulated program cannot attach to a JVM; install agents in the test process"),
            Map.entry(
                    "jdk/jfr/FlightRecorder.getFlightRecorder",
                    "a simulated program cannot start a recording; start one for the test process"));

    /** The classes whose monitors programs also use, or in which their threads wait. */
    private static final List<String> MONITORED = List.of(
            "com/sun/jmx/",
            "com/sun/jndi/",
            "java/beans/",
            "java/io/Buffered",
            "java/io/ByteArray",
            "java/io/CharArray",
            "java/io/Data",
            "java/io/InputStream",
            "java/io/LineNumber",
            "java/io/Piped",
            "java/io/Print",
            "java/io/Pushback",
            "java/io/Reader",
            "java/io/String",
            "java/io/Writer",
            "java/lang/StringBuffer",
            "java/nio/channels/Channels$",
            "java/util/Collections$Synchronized",
            "java/util/Hashtable",
            "java/util/Properties",
            "java/util/Stack",
            "java/util/Timer",
            "java/util/Vector",
            "java/util/logging/",
            "java/util/zip/GZIPOutputStream",
            "java/util/zip/ZipOutputStream",
            "javax/management/",
            "jdk/internal/lang/stable/",
            "jdk/nio/zipfs/",
            "sun/net/httpserver/",
            "sun/nio/ch/ChannelInputStream",
            "sun/nio/ch/ChannelOutputStream",
            "sun/nio/ch/FileChannelImpl",
            "sun/nio/ch/NativeThreadSet",
            "sun/nio/cs/Stream",
            "sun/nio/fs/AbstractPoller",
            "sun/nio/fs/AbstractWatch",
            "sun/security/pkcs12/PKCS12KeyStore",
            "sun/security/provider/certpath/URICertStore");

    /** Further classes that look at the clock, apart from those that only log or measure, or that park threads. */
    private static final List<String> CLOCKS = List.of(
            HTTP_CLIENT,
            "com/sun/security/",
            "java/net/HttpCookie",
            "java/net/SocksSocketImpl",
            "java/text/SimpleDateFormat",
            "java/time/Clock",
            "java/util/Calendar",
            "java/util/Date",
            "java/util/GregorianCalendar",
            "java/util/JapaneseImperialCalendar",
            "java/util/concurrent/",
            "javax/security/auth/kerberos/",
            "jdk/internal/misc/ThreadFlock",
            "jdk/nio/zipfs/",
            "sun/misc/Unsafe",
            "sun/net/httpserver/",
            "sun/net/www/http/",
            "sun/security/jgss/",
            "sun/security/krb5/",
            "sun/security/provider/certpath/",
            "sun/security/ssl/",
            "sun/security/util/MemoryCache",
            "sun/util/calendar/",
            "sun/util/locale/provider/Calendar");

    /** The classes that ask objects for their hash codes. */
    private static final Set<String> HASHING = Set.of(
            "java/io/ObjectOutputStream$HandleTable",
            "java/lang/Object",
            "java/util/AbstractList",
            "java/util/AbstractSet",
            "java/util/Arrays",
            "java/util/HashMap",
            "java/util/Hashtable",
            "java/util/IdentityHashMap",
            "java/util/Objects",
            "java/util/WeakHashMap");

    /** The methods that store a task's exception in its future, where a failed assertion could go unseen. The exception is their first parameter. */
    static final Set<String> STORES_FAILURE = Set.of(
            "java/util/concurrent/CompletableFuture.encodeThrowable",
            "java/util/concurrent/ForkJoinTask.trySetThrown",
            "java/util/concurrent/FutureTask.setException");

    /** The classes that print on the streams of the process. */
    private static final Set<String> USES_STREAMS = Set.of("java/lang/Throwable", "java/lang/ThreadGroup");

    private JdkChanges() {}

    /** Returns the methods and fields that are changed by name. */
    static Set<String> members() {
        Set<String> members = new TreeSet<>(REFUSED.keySet());
        REPLACED.keySet().forEach(type -> hooks(type).keySet().forEach(method -> members.add(type + "." + method)));
        members.addAll(STORES_FAILURE);
        members.addAll(ReflectionHooks.MEMBERS);
        members.addAll(HookCalls.OF_PROCESS);
        JdkRewriter.CHANGES.forEach(method -> members.add(MAP + "." + method));
        members.addAll(List.of(
                LINKER + "." + DOWNCALL,
                VIRTUAL_THREADS + ".newVirtualThread",
                HTTP_CLIENT + "HttpClientFacade.<init>",
                SALTED + ".SALT32L",
                SALTED + ".REVERSE"));
        return members;
    }

    /** Returns whether a class of the JDK behaves differently on simulated threads. */
    static boolean isRewritten(String name) {
        return REPLACED.containsKey(name)
                || REFUSED.keySet().stream().anyMatch(method -> method.startsWith(name + "."))
                || name.equals(VIRTUAL_THREADS)
                || name.equals(LINKER)
                || ReflectionHooks.CLASSES.contains(name)
                || isMonitored(name)
                || NativeCalls.isRewritten(name)
                || HookCalls.isOfProcess(name)
                || USES_STREAMS.contains(name)
                || name.startsWith(SALTED)
                || HASHING.contains(name)
                || CLOCKS.stream().anyMatch(name::startsWith)
                || isRandom(name);
    }

    static boolean isMonitored(String name) {
        return MONITORED.stream().anyMatch(name::startsWith);
    }

    /** Returns whether a class is a generator of random numbers whose seeds are counted for the whole process. */
    static boolean isRandom(String name) {
        return name.equals("java/util/Random")
                || name.equals("java/util/SplittableRandom")
                || name.startsWith("jdk/random/")
                || name.startsWith("jdk/internal/random/");
    }

    /** Returns the name of the hook for each replaced method of a class. */
    static Map<String, String> hooks(String type) {
        Map<String, String> hooks = new HashMap<>();
        Arrays.stream(REPLACED.getOrDefault(type, "").split(" ", -1))
                .map(each -> each.split("=", -1))
                .forEach(names -> hooks.put(names[0], names[names.length - 1]));
        return hooks;
    }

    /** Returns what to use instead of a method that is refused; null if it is not. */
    static @Nullable String advice(String type, String method) {
        return REFUSED.get(type + "." + method);
    }
}
