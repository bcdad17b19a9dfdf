package comparison;

import static comparison.Steps.*;

import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;

/** Pools, timers, locks and queues. */
public final class Pools {
    private Pools() {}

    public static void main(String... names) {
        run(Pools.class, names);
    }

    static void executorEnd() throws Exception {
        ExecutorService e = Executors.newSingleThreadExecutor();
        Future<?> f = e.submit(() -> {
            attempt("task", () -> Thread.sleep(5000));
            return 1;
        });
        Future<?> g = e.submit(() -> 2);
        sleep(20);
        print("queued " + e.shutdownNow().size());
        attempt("submit after", () -> e.submit(() -> 3));
        print(e.awaitTermination(1, TimeUnit.SECONDS) + " " + e.isTerminated());
        result("f", () -> f.get(1, TimeUnit.SECONDS));
        result("g", () -> g.get(100, TimeUnit.MILLISECONDS));
    }

    static void futures() throws Exception {
        ExecutorService e = Executors.newFixedThreadPool(2);
        CountDownLatch told = new CountDownLatch(1);
        Future<?> f = e.submit(() -> {
            attempt("task", () -> {
                try {
                    Thread.sleep(5000);
                } finally {
                    told.await();
                }
            });
            return 1;
        });
        sleep(20);
        result("get timeout", () -> f.get(10, TimeUnit.MILLISECONDS));
        print(f.cancel(true) + " " + f.isCancelled() + " " + f.isDone() + " " + f.state());
        told.countDown();
        sleep(100);
        result("get", f::get);
        Future<?> x = e.submit(() -> {
            throw new java.io.IOException("io");
        });
        result("get", x::get);
        print(x.state() + " " + x.exceptionNow());
        result(
                "invokeAny",
                () -> e.invokeAny(List.of(
                        () -> {
                            Thread.sleep(500);
                            return "slow";
                        },
                        () -> "fast")));
        e.close();
        print("closed");
    }

    static void commonPool() throws Exception {
        ForkJoinPool c = ForkJoinPool.commonPool();
        c.shutdown();
        c.shutdownNow();
        print("shutdown " + c.isShutdown());
        result("still works", () -> CompletableFuture.supplyAsync(() -> 5).get(2, TimeUnit.SECONDS));
        result(
                "parallel stream",
                () -> java.util.stream.IntStream.range(0, 1000)
                        .parallel()
                        .map(i -> {
                            sleep(0);
                            return i;
                        })
                        .sum());
        print("same as parallelism " + (ForkJoinPool.getCommonPoolParallelism() == c.getParallelism()));
        c.close();
        print("close " + c.isTerminated());
    }

    static void processors() {
        print("common parallelism = processors-1: "
                + (ForkJoinPool.getCommonPoolParallelism()
                        == Math.max(1, Runtime.getRuntime().availableProcessors() - 1)));
        print("commonPool()==commonPool() " + (ForkJoinPool.commonPool() == ForkJoinPool.commonPool()));
    }

    static void forkJoin() throws Exception {
        class F extends RecursiveTask<Integer> {
            int n;

            F(int n) {
                this.n = n;
            }

            protected Integer compute() {
                if (n < 2) return n;
                F a = new F(n - 1);
                a.fork();
                return new F(n - 2).compute() + a.join();
            }
        }
        print(new ForkJoinPool(3).invoke(new F(15)));
        print(ForkJoinPool.commonPool().invoke(new F(12)));
    }

    static void scheduled() throws Exception {
        ScheduledExecutorService s = Executors.newScheduledThreadPool(1);
        AtomicInteger n = new AtomicInteger();
        // Printed afterwards, since printing would delay the next run.
        List<Long> ends = new CopyOnWriteArrayList<>();
        long b = System.nanoTime();
        ScheduledFuture<?> f = s.scheduleAtFixedRate(
                () -> {
                    if (n.incrementAndGet() == 1) sleep(350);
                    ends.add(Math.round((System.nanoTime() - b) / 1e8));
                },
                100,
                100,
                TimeUnit.MILLISECONDS);
        sleep(730);
        f.cancel(false);
        for (int k = 0; k < ends.size(); k++) print(k + 1 + " at " + ends.get(k));
        AtomicInteger m = new AtomicInteger();
        ScheduledFuture<?> g = s.scheduleWithFixedDelay(
                () -> {
                    if (m.incrementAndGet() == 2) throw new IllegalStateException("x");
                },
                10,
                10,
                TimeUnit.MILLISECONDS);
        result("get", g::get);
        print(m.get());
        ScheduledFuture<?> h = s.schedule(() -> 1, 5, TimeUnit.SECONDS);
        print(h.getDelay(TimeUnit.SECONDS) >= 4);
        s.shutdown();
        print("delayed task keeps running after shutdown " + !s.awaitTermination(500, TimeUnit.MILLISECONDS));
    }

    static void timer() throws Exception {
        Timer t = new Timer("tm");
        t.schedule(
                new TimerTask() {
                    public void run() {
                        throw new IllegalStateException("x");
                    }
                },
                10);
        Thread.setDefaultUncaughtExceptionHandler((a, e) -> {});
        sleep(100);
        attempt(
                "schedule after exception",
                () -> t.schedule(
                        new TimerTask() {
                            public void run() {}
                        },
                        10));
        Timer u = new Timer(true);
        u.cancel();
        attempt(
                "schedule after cancel",
                () -> u.schedule(
                        new TimerTask() {
                            public void run() {}
                        },
                        10));
        Timer v = new Timer();
        TimerTask k = new TimerTask() {
            public void run() {
                print("tick " + (System.currentTimeMillis() >= scheduledExecutionTime()));
                cancel();
            }
        };
        v.scheduleAtFixedRate(k, 10, 10);
        sleep(100);
        attempt("same task", () -> v.schedule(k, 1));
        attempt(
                "negative",
                () -> v.schedule(
                        new TimerTask() {
                            public void run() {}
                        },
                        -1));
        Thread.setDefaultUncaughtExceptionHandler(null);
    }

