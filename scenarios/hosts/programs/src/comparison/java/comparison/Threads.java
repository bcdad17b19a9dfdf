package comparison;

import static comparison.Steps.*;

import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;

/** Threads, and what ends or interrupts them. */
public final class Threads {
    private Threads() {}

    public static void main(String... names) {
        run(Threads.class, names);
    }

    static void ids() {
        Thread a = new Thread(() -> {}), b = new Thread(() -> {});
        print("positive before start " + (a.threadId() > 0));
        print("different " + (a.threadId() != b.threadId()));
        long i = a.threadId();
        a.start();
        print("same after start " + (i == a.threadId()));
    }

    static void negatives() {
        Thread x = start(() -> Thread.sleep(3000));
        attempt("join(-1)", () -> x.join(-1));
        attempt("sleep(-1)", () -> Thread.sleep(-1));
        attempt("sleep(1,-1)", () -> Thread.sleep(1, -1));
        attempt("sleep(0,1000000)", () -> Thread.sleep(0, 1_000_000));
        attempt("sleep(Duration -1)", () -> Thread.sleep(java.time.Duration.ofMillis(-1)));
        attempt("sleep(0)", () -> Thread.sleep(0));
        attempt("join(1,-1)", () -> x.join(1, -1));
        Object o = new Object();
        attempt("wait(-1)", () -> {
            synchronized (o) {
                o.wait(-1);
            }
        });
        attempt("wait(1,-1)", () -> {
            synchronized (o) {
                o.wait(1, -1);
            }
        });
    }

    static void joinDuration() throws Exception {
        Thread x = start(() -> Thread.sleep(500));
        result("join(Duration 100ms)", () -> x.join(java.time.Duration.ofMillis(100)));
        result("join(Duration 2s)", () -> x.join(java.time.Duration.ofSeconds(2)));
        Thread n = new Thread(() -> {});
        result("join(Duration) of new thread", () -> n.join(java.time.Duration.ofMillis(1)));
        attempt("join() of new thread", () -> n.join());
    }

    static void startTwice() throws Exception {
        Thread x = new Thread(() -> {});
        x.start();
        x.join();
        attempt("start again", x::start);
    }

    static void subclassRun() throws Exception {
        Thread x = new Thread() {
            public void run() {
                print("run of subclass");
            }
        };
        x.start();
        x.join();
        x.run();
    }

    static void defaultHandler() throws Exception {
        Thread.setDefaultUncaughtExceptionHandler(
                (t, e) -> print("default handler: " + t.getName() + " " + e.getMessage()));
        Thread x = new Thread(
                () -> {
                    throw new IllegalStateException("boom");
                },
                "x");
        x.start();
        x.join();
        print("state " + x.getState());
        Thread.setDefaultUncaughtExceptionHandler(null);
    }

    static void groupHandler() throws Exception {
        ThreadGroup g = new ThreadGroup("g") {
            public void uncaughtException(Thread t, Throwable e) {
                print("group handler " + e.getMessage());
            }
        };
        Thread x = new Thread(
                g,
                () -> {
                    throw new IllegalStateException("boom");
                },
                "x");
        x.start();
        x.join();
    }

    static void handlerThrows() throws Exception {
        Thread x = new Thread(
                () -> {
                    throw new IllegalStateException("boom");
                },
                "x");
        x.setUncaughtExceptionHandler((t, e) -> {
            throw new RuntimeException("in handler");
        });
        x.start();
        x.join();
        print("goes on, " + x.getState());
    }

    static void interruptBeforeStart() throws Exception {
        Thread x = new Thread(() -> {
            print("flag " + Thread.currentThread().isInterrupted());
            attempt("sleep", () -> Thread.sleep(10));
            print("flag " + Thread.currentThread().isInterrupted());
        });
        x.interrupt();
        print("before " + x.isInterrupted());
        x.start();
        x.join();
    }

    static void interruptAfterEnd() throws Exception {
        Thread x = new Thread(() -> {});
        x.start();
        x.join();
        x.interrupt();
        print("ended " + x.isInterrupted());
    }

    static void daemonRules() throws Exception {
        Thread x = start(() -> Thread.sleep(200));
        attempt("setDaemon while alive", () -> x.setDaemon(false));
        x.join();
        attempt("setDaemon after end", () -> x.setDaemon(false));
        attempt(
                "setDaemon(false) of virtual",
                () -> Thread.ofVirtual().unstarted(() -> {}).setDaemon(false));
    }

    static void virtualToString() throws Exception {
        Thread v = Thread.ofVirtual()
                .name("v")
                .start(() -> print(Thread.currentThread().toString().replaceAll("\\d+", "N")));
        v.join();
    }

