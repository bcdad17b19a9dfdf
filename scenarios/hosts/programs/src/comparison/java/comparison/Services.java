package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** The small machines inside of servers: retries, limits, pools, caches and leases. */
public final class Services {
    private Services() {}

    public static void main(String... names) {
        run(Services.class, names);
    }

    static void retryWithBackoff() {
        AtomicInteger calls = new AtomicInteger();
        List<Long> pauses = new ArrayList<>();
        long pause = 100;
        for (long last = System.nanoTime(); calls.incrementAndGet() < 4; pause *= 2) {
            sleep(pause);
            pauses.add(Math.round((System.nanoTime() - last) / 1e8) * 100);
            last = System.nanoTime();
        }
        print(calls + " calls, pauses " + pauses);
    }

    static void rateLimiter() {
        long begin = System.nanoTime();
        double tokens = 2;
        long last = begin;
        int passed = 0;
        while (passed < 8) {
            long now = System.nanoTime();
            tokens = Math.min(2, tokens + (now - last) / 1e8);
            last = now;
            if (tokens >= 1) {
                tokens--;
                passed++;
            } else {
                sleep(10);
            }
        }
        print("8 passed, long enough " + (System.nanoTime() - begin > 550_000_000));
    }

    static void connectionPool() throws Exception {
        BlockingQueue<String> free = new ArrayBlockingQueue<>(2, true, List.of("a", "b"));
        AtomicInteger most = new AtomicInteger();
        AtomicInteger used = new AtomicInteger();
        ExecutorService users = Executors.newFixedThreadPool(6);
        for (int i = 0; i < 12; i++) {
            users.submit(() -> {
                String c = free.take();
                most.accumulateAndGet(used.incrementAndGet(), Math::max);
                sleep(20);
                used.decrementAndGet();
                return free.add(c);
            });
        }
        sleep(5);
        result("too late", () -> free.poll(5, TimeUnit.MILLISECONDS));
        users.shutdown();
        print(users.awaitTermination(2, TimeUnit.SECONDS) + " " + most + " " + new TreeSet<>(free));
    }

    static void circuitBreaker() {
        int failures = 0;
        long openUntil = 0;
        StringBuilder log = new StringBuilder();
        for (int i = 0; i < 10; i++) {
            if (System.nanoTime() < openUntil) {
                log.append('-');
            } else if (i < 7) {
                log.append('x');
                if (++failures >= 3) {
                    openUntil = System.nanoTime() + 140_000_000;
                }
            } else {
                log.append('o');
                failures = 0;
            }
            sleep(50);
        }
        print(log);
    }

    static void expiringCache() {
        record Entry(String value, long until) {}
        Map<String, Entry> cache = new ConcurrentHashMap<>();
        AtomicInteger loads = new AtomicInteger();
        for (int i = 0; i < 6; i++) {
            cache.compute(
                    "k",
                    (k, old) -> old != null && old.until - System.nanoTime() > 0
                            ? old
                            : new Entry("v" + loads.incrementAndGet(), System.nanoTime() + 130_000_000));
            sleep(50);
        }
        print(loads + " loads, " + cache.get("k").value);
    }

