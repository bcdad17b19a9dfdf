package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.util.*;
import java.util.concurrent.atomic.*;

/** Monitors of programs, and those of the JDK's own classes. */
public final class Monitors {
    private Monitors() {}

    public static void main(String... names) {
        run(Monitors.class, names);
    }

    static void monitorOwner() {
        Object o = new Object();
        attempt("wait", () -> o.wait(1));
        attempt("notify", o::notify);
        attempt("notifyAll", o::notifyAll);
        print("holds " + Thread.holdsLock(o));
        synchronized (o) {
            print("holds " + Thread.holdsLock(o));
        }
    }

    static synchronized void holdsClass() {
        print("holds class " + Thread.holdsLock(Monitors.class));
    }

    static void waitTimeout() throws Exception {
        Object o = new Object();
        print(duration(() -> {
            synchronized (o) {
                o.wait(300);
            }
        }));
        print(duration(() -> {
            synchronized (o) {
                o.wait(300, 500_000);
            }
        }));
    }

    static void virtualSynchronized() throws Exception {
        Object o = new Object();
        int[] n = {0};
        List<Thread> l = new ArrayList<>();
        for (int i = 0; i < 50; i++)
            l.add(Thread.startVirtualThread(() -> {
                synchronized (o) {
                    int k = n[0];
                    sleep(1);
                    n[0] = k + 1;
                }
            }));
        for (Thread t : l) t.join();
        print(n[0]);
    }

    static void synchronizedMapMutex() throws Exception {
        List<Integer> l = Collections.synchronizedList(new ArrayList<>());
        AtomicBoolean in = new AtomicBoolean();
        Thread a = start(() -> {
            synchronized (l) {
                in.set(true);
                Thread.sleep(100);
                l.add(1);
                in.set(false);
            }
        });
        sleep(20);
        l.add(2);
        print("add waited for the client-side lock: " + !in.get() + " " + l);
        a.join();
    }

    static void outMutex() throws Exception {
        StringBuffer b = new StringBuffer();
        Thread a = start(() -> {
            synchronized (b) {
                b.append("a");
                Thread.sleep(50);
                b.append("a");
            }
        });
        sleep(20);
        b.append("x");
        a.join();
        print(b);
    }

    static void iterateSynchronizedList() throws Exception {
        List<Integer> l = Collections.synchronizedList(new ArrayList<>(List.of(1, 2, 3)));
        Thread w = start(() -> {
            for (int i = 0; i < 5; i++) {
                sleep(2);
                l.add(i);
            }
        });
        attempt("iterate inside synchronized (list)", () -> {
            for (int r = 0; r < 5; r++)
                synchronized (l) {
                    for (int x : l) sleep(1);
                }
        });
        w.join();
    }

    static void checkThenAct() throws Exception {
        Map<String, Integer> m = Collections.synchronizedMap(new HashMap<>());
        m.put("n", 0);
        Thread a = start(() -> {
            synchronized (m) {
                int n = m.get("n");
                sleep(20);
                m.put("n", n + 1);
            }
        });
        sleep(5);
        m.merge("n", 10, Integer::sum);
        a.join();
        print(m);
        Hashtable<String, Integer> h = new Hashtable<>(Map.of("n", 0));
        Thread b = start(() -> {
            synchronized (h) {
                int n = h.get("n");
                sleep(20);
                h.put("n", n + 1);
            }
        });
        sleep(5);
        h.put("n", h.get("n") + 10);
        b.join();
        print(h);
    }

    static void printStreamLock() throws Exception {
        ByteArrayOutputStream o = new ByteArrayOutputStream();
        Thread a = start(() -> {
            synchronized (o) {
                o.write(1);
                sleep(200);
                o.write(1);
            }
        });
        sleep(50);
        o.write(2);
        a.join();
        print(Arrays.toString(o.toByteArray()));
    }

    static void assertHolds() throws Exception {
        Object o = new Object();
        synchronized (o) {
            if (!Thread.holdsLock(o)) throw new AssertionError("assert Thread.holdsLock(o) fails");
        }
        print("fine");
    }

    static void exceptionInSync() throws Exception {
        Object o = new Object();
        try {
            synchronized (o) {
                throw new IOException("x");
            }
        } catch (IOException e) {
        }
        Thread t = start(() -> {
            synchronized (o) {
                print("free again");
            }
        });
        t.join(500);
        Counter c = new Counter() {
            @Override
            synchronized int next() {
                throw new IllegalStateException();
            }
        };
        try {
            c.next();
        } catch (IllegalStateException e) {
        }
        Thread u = start(() -> {
            c.slow();
            print("method free again");
        });
        u.join(500);
    }

