package comparison;

import static comparison.Steps.*;

import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;
import java.util.function.*;
import java.util.stream.*;

/** Tasks that wait for each other. */
public final class Pipelines {
    private Pipelines() {}

    public static void main(String... names) {
        run(Pipelines.class, names);
    }

    static void stages() throws Exception {
        BlockingQueue<Integer> a = new ArrayBlockingQueue<>(2);
        BlockingQueue<Integer> b = new ArrayBlockingQueue<>(2);
        start(() -> {
            for (int i = 1; i <= 20; i++) {
                a.put(i);
            }
            a.put(0);
        });
        start(() -> {
            for (int i = a.take(); i > 0; i = a.take()) {
                b.put(i * i);
            }
            b.put(0);
        });
        int sum = 0;
        for (int i = b.take(); i > 0; i = b.take()) {
            sum += i;
        }
        print(sum);
    }

    static void boundedBuffer() throws Exception {
        class Buffer {
            final Deque<Integer> items = new ArrayDeque<>();

            synchronized void put(int i) throws InterruptedException {
                while (items.size() == 3) {
                    wait();
                }
                items.add(i);
                notifyAll();
            }

            synchronized int take() throws InterruptedException {
                while (items.isEmpty()) {
                    wait();
                }
                notifyAll();
                return items.remove();
            }
        }
        Buffer b = new Buffer();
        LongAdder sum = new LongAdder();
        List<Thread> all = new ArrayList<>();
        for (int t = 0; t < 3; t++) {
            all.add(start(() -> {
                for (int i = 0; i < 50; i++) {
                    b.put(i);
                }
            }));
            all.add(start(() -> {
                for (int i = 0; i < 50; i++) {
                    sum.add(b.take());
                }
            }));
        }
        for (Thread t : all) {
            t.join();
        }
        print(sum + " " + b.items);
    }

    static void readersAndWriter() throws Exception {
        ReentrantReadWriteLock l = new ReentrantReadWriteLock(true);
        AtomicInteger readers = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        AtomicBoolean overlap = new AtomicBoolean();
        ExecutorService e = Executors.newCachedThreadPool();
        for (int i = 0; i < 12; i++) {
            boolean writes = i % 6 == 5;
            e.execute(() -> {
                Lock each = writes ? l.writeLock() : l.readLock();
                each.lock();
                if (writes) {
                    overlap.compareAndSet(false, readers.get() > 0);
                    sleep(10);
                } else {
                    most.accumulateAndGet(readers.incrementAndGet(), Math::max);
                    sleep(50);
                    readers.decrementAndGet();
                }
                each.unlock();
            });
        }
        e.shutdown();
        e.awaitTermination(3, TimeUnit.SECONDS);
        print(overlap + " " + (most.get() > 1) + " " + l.isWriteLocked());
    }

    static void stampedLock() throws Exception {
        StampedLock l = new StampedLock();
        long s = l.tryOptimisticRead();
        print(l.validate(s));
        long w = l.writeLock();
        print(l.validate(s) + " " + l.tryOptimisticRead() + " " + l.tryReadLock(20, TimeUnit.MILLISECONDS));
        Thread t = start(() -> {
            long r = l.readLock();
            print("read " + l.getReadLockCount());
            l.unlockRead(r);
        });
        sleep(20);
        l.unlockWrite(w);
        t.join();
        long r = l.readLock();
        long up = l.tryConvertToWriteLock(r);
        print(up != 0 && l.isWriteLocked());
        l.unlock(up);
    }

    static void forkJoin() {
        class Sum extends RecursiveTask<Long> {
            final int from;
            final int to;

            Sum(int from, int to) {
                this.from = from;
                this.to = to;
            }

            @Override
            protected Long compute() {
                if (to - from < 1000) {
                    return IntStream.range(from, to).asLongStream().sum();
                }
                Sum left = new Sum(from, (from + to) / 2);
                left.fork();
                return new Sum((from + to) / 2, to).compute() + left.join();
            }
        }
        print(ForkJoinPool.commonPool().invoke(new Sum(0, 100_000)));
        try (ForkJoinPool p = new ForkJoinPool(2)) {
            print(p.invoke(new Sum(0, 10_000)) + " " + p.getParallelism());
        }
    }

