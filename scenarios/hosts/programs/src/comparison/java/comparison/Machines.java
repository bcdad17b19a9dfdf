package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.lang.management.*;
import java.lang.ref.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import javax.management.*;

/** Questions of a program about its process and its virtual machine. */
public final class Machines {
    private Machines() {}

    public static void main(String... names) {
        run(Machines.class, names);
    }

    static void ownProcess() throws Exception {
        ProcessHandle p = ProcessHandle.current();
        print(p.isAlive() + " " + p.supportsNormalTermination() + " "
                + (p.pid() == ProcessHandle.of(p.pid()).get().pid()));
        print(p.equals(ProcessHandle.current()) + " " + p.info().user().isPresent() + " "
                + p.info().startInstant().isPresent());
        print(p.children().count() + " " + p.parent().isPresent() + " "
                + ProcessHandle.allProcesses().anyMatch(p::equals));
        attempt("destroy", p::destroy);
        attempt("onExit", p::onExit);
        print(ManagementFactory.getRuntimeMXBean().getPid() == p.pid());
        print(ManagementFactory.getRuntimeMXBean().getName().startsWith(p.pid() + "@"));
        print(ProcessHandle.of(123_456_789).isPresent());
    }

    static void threadBeans() throws Exception {
        ThreadMXBean m = ManagementFactory.getThreadMXBean();
        Thread t = start("waiter", () -> sleep(2000));
        sleep(50);
        ThreadInfo i = m.getThreadInfo(t.threadId(), 5);
        print(i.getThreadName() + " " + i.getThreadState() + " " + (i.getStackTrace().length <= 5));
        print(Arrays.stream(m.getAllThreadIds()).anyMatch(id -> id == t.threadId()));
        print(m.getThreadCount() > 1);
        print(m.getThreadInfo(987654));
        print(Arrays.stream(m.dumpAllThreads(true, true))
                .anyMatch(x -> x.getThreadName().equals("waiter")));
        print(m.findDeadlockedThreads());
        print(m.getThreadCpuTime(Thread.currentThread().threadId()) > 0);
    }

    static void memoryBeans() throws Exception {
        MemoryUsage u = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        print(u.getUsed() >= 0);
        print(ManagementFactory.getMemoryPoolMXBeans().stream().allMatch(p -> p.getUsage() != null));
        print(ManagementFactory.getGarbageCollectorMXBeans().stream().allMatch(g -> g.getCollectionCount() >= 0));
        print(ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount() >= 0);
        var os = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        print(os.getAvailableProcessors() == Runtime.getRuntime().availableProcessors());
        print(os.getName() + " " + os.getArch());
    }

    public interface GaugeMBean {
        int getValue();

        void reset();
    }

    public static class Gauge implements GaugeMBean {
        int value = 7;

        public int getValue() {
            return value;
        }

        public void reset() {
            value = 0;
        }
    }

    static void ownBean() throws Exception {
        MBeanServer s = ManagementFactory.getPlatformMBeanServer();
        ObjectName n = new ObjectName("app:type=Gauge");
        s.registerMBean(new Gauge(), n);
        print(s.getAttribute(n, "Value"));
        s.invoke(n, "reset", null, null);
        print(s.getAttribute(n, "Value") + " " + s.queryNames(new ObjectName("app:*"), null));
        attempt("twice", () -> s.registerMBean(new Gauge(), n));
        s.unregisterMBean(n);
        print(s.isRegistered(n));
        print(JMX.newMXBeanProxy(s, new ObjectName(ManagementFactory.RUNTIME_MXBEAN_NAME), RuntimeMXBean.class)
                        .getUptime()
                >= 0);
    }

    static void signals() throws Exception {
        BlockingQueue<String> got = new LinkedBlockingQueue<>();
        sun.misc.Signal.handle(new sun.misc.Signal("USR2"), s -> got.add(s.getName()));
        sun.misc.Signal.raise(new sun.misc.Signal("USR2"));
        print(got.poll(2, TimeUnit.SECONDS));
        attempt("unknown", () -> new sun.misc.Signal("NONE"));
    }