    static void lruCache() {
        var lru = new LinkedHashMap<Integer, Integer>(16, .75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
                return size() > 3;
            }
        };
        for (int k : new int[] {1, 2, 3, 1, 4, 5, 1, 6}) {
            lru.merge(k, 1, Integer::sum);
        }
        print(lru);
    }

    static void batches() throws Exception {
        BlockingQueue<Integer> queue = new LinkedBlockingQueue<>();
        List<Integer> sizes = Collections.synchronizedList(new ArrayList<>());
        Thread writer = start(() -> {
            List<Integer> batch = new ArrayList<>();
            while (sizes.stream().mapToInt(i -> i).sum() < 20) {
                batch.add(queue.take());
                queue.drainTo(batch, 9);
                sizes.add(batch.size());
                batch.clear();
                sleep(100);
            }
        });
        sleep(50);
        for (int i = 0; i < 20; i++) {
            queue.add(i);
            sleep(i == 0 ? 50 : 0);
        }
        writer.join(2000);
        print(sizes);
    }

    static void failureDetector() throws Exception {
        AtomicLong lastBeat = new AtomicLong(System.nanoTime());
        Thread beating = start(() -> {
            for (int i = 0; i < 5; i++) {
                lastBeat.set(System.nanoTime());
                sleep(50);
            }
        });
        List<String> seen = new ArrayList<>();
        ScheduledExecutorService s = Executors.newScheduledThreadPool(1);
        CountDownLatch dead = new CountDownLatch(1);
        s.scheduleAtFixedRate(
                () -> {
                    if (System.nanoTime() - lastBeat.get() > 200_000_000) {
                        seen.add("dead");
                        dead.countDown();
                        throw new IllegalStateException("ends the schedule");
                    }
                },
                20,
                20,
                TimeUnit.MILLISECONDS);
        print(dead.await(3, TimeUnit.SECONDS) + " " + beating.isAlive());
        sleep(100);
        print(seen);
        s.shutdownNow();
    }

    static void hedgedRequest() throws Exception {
        ExecutorService e = Executors.newCachedThreadPool();
        CompletionService<String> c = new ExecutorCompletionService<>(e);
        Future<String> slow = c.submit(() -> {
            Thread.sleep(5000);
            return "slow";
        });
        Future<String> first = c.poll(100, TimeUnit.MILLISECONDS);
        c.submit(() -> "hedge");
        print(first + " " + c.take().get() + " " + slow.cancel(true) + " " + slow.isCancelled());
        e.shutdown();
        print(e.awaitTermination(1, TimeUnit.SECONDS));
    }

    static void gracefulShutdown() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ExecutorService workers = Executors.newFixedThreadPool(2);
        AtomicInteger served = new AtomicInteger();
        start("acceptor", () -> {
            while (true) {
                Socket s = l.accept();
                workers.submit(() -> {
                    s.getInputStream().read();
                    sleep(200);
                    s.getOutputStream().write(1);
                    served.incrementAndGet();
                    s.close();
                    return null;
                });
            }
        });
        Socket c = new Socket(l.getInetAddress(), l.getLocalPort());
        c.getOutputStream().write(1);
        sleep(50);
        l.close();
        sleep(50);
        workers.shutdown();
        attempt("late task", () -> workers.submit(() -> {}));
        print(workers.awaitTermination(2, TimeUnit.SECONDS) + " " + served + " "
                + c.getInputStream().read() + " " + c.getInputStream().read());
        attempt("late client", () -> new Socket(l.getInetAddress(), l.getLocalPort()));
    }

    static void bulkhead() throws Exception {
        ThreadPoolExecutor p = new ThreadPoolExecutor(1, 2, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1));
        AtomicInteger refused = new AtomicInteger();
        p.setRejectedExecutionHandler((task, pool) -> refused.incrementAndGet());
        for (int i = 0; i < 5; i++) {
            p.execute(() -> sleep(50));
        }
        print(refused + " refused, " + p.getPoolSize() + " threads, "
                + p.getQueue().size() + " waits");
        p.shutdown();
        print(p.awaitTermination(1, TimeUnit.SECONDS) + " " + p.getCompletedTaskCount());
    }

    static void callerRuns() throws Exception {
        ThreadPoolExecutor p = new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>(), new ThreadPoolExecutor.CallerRunsPolicy());
        List<String> by = Collections.synchronizedList(new ArrayList<>());
        for (int i = 0; i < 2; i++) {
            p.execute(() -> {
                sleep(30);
                by.add(Thread.currentThread().getName());
            });
        }
        p.shutdown();
        p.awaitTermination(1, TimeUnit.SECONDS);
        print(new TreeSet<>(by));
    }

    static void singleFlight() throws Exception {
        ConcurrentHashMap<String, CompletableFuture<Integer>> flights = new ConcurrentHashMap<>();
        AtomicInteger loads = new AtomicInteger();
        ExecutorService e = Executors.newFixedThreadPool(5);
        List<Future<Integer>> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            all.add(e.submit(() -> flights.computeIfAbsent(
                            "k",
                            k -> CompletableFuture.supplyAsync(() -> {
                                sleep(50);
                                return loads.incrementAndGet();
                            }))
                    .get()));
        }
        for (Future<Integer> f : all) {
            print(f.get());
        }
        e.shutdown();
    }

    static void leaderLease() throws Exception {
        File file = new File("lease");
        Callable<String> campaign = () -> {
            var c = new RandomAccessFile(file, "rw").getChannel();
            try (var lock = c.tryLock()) {
                return lock == null ? "follower" : "leader " + lock.isValid() + lock.isShared();
            } catch (java.nio.channels.OverlappingFileLockException held) {
                return "follower";
            } finally {
                c.close();
            }
        };
        print(campaign.call());
        try (var c = new RandomAccessFile(file, "rw").getChannel();
                var lock = c.lock()) {
            print(campaign.call());
            lock.release();
            print(campaign.call());
        }
    }

    static void fencingToken() throws Exception {
        AtomicLong highest = new AtomicLong();
        LongPredicate accepts = token -> highest.accumulateAndGet(token, Math::max) == token;
        print(accepts.test(33) + " " + accepts.test(34) + " " + accepts.test(33));
    }

    interface LongPredicate {
        boolean test(long value);
    }

    static void watermark() throws Exception {
        Semaphore credits = new Semaphore(3);
        AtomicInteger sent = new AtomicInteger();
        Thread t = start(() -> {
            while (true) {
                credits.acquire();
                sent.incrementAndGet();
            }
        });
        sleep(30);
        print(sent + " " + t.getState());
        credits.release(2);
        sleep(30);
        print(sent + " " + credits.availablePermits() + " " + credits.hasQueuedThreads());
        t.interrupt();
        t.join();
    }

    static void deadlineBudget() throws Exception {
        ExecutorService e = Executors.newSingleThreadExecutor();
        e.submit(() -> {}).get();
        long deadline = System.nanoTime() + 150_000_000;
        int done = 0;
        for (int i = 0; i < 9; i++) {
            Future<?> f = e.submit(() -> sleep(60));
            try {
                f.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                done++;
            } catch (TimeoutException late) {
                print("after " + done + " " + f.cancel(true) + " " + late.getMessage());
                break;
            }
        }
        e.shutdownNow();
        print(e.isShutdown());
    }

    static void eventLoop() throws Exception {
        PriorityQueue<long[]> timers = new PriorityQueue<>(Comparator.comparingLong(t -> t[0]));
        long begin = System.nanoTime();
        for (long ms : new long[] {90, 30, 60}) {
            timers.add(new long[] {begin + ms * 1_000_000, ms});
        }
        StringBuilder order = new StringBuilder();
        while (!timers.isEmpty()) {
            long wait = timers.peek()[0] - System.nanoTime();
            if (wait > 0) {
                TimeUnit.NANOSECONDS.sleep(wait);
            } else {
                order.append(timers.poll()[1]).append(' ');
            }
        }
        print(order);
    }

    static void idempotentRequests() throws Exception {
        ConcurrentHashMap<String, Integer> answers = new ConcurrentHashMap<>();
        AtomicInteger balance = new AtomicInteger(100);
        ExecutorService e = Executors.newFixedThreadPool(4);
        for (int i = 0; i < 8; i++) {
            String id = "r" + i % 2;
            e.submit(() -> answers.computeIfAbsent(id, r -> {
                sleep(5);
                return balance.addAndGet(-10);
            }));
        }
        e.shutdown();
        e.awaitTermination(1, TimeUnit.SECONDS);
        print(balance + " " + answers.size());
    }

    static void pubSub() throws Exception {
        List<String> got = Collections.synchronizedList(new ArrayList<>());
        try (SubmissionPublisher<Integer> p = new SubmissionPublisher<>(Runnable::run, 4)) {
            CompletableFuture<Void> done = p.consume(i -> got.add("a" + i));
            for (int i = 0; i < 3; i++) {
                p.submit(i);
            }
            p.close();
            done.get(1, TimeUnit.SECONDS);
        }
        print(got);
    }

    static void countersUnderLoad() throws Exception {
        LongAdder adder = new LongAdder();
        LongAccumulator max = new LongAccumulator(Long::max, 0);
        ExecutorService e = Executors.newFixedThreadPool(4);
        for (int i = 1; i <= 100; i++) {
            int n = i;
            e.execute(() -> {
                adder.add(n);
                max.accumulate(n);
            });
        }
        e.shutdown();
        e.awaitTermination(1, TimeUnit.SECONDS);
        print(adder.sumThenReset() + " " + adder + " " + max);
    }
}