    static void parallelStreams() {
        print(IntStream.range(0, 10_000).parallel().filter(i -> i % 7 == 0).count());
        print(Stream.of("b", "a", "c").parallel().sorted().toList());
        print(IntStream.rangeClosed(1, 100)
                .parallel()
                .boxed()
                .collect(Collectors.groupingByConcurrent(i -> i % 3, Collectors.counting())));
        attempt(
                "fail",
                () -> IntStream.range(0, 100).parallel().forEach(i -> {
                    if (i == 50) {
                        throw new IllegalStateException("at 50");
                    }
                }));
    }

    static void futureChains() throws Exception {
        var a = CompletableFuture.supplyAsync(() -> 2);
        var b = CompletableFuture.supplyAsync(() -> {
            sleep(30);
            return 3;
        });
        print(a.thenCombine(b, (x, y) -> x * y).get());
        print(a.applyToEither(new CompletableFuture<>(), x -> x + 1).get());
        var failed = a.thenApply(x -> {
            if (x == 2) {
                throw new IllegalStateException("two");
            }
            return x;
        });
        print(failed.handle((v, e) -> e.getCause().getMessage()).get());
    }

    static void allAndAny() throws Exception {
        List<CompletableFuture<Integer>> all = IntStream.range(0, 5)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> {
                    sleep(20 * (5 - i));
                    return i;
                }))
                .toList();
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get(5, TimeUnit.SECONDS);
        print(all.stream().map(CompletableFuture::join).toList());
        print(CompletableFuture.anyOf(new CompletableFuture<>(), CompletableFuture.completedFuture("x"))
                .get());
    }

    static void barrierRounds() throws Exception {
        List<String> rounds = Collections.synchronizedList(new ArrayList<>());
        CyclicBarrier b = new CyclicBarrier(3, () -> rounds.add("|"));
        List<Thread> all = new ArrayList<>();
        for (int t = 0; t < 3; t++) {
            all.add(start(() -> {
                for (int i = 0; i < 3; i++) {
                    rounds.add("" + i);
                    b.await();
                }
            }));
        }
        for (Thread t : all) {
            t.join();
        }
        print(String.join("", rounds));
    }

    static void brokenBarrier() throws Exception {
        CyclicBarrier b = new CyclicBarrier(2);
        Thread t = start("waiter", b::await);
        sleep(30);
        t.interrupt();
        t.join();
        attempt("await", b::await);
        b.reset();
        print(b.isBroken());
    }

    static void phases() throws Exception {
        Phaser p = new Phaser(1) {
            @Override
            protected boolean onAdvance(int phase, int parties) {
                print("phase " + phase + " of " + parties);
                return phase == 2;
            }
        };
        for (int i = 0; i < 2; i++) {
            p.register();
            start(() -> {
                while (!p.isTerminated()) {
                    p.arriveAndAwaitAdvance();
                }
            });
        }
        while (!p.isTerminated()) {
            p.arriveAndAwaitAdvance();
        }
        print(p.getPhase() < 0);
    }

    static void priorities() throws Exception {
        PriorityBlockingQueue<Runnable> q = new PriorityBlockingQueue<>(9, Comparator.comparing(Object::toString));
        record Job(String name, List<String> done) implements Runnable {
            public void run() {
                done.add(name);
                sleep(5);
            }

            public String toString() {
                return name;
            }
        }
        ThreadPoolExecutor e = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, q);
        List<String> done = Collections.synchronizedList(new ArrayList<>());
        e.execute(() -> sleep(50));
        for (String n : "d b a c".split(" ")) {
            e.execute(new Job(n, done));
        }
        e.shutdown();
        e.awaitTermination(1, TimeUnit.SECONDS);
        print(done);
    }

    static void threadLocalsInPools() throws Exception {
        ThreadLocal<Integer> t = ThreadLocal.withInitial(() -> 0);
        ExecutorService e = Executors.newFixedThreadPool(1);
        for (int i = 0; i < 3; i++) {
            e.submit(() -> t.set(t.get() + 1));
        }
        print(e.submit(t::get).get() + " " + t.get());
        e.shutdown();
        InheritableThreadLocal<String> h = new InheritableThreadLocal<>();
        h.set("parent");
        start(() -> print(h.get())).join();
    }

    static void exchanger() throws Exception {
        Exchanger<List<Integer>> x = new Exchanger<>();
        Thread t = start(() -> {
            List<Integer> got = x.exchange(List.of(1, 2, 3));
            sleep(50);
            print("filled " + got);
        });
        print("empty " + x.exchange(List.of()).size());
        t.join();
    }

    static void lockFairness() throws Exception {
        ReentrantLock l = new ReentrantLock(true);
        List<Integer> order = Collections.synchronizedList(new ArrayList<>());
        l.lock();
        List<Thread> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            int n = i;
            all.add(start(() -> {
                l.lock();
                order.add(n);
                l.unlock();
            }));
            sleep(20);
        }
        print(l.getQueueLength() + " " + l.hasQueuedThread(all.get(2)));
        l.unlock();
        for (Thread t : all) {
            t.join();
        }
        print(order);
    }

    static void conditionQueues() throws Exception {
        ReentrantLock l = new ReentrantLock();
        Condition c = l.newCondition();
        AtomicInteger woken = new AtomicInteger();
        for (int i = 0; i < 3; i++) {
            start(() -> {
                l.lock();
                try {
                    c.await();
                    woken.incrementAndGet();
                } finally {
                    l.unlock();
                }
            });
        }
        sleep(50);
        l.lock();
        print(l.getWaitQueueLength(c));
        c.signal();
        l.unlock();
        sleep(50);
        print(woken);
        l.lock();
        c.signalAll();
        l.unlock();
        sleep(50);
        print(woken);
        attempt("without the lock", c::signal);
    }

    static void copyOnWrite() throws Exception {
        CopyOnWriteArrayList<Integer> l = new CopyOnWriteArrayList<>(List.of(1, 2, 3));
        for (int i : l) {
            l.add(i * 10);
        }
        print(l + " " + l.addIfAbsent(1));
        ConcurrentSkipListMap<String, Integer> m = new ConcurrentSkipListMap<>(Map.of("a", 1, "c", 3));
        for (String k : m.keySet()) {
            m.put(k + "x", 0);
            if (m.size() > 5) {
                break;
            }
        }
        print(m.firstKey() + " " + m.ceilingKey("b"));
    }

    static void invokeAnyOf() throws Exception {
        ExecutorService e = Executors.newCachedThreadPool();
        print(e.invokeAny(List.of(
                () -> {
                    throw new IllegalStateException();
                },
                () -> {
                    Thread.sleep(50);
                    return "second";
                },
                () -> {
                    Thread.sleep(5000);
                    return "third";
                })));
        attempt(
                "none",
                () -> e.invokeAny(List.of(() -> {
                    throw new IllegalStateException("broken");
                })));
        e.shutdownNow();
    }

    static void virtualPipeline() throws Exception {
        LinkedTransferQueue<Integer> q = new LinkedTransferQueue<>();
        try (var e = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> sum = e.submit(() -> {
                int s = 0;
                for (int i = 0; i < 100; i++) {
                    s += q.take();
                }
                return s;
            });
            for (int i = 0; i < 100; i++) {
                int n = i;
                e.submit(() -> {
                    q.transfer(n);
                    return null;
                });
            }
            print(sum.get());
        }
    }
}