    static void termination() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> print("hook")));
        start(() -> sun.misc.Signal.raise(new sun.misc.Signal("TERM")));
        sleep(2000);
        print("not reached");
    }

    static void cleaners() throws Exception {
        Cleaner c = Cleaner.create();
        Cleaner.Cleanable x = c.register(new Object(), () -> print("closed by hand"));
        x.clean();
        x.clean();
    }

    static void weakCaches() {
        WeakHashMap<Object, String> m = new WeakHashMap<>();
        Object k = new Object();
        m.put(k, "v");
        print(m.get(k));
        SoftReference<String> s = new SoftReference<>("text");
        print(s.get());
        Reference.reachabilityFence(k);
    }

    static void environment() {
        print(System.getenv("PATH") != null);
        print(System.getenv("NO_SUCH_VARIABLE_42"));
        attempt("change", () -> System.getenv().put("a", "b"));
        print(System.lineSeparator().length() + " " + File.separator + " " + File.pathSeparator);
        print(new ProcessBuilder("x").environment().containsKey("PATH"));
    }

    static void properties() {
        System.setProperty("a.b", "1");
        print(Integer.getInteger("a.b") + " " + Boolean.getBoolean("a.b") + " " + System.getProperty("no", "default"));
        print(System.clearProperty("a.b") + " " + System.getProperty("a.b"));
        attempt("empty", () -> System.getProperty(""));
        attempt("null", () -> System.setProperty("x", null));
        print(System.getProperty("java.specification.name") + " " + System.getProperty("file.encoding"));
        print(Files.isDirectory(Path.of(System.getProperty("java.io.tmpdir"))));
    }

    static void version() {
        print(Runtime.version().feature() >= 25);
        print(System.getProperty("java.vm.specification.vendor"));
    }

    static void classPathFiles() throws Exception {
        URL u = Machines.class.getResource("Machines.class");
        print(u.getProtocol());
        try (InputStream in = u.openStream()) {
            print(Integer.toHexString(new DataInputStream(in).readInt()));
        }
        print(Files.size(Path.of(u.toURI())) > 1000);
        Files.copy(Path.of(u.toURI()), Path.of("copy"));
        print(Files.mismatch(Path.of(u.toURI()), Path.of("copy")));
        print(Machines.class.getResourceAsStream("no such") == null);
    }

    static void ownClassLoader() throws Exception {
        URL u = Machines.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader l = new URLClassLoader(new URL[] {u}, ClassLoader.getPlatformClassLoader())) {
            Class<?> c = l.loadClass("comparison.Steps");
            print(c != Steps.class && c.getName().equals(Steps.class.getName()));
        }
    }

    static void addresses() throws Exception {
        print(InetAddress.getByName("127.0.0.1").isLoopbackAddress());
        print(InetAddress.getByName("::1").isLoopbackAddress());
        print(InetAddress.getLocalHost().getHostName().isEmpty());
        print(InetAddress.getLoopbackAddress().isReachable(500));
        print(NetworkInterface.getByName("lo").isLoopback());
        print(Collections.list(NetworkInterface.getNetworkInterfaces()).size() > 0);
    }

    static void uncaughtInPools() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        Thread.setDefaultUncaughtExceptionHandler((t, e) -> seen.add(t.getName() + " " + e.getMessage()));
        ExecutorService e = Executors.newFixedThreadPool(1);
        e.execute(() -> {
            throw new IllegalStateException("executed");
        });
        e.submit(() -> {
            throw new IllegalStateException("submitted");
        });
        e.execute(() -> seen.add(Thread.currentThread().getName()));
        e.shutdown();
        e.awaitTermination(1, TimeUnit.SECONDS);
        sleep(100);
        print(new TreeSet<>(seen));
    }

    static void outOfMemoryIsAnError() {
        try {
            long[][] all = new long[1 << 20][];
            for (int i = 0; i < all.length; i++) {
                all[i] = new long[Integer.MAX_VALUE];
            }
        } catch (OutOfMemoryError e) {
            print(e.getClass());
        }
    }

    static int deep(int n) {
        return deep(n + 1) + 1;
    }

    static void stackOverflow() {
        try {
            deep(0);
        } catch (StackOverflowError e) {
            print("caught");
        }
    }

    static void threadGroups() throws Exception {
        ThreadGroup g = Thread.currentThread().getThreadGroup();
        print(g.getName() + " " + g.getParent().getName() + " " + g.getParent().getParent());
        ThreadGroup own = new ThreadGroup("own");
        Thread t = new Thread(own, () -> sleep(100), "in own");
        t.start();
        print(own.activeCount() + " " + own.getParent().getName() + " "
                + t.getThreadGroup().getName());
        Thread[] all = new Thread[5];
        print(own.enumerate(all) + " " + all[0].getName());
        own.interrupt();
        t.join();
        print(t.getThreadGroup());
    }

    static void poolThreadNames() throws Exception {
        print(CompletableFuture.supplyAsync(() -> Thread.currentThread().getName()
                        + Thread.currentThread().isDaemon())
                .get());
        print(new ForkJoinPool(1).submit(() -> Thread.currentThread().getName()).get());
        print(Executors.newScheduledThreadPool(1)
                .schedule(() -> Thread.currentThread().getName(), 1, TimeUnit.MILLISECONDS)
                .get());
        print(Executors.newFixedThreadPool(1, Thread.ofPlatform().name("io-", 0).factory())
                .submit(() -> Thread.currentThread().getName())
                .get());
        print(Executors.newVirtualThreadPerTaskExecutor()
                .submit(() -> Thread.currentThread().isVirtual()
                        + Thread.currentThread().getName())
                .get());
    }

    static void fileAddresses() throws Exception {
        Files.writeString(Path.of("page"), "content");
        URL u = new File("page").toURI().toURL();
        print(new String(u.openStream().readAllBytes()) + " "
                + u.openConnection().getContentLength());
        attempt("missing", () -> new File("missing").toURI().toURL().openStream());
    }

    static void callers() {
        print(StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .getCallerClass()
                .getSimpleName());
        print(StackWalker.getInstance().walk(s -> s.findFirst().get().getMethodName()));
        print(new Throwable().getStackTrace()[0].getMethodName());
        print(Thread.currentThread().getStackTrace()[1].getMethodName());
    }

    static void resources() throws Exception {
        ClassLoader l = Thread.currentThread().getContextClassLoader();
        print(Collections.list(l.getResources("comparison/Machines.class")).size());
        print(l.getResource("comparison/") != null);
        print(ServiceLoader.load(FileSystemProviderLike.class).findFirst().isPresent());
        print(Machines.class.getPackageName() + " " + Machines.class.getModule().isNamed());
    }

    interface FileSystemProviderLike {}

    static void exitInsideAHook() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            print("hook");
            Runtime.getRuntime().halt(1);
        }));
        start(() -> System.exit(0));
        sleep(1000);
        print("not reached");
    }

    static void endOfAllThreads() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> print("hook")));
        Thread last = new Thread(() -> {
            sleep(100);
            print("last thread");
            System.exit(0);
        });
        last.start();
        last.join();
    }
}