    static void barriers() throws Exception {
        CyclicBarrier b = new CyclicBarrier(2);
        Thread x = start(() -> {
            attempt("await", () -> b.await(1, TimeUnit.SECONDS));
        });
        sleep(20);
        x.interrupt();
        x.join();
        print(b.isBroken());
        attempt("await broken", b::await);
        CyclicBarrier c = new CyclicBarrier(2);
        attempt("timeout", () -> c.await(10, TimeUnit.MILLISECONDS));
        Phaser ph = new Phaser(1);
        print(ph.arrive() + " " + ph.getPhase());
        Exchanger<String> e = new Exchanger<>();
        Thread y = start(() -> e.exchange("a"));
        print(e.exchange("b"));
        y.join();
        Semaphore s = new Semaphore(0);
        print(s.tryAcquire() + " " + s.tryAcquire(20, TimeUnit.MILLISECONDS));
        s.release();
        print(s.tryAcquire(0, TimeUnit.SECONDS));
    }

    static void queues() throws Exception {
        SynchronousQueue<Integer> q = new SynchronousQueue<>();
        print(q.offer(1) + " " + q.poll());
        Thread x = start(() -> q.put(5));
        sleep(10);
        print(q.poll());
        LinkedTransferQueue<Integer> l = new LinkedTransferQueue<>();
        print(l.tryTransfer(1));
        print(l.tryTransfer(1, 20, TimeUnit.MILLISECONDS) + " " + l.size());
        DelayQueue<Delayed> dq = new DelayQueue<>();
        print(dq.poll());
        ArrayBlockingQueue<Integer> a = new ArrayBlockingQueue<>(1);
        print(a.offer(1) + " " + a.offer(2) + " " + a.offer(2, 10, TimeUnit.MILLISECONDS));
        attempt("add full", () -> a.add(3));
        PriorityBlockingQueue<Integer> pq = new PriorityBlockingQueue<>();
        start(() -> {
            sleep(20);
            pq.add(9);
        });
        print(pq.take());
    }

    static void locks() throws Exception {
        ReentrantLock r = new ReentrantLock(true);
        attempt("unlock", r::unlock);
        Condition c = r.newCondition();
        attempt("await without lock", c::await);
        attempt("signal without lock", c::signal);
        r.lock();
        print("awaitNanos<=0 " + (c.awaitNanos(10_000_000) <= 0));
        print(c.await(10, TimeUnit.MILLISECONDS));
        print(c.awaitUntil(new Date(System.currentTimeMillis() + 20)));
        Thread x = start(() -> {
            print("tryLock " + r.tryLock() + " " + r.tryLock(10, TimeUnit.MILLISECONDS));
        });
        x.join();
        Thread y = start(() -> {
            r.lock();
            print("locked");
            r.unlock();
        });
        sleep(20);
        print(r.hasQueuedThreads() + " " + r.getQueueLength() + " " + r.hasQueuedThread(y) + " " + r.isFair());
        r.unlock();
        y.join();
        StampedLock s = new StampedLock();
        long o = s.tryOptimisticRead();
        print(s.validate(o));
        long w = s.writeLock();
        print(s.validate(o) + " " + s.tryReadLock(10, TimeUnit.MILLISECONDS));
        s.unlockWrite(w);
        ReentrantReadWriteLock rw = new ReentrantReadWriteLock();
        rw.readLock().lock();
        print(rw.writeLock().tryLock());
    }

    static void lockToString() throws Exception {
        ReentrantLock r = new ReentrantLock();
        r.lock();
        print(r.toString().replaceAll("@[0-9a-f]+", "@"));
    }

    static void observers() throws Exception {
        var q = new SubmissionPublisher<Integer>();
        CountDownLatch l = new CountDownLatch(3);
        q.consume(x -> l.countDown());
        for (int i = 0; i < 3; i++) q.submit(i);
        print(l.await(1, TimeUnit.SECONDS));
        q.close();
    }

    static void callerRuns() throws Exception {
        ThreadPoolExecutor e = new ThreadPoolExecutor(
                1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1), new ThreadPoolExecutor.CallerRunsPolicy());
        List<String> l = Collections.synchronizedList(new ArrayList<>());
        for (int i = 0; i < 4; i++)
            e.execute(() -> {
                sleep(20);
                l.add(Thread.currentThread().getName().startsWith("pool") ? "pool" : "caller");
            });
        e.shutdown();
        e.awaitTermination(1, TimeUnit.SECONDS);
        print(new TreeSet<>(l));
    }

    static void ctxLoader() throws Exception {
        Thread t = start(() -> print(Thread.currentThread().getContextClassLoader() == Pools.class.getClassLoader()));
        t.join();
        result(
                "common pool",
                () -> CompletableFuture.supplyAsync(() -> {
                            try {
                                return Class.forName(
                                                "comparison.Steps",
                                                true,
                                                Thread.currentThread().getContextClassLoader())
                                        == Steps.class;
                            } catch (Throwable e) {
                                return e;
                            }
                        })
                        .get());
    }
}