    static void virtualExecutor() throws Exception {
        try (var e = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> f = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                int k = i;
                f.add(e.submit(() -> {
                    Thread.sleep(100);
                    return k;
                }));
            }
            int s = 0;
            for (var x : f) s += x.get();
            print(s);
        }
        print("closed");
    }

    static void threadLocals() throws Exception {
        ThreadLocal<Integer> l = ThreadLocal.withInitial(() -> 1);
        InheritableThreadLocal<String> i = new InheritableThreadLocal<>() {
            protected String childValue(String s) {
                return s + "'";
            }
        };
        l.set(5);
        i.set("x");
        Thread x = start(() -> {
            print(l.get() + " " + i.get());
            l.set(7);
            sleep(300);
            print(l.get());
        });
        sleep(100);
        print(l.get());
        x.join();
        Thread v = Thread.startVirtualThread(() -> print("virtual " + i.get()));
        v.join();
        Thread n = Thread.ofPlatform().inheritInheritableThreadLocals(false).start(() -> print("none " + i.get()));
        n.join();
        l.remove();
        print(l.get());
    }

    static void enumerateThreads() throws Exception {
        start("seen", () -> Thread.sleep(2000));
        sleep(10);
        Thread[] a = new Thread[100];
        int n = Thread.enumerate(a);
        print("enumerate has it "
                + Arrays.stream(a, 0, n).anyMatch(t -> t.getName().equals("seen")));
        print("enumerate has self " + Arrays.asList(a).contains(Thread.currentThread()));
        print("stack traces have it "
                + Thread.getAllStackTraces().keySet().stream()
                        .anyMatch(t -> t.getName().equals("seen")));
        print("activeCount>=2 " + (Thread.activeCount() >= 2));
    }

    static void park() throws Exception {
        LockSupport.unpark(Thread.currentThread());
        LockSupport.unpark(Thread.currentThread());
        print(duration(LockSupport::park));
        print(duration(() -> LockSupport.parkNanos(300_000_000)));
        print(duration(() -> LockSupport.parkNanos(0)));
        print(duration(() -> LockSupport.parkNanos(-5)));
        print(duration(() -> LockSupport.parkUntil(System.currentTimeMillis() + 400)));
        print(duration(() -> LockSupport.parkUntil(5)));
        Thread.currentThread().interrupt();
        print(duration(LockSupport::park));
        print("flag kept " + Thread.interrupted());
        Object b = new Object();
        Thread x = start(() -> LockSupport.park(b));
        sleep(20);
        print("blocker " + (LockSupport.getBlocker(x) == b));
        LockSupport.unpark(x);
        x.join();
        print("blocker after " + LockSupport.getBlocker(x));
        Thread n = new Thread(
                () -> print("new thread unparked before start: " + duration(() -> LockSupport.parkNanos(500_000_000))));
        LockSupport.unpark(n);
        n.start();
        n.join();
    }

    static void selfJoin() throws Exception {
        print(duration(() -> Thread.currentThread().join(200)));
    }

    static void thisEscape() throws Exception {
        Thread t = Thread.ofPlatform()
                .name("w-", 3)
                .daemon(true)
                .priority(7)
                .factory()
                .newThread(() -> {});
        print(t.getName() + t.isDaemon() + t.getPriority());
        print(new Thread().getName().replaceAll("\\d+", "N"));
        Thread u = new Thread(() -> {});
        u.setName("q");
        u.start();
        print(u.getName());
        attempt("null name", () -> u.setName(null));
        attempt("priority", () -> u.setPriority(11));
        attempt("stop", () -> u.stop());
    }

    static void classInit() throws Exception {
        Thread a = start(() -> print(Slow.X));
        print(Slow.X);
        a.join();
    }

    static class Slow {
        static final int X;

        static {
            int s = 0;
            for (int i = 0; i < 1000; i++) s += i;
            X = s;
        }
    }

    static void sharedIdentity() throws Exception {
        print("positive id inside " + (Thread.currentThread().threadId() > 0));
        Thread v = Thread.ofVirtual().unstarted(() -> {});
        print("virtual id before start " + (v.threadId() > 0));
        ConcurrentHashMap<Long, String> names = new ConcurrentHashMap<>();
        for (int i = 0; i < 3; i++) {
            Thread t = new Thread(() -> {});
            names.put(t.threadId(), "t" + i);
        }
        print("3 threads, " + names.size() + " ids");
    }

    static void waitForThreadEnd() throws Exception {
        Thread t = start(() -> sleep(100));
        print(duration(() -> {
            synchronized (t) {
                while (t.isAlive()) t.wait(3000);
            }
        }));
    }

    static void recursion() throws Exception {
        Thread t = start(() -> print(deep(3000)));
        t.join();
    }

    static int deep(int n) {
        if (n == 0) {
            sleep(1);
            return 0;
        }
        return 1 + deep(n - 1);
    }

    static void threadPoolNames() throws Exception {
        ExecutorService e = Executors.newCachedThreadPool();
        result("name", () -> e.submit(() -> Thread.currentThread().getName()).get());
        ExecutorService f = Executors.newFixedThreadPool(1);
        result("name", () -> f.submit(() -> Thread.currentThread().getName()).get());
        print(new Thread().getName());
        print(new Thread().getName());
    }

    static void hashSetOfThreads() throws Exception {
        Set<Thread> s = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < 5; i++) {
            Thread t = start(() -> {
                s.add(Thread.currentThread());
            });
            t.join();
        }
        print(s.size());
    }

    static void haltOnError() throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((t, e) -> {
            print("fatal, so the server stops");
            System.exit(1);
        });
        Thread w = new Thread(
                () -> {
                    sleep(1500);
                    throw new IllegalStateException("log is corrupt");
                },
                "writer");
        w.start();
        for (int i = 0; i < 4; i++) {
            sleep(1000);
            print("still answers clients");
        }
    }

    static void serviceInPool() throws Exception {
        result("virtual", () -> {
            var f = new CompletableFuture<Object>();
            Thread.startVirtualThread(
                    () -> f.complete(Thread.currentThread().getContextClassLoader() == Threads.class.getClassLoader()));
            return f.get();
        });
    }

    static void busyLoop() throws Exception {
        start(() -> {
            sleep(10);
            flag = true;
        });
        while (!flag) {}
        print("seen");
    }

    static volatile boolean flag;

    private static class SlowParent {
        static final String FIRST;

        static {
            try {
                Thread.sleep(1500);
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
            print("parent initialized");
            FIRST = "first";
        }

        static String first() {
            return FIRST;
        }
    }

    private static final class SlowChild extends SlowParent {
        static final String SECOND = CompletableFuture.supplyAsync(String::new).join() + FIRST + " second";

        SlowChild(boolean unused) {}
    }

    static void initializerMakesOthersWait() throws Exception {
        String[] seen = new String[4];
        Thread first = start(() -> seen[0] = new SlowChild(seen[0] == null ? true : seen.length > 9).toString());
        sleep(100);
        List<Thread> others = List.of(
                start(() -> seen[1] = SlowChild.SECOND),
                start(() -> seen[2] =
                        (String) SlowChild.class.getDeclaredField("SECOND").get(null)),
                start(() -> seen[3] = ((Callable<String>) SlowParent::first).call()));
        sleep(100);
        others.get(0).interrupt();
        print(first.getState() + " " + others.get(0).getState());
        for (Thread each : others) each.join();
        print(seen[1] + ", " + seen[2] + ", " + seen[3]);
    }

    /** Starts the server's thread. A lambda expression in the initializing class would deadlock. */
    private static void respond(java.net.ServerSocket server) {
        start(() -> {
            sleep(50);
            server.accept().getOutputStream().write(42);
        });
    }

    private enum Connected {
        INSTANCE;

        final int received;

        Connected() {
            try (var server = new java.net.ServerSocket(0);
                    var file = new java.io.FileOutputStream("initializer");
                    var socket = new java.net.Socket("localhost", server.getLocalPort())) {
                respond(server);
                received = socket.getInputStream().read();
                file.getFD().sync();
                new java.io.File("initializer").delete();
            } catch (java.io.IOException failed) {
                throw new java.io.UncheckedIOException(failed);
            }
        }
    }

    static void initializerUsesASocket() throws Exception {
        Class.forName(Connected.class.getName());
        print(Connected.valueOf("INSTANCE").received);
    }

    private static final class Shared {
        static final java.util.concurrent.locks.Lock LOCK = new java.util.concurrent.locks.ReentrantLock();
    }

    private static final class Failing {
        static final int VALUE;

        static {
            Shared.LOCK.lock();
            VALUE = Integer.parseInt("x");
        }

        static void use() {}
    }

    static void initializerFailsAfterALock() throws Exception {
        Shared.LOCK.lock();
        Thread first = start(() -> Failing.use());
        sleep(100);
        String[] seen = new String[1];
        Thread second = start(() -> {
            try {
                Failing.use();
            } catch (NoClassDefFoundError failed) {
                seen[0] = failed.getMessage();
            }
        });
        sleep(100);
        Shared.LOCK.unlock();
        first.join();
        second.join();
        print(seen[0]);
        result("later", () -> Failing.VALUE);
    }
}
