package dev.orrery.reports.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The log of a pool whose truth is known. Odd seeds have whole seconds, and even seeds have milliseconds. Times are seconds.
 *
 * @param workers the workers of each server, or of the whole pool if they are shared
 * @param quick the fraction of the requests that take a millisecond, as hits or health checks do
 * @param spread the standard deviation of the logarithm of the other requests' work
 * @param load the mean number of requests that are being served
 * @param cacheSize the keys in each server's cache, whose hits are quick; 0 if the servers have no caches
 */
record GeneratedPool(
        long seed,
        int servers,
        int workers,
        boolean isShared,
        int requests,
        double service,
        double quick,
        double spread,
        double load,
        boolean isBursty,
        int cacheSize) {
    private static final int AMPLE = 10_000;

    private record Line(double end, double duration, int server, int key) {}

    /** A cache that evicts the least recently used key, and has a key from the end of its first request. */
    private record Cache(int size, SequencedMap<Integer, Double> since) {
        Cache(int size) {
            this(size, new LinkedHashMap<>());
        }

        boolean has(int key, double time) {
            return since.containsKey(key) && since.get(key) <= time;
        }

        void store(int key, double time) {
            since.putLast(key, Math.min(time, since.getOrDefault(key, time)));
            if (since.size() > size) {
                since.pollFirstEntry();
            }
        }
    }

    /** Returns a pool of independent, steady and equal servers. Half of these pools have so many workers that nothing waits. */
    static GeneratedPool healthy(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        int servers = pick(random, 2, 3, 3, 4, 6, 10);
        int workers = pick(random, 1, 2, 4, 8, AMPLE, AMPLE, AMPLE, AMPLE);
        double load = servers
                * (workers == AMPLE ? pick(random, 0.03, 0.15, 1.0, 5.0) : workers * random.nextDouble(0.1, 0.6));
        return of(seed, random, servers, workers, false, load);
    }

    /** Returns a pool whose requests all wait for the same busy workers. */
    static GeneratedPool withBottleneck(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        int workers = pick(random, 1, 2, 4);
        return of(seed, random, pick(random, 3, 4, 6), workers, true, workers * random.nextDouble(0.65, 0.85));
    }

    /** Returns a healthy pool of caches. They start empty or full, and get their keys by hashing or in turn. */
    static GeneratedPool ofCaches(long seed) {
        GeneratedPool pool = healthy(seed);
        int cacheSize = Math.max(3, pool.requests / pool.servers / pick(new Random(seed * 31), 10, 20, 50));
        return new GeneratedPool(
                seed,
                pool.servers,
                pool.workers,
                false,
                pool.requests,
                pool.service,
                0,
                pool.spread,
                pool.load,
                pool.isBursty,
                cacheSize);
    }

    private static GeneratedPool of(long seed, Random random, int servers, int workers, boolean isShared, double load) {
        int requests = pick(random, 600, 1_200, 2_000, 4_000);
        // The log lasts at least a few seconds.
        double service = Math.max(pick(random, 0.01, 0.05, 0.2, 0.6), 20 * load / requests);
        return new GeneratedPool(
                seed,
                servers,
                workers,
                isShared,
                requests,
                service,
                pick(random, 0.0, 0.0, 0.25, 0.7),
                pick(random, 0.05, 0.5, 0.5, 1.0),
                load,
                !isShared && random.nextInt(3) == 0,
                0);
    }

    @SafeVarargs
    private static <T> T pick(Random random, T... values) {
        return values[random.nextInt(values.length)];
    }

    String configuration() {
        return IntStream.range(0, servers)
                .mapToObj(server -> "server 10.0.0." + server + ":80;")
                .collect(Collectors.joining(" ", "upstream u { ", " }"));
    }

    List<String> log() {
        Random random = new Random(seed);
        double rate = load / ((1 - quick) * service + quick * 0.001);
        List<PriorityQueue<Double>> busyUntil = IntStream.range(0, servers)
                .mapToObj(_ -> new PriorityQueue<Double>())
                .toList();
        List<Cache> caches =
                IntStream.range(0, servers).mapToObj(_ -> new Cache(cacheSize)).toList();
        boolean isHashed = cacheSize > 0 && seed % 8 < 4;
        int unlogged = cacheSize > 0 && seed % 4 < 2 ? requests : 0;
        List<Line> lines = new ArrayList<>();
        double now = random.nextDouble();
        for (int i = 0; i < unlogged + requests; i++) {
            double burst = !isBursty ? 1 : i % 300 < 150 ? 1.5 : 0.75;
            now -= StrictMath.log(random.nextDouble()) / (rate * burst);
            // The popularity of the keys follows Zipf's law.
            int key = cacheSize == 0 ? 0 : (int) StrictMath.pow(5.0 * servers * cacheSize, random.nextDouble());
            int server = (isHashed ? key : i) % servers;
            double work = random.nextDouble() < quick || caches.get(server).has(key, now)
                    ? 0.001
                    : service * StrictMath.exp(spread * random.nextGaussian() - spread * spread / 2);
            PriorityQueue<Double> queue = busyUntil.get(isShared ? 0 : server);
            double end = Math.max(now, queue.size() < workers ? 0 : queue.remove()) + work;
            queue.add(end);
            caches.get(server).store(key, end);
            lines.add(new Line(end, end - now, server, key));
        }
        lines.subList(0, unlogged).clear();
        if (seed % 3 == 0) {
            // The proxy pauses once for 100 ms, which delays the responses of all servers.
            double pause = lines.get(requests / 2).end;
            lines.replaceAll(line -> line.end > pause && line.end < pause + 0.1
                    ? new Line(pause + 0.1, line.duration + pause + 0.1 - line.end, line.server, line.key)
                    : line);
        }
        lines.sort(Comparator.comparingDouble(Line::end));
        List<String> log = new ArrayList<>(List.of("end_s,duration_s,url,server"));
        boolean isCoarse = seed % 2 == 1;
        for (Line line : lines) {
            log.add(String.format(
                    Locale.ROOT,
                    (isCoarse ? "%.0f" : "%.3f") + ",%.3f,/%d,10.0.0.%d:80",
                    1_772_618_400 + (isCoarse ? Math.floor(line.end) : line.end),
                    line.duration,
                    line.key,
                    line.server));
        }
        return log;
    }
}