    static class Counter {
        private int n;

        synchronized int next() {
            return ++n;
        }

        synchronized void slow() throws Exception {
            wait(10);
            n += 10;
        }
    }

    static void syncOnClass() throws Exception {
        Thread a = start(() -> {
            synchronized (Monitors.class) {
                sleep(30);
                print("a leaves");
            }
        });
        sleep(5);
        st();
        a.join();
    }

    static synchronized void st() {
        print("static synchronized");
    }

    static void annotations() throws Exception {
        print(Monitors.class.getDeclaredMethod("caller").toString());
        print(Arrays.stream(Counter.class.getDeclaredMethods())
                .map(m -> m.getName())
                .sorted()
                .toList());
    }

    static synchronized String caller() {
        return StackWalker.getInstance().walk(x -> x.skip(1).findFirst().get().getMethodName());
    }

    static void serialVersion() throws Exception {
        print(ObjectStreamClass.lookup(S.class).getSerialVersionUID());
        print("synchronized "
                + java.lang.reflect.Modifier.isSynchronized(
                        S.class.getDeclaredMethod("g").getModifiers()) + " methods "
                + S.class.getDeclaredMethods().length);
    }

    static class S implements Serializable {
        int x = 5;

        synchronized void m() {}

        public synchronized int g() {
            return x;
        }
    }

    static void piped() throws Exception {
        var in = new java.io.PipedInputStream();
        var out = new java.io.PipedOutputStream(in);
        start(() -> {
            Thread.sleep(50);
            out.write("hello".getBytes());
            out.close();
        });
        print(new String(in.readAllBytes()));
    }

    static void pipedFull() throws Exception {
        var in = new java.io.PipedReader(10);
        var out = new java.io.PipedWriter(in);
        start(() -> {
            out.write("hello, this is more than ten characters");
            out.close();
        });
        StringBuilder b = new StringBuilder();
        for (int c; (c = in.read()) >= 0; ) b.append((char) c);
        print(b);
    }

    private static void describe(String label, Thread thread, Object lock) {
        var info = java.lang.management.ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        String name = lock.getClass().getName() + "@" + Integer.toHexString(System.identityHashCode(lock));
        print(label + ": " + thread.getState() + " " + info.getThreadState() + ", lock "
                + (name.equals(info.getLockName()) ? "as expected" : info.getLockName()) + ", owner "
                + info.getLockOwnerName());
    }

    static void blockedOnEntry() throws Exception {
        Object lock = new Object();
        Thread.currentThread().setName("holder");
        Thread other;
        synchronized (lock) {
            other = start(() -> {
                synchronized (lock) {
                    sleep(300);
                }
            });
            sleep(100);
            describe("entering", other, lock);
            other.interrupt();
            sleep(50);
            describe("interrupted", other, lock);
        }
        other.join();
    }

    static void blockedAfterWait() throws Exception {
        Thread.currentThread().setName("holder");
        for (String end : List.of("notify", "timeout", "interrupt")) {
            Object lock = new Object();
            Thread other = start(() -> {
                synchronized (lock) {
                    lock.wait(end.equals("timeout") ? 400 : 0);
                }
            });
            sleep(100);
            describe("waiting", other, lock);
            synchronized (lock) {
                describe("waiting while held", other, lock);
                switch (end) {
                    case "notify" -> lock.notify();
                    case "timeout" -> sleep(500);
                    default -> {
                        other.interrupt();
                        sleep(100);
                    }
                }
                describe(end, other, lock);
            }
            other.join();
        }
    }

    static void parkedAndJoining() throws Exception {
        Thread.currentThread().setName("holder");
        var lock = new java.util.concurrent.locks.ReentrantLock();
        lock.lock();
        Thread parked = start(lock::lock);
        Thread joining = start(parked::join);
        sleep(100);
        describe("parked", parked, java.util.concurrent.locks.LockSupport.getBlocker(parked));
        describe("joining", joining, parked);
    }

    static void joinReleasesTheMonitor() throws Exception {
        Thread other = start(() -> sleep(100));
        synchronized (other) {
            other.join();
        }
        print(other.getState());
    }
}
