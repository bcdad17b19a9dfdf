package dev.orrery.scenarios.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Nginx;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ServerList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SequencedSet;
import java.util.stream.Collectors;

/**
 * A simulator of LRU caches that shares only the ring with the product. The caches are warm before the log starts. Times are seconds.
 *
 * @param size the keys in each cache
 * @param requests the number of logged requests
 */
record ReferenceCaches(long seed, int size, int requests) {
    private static final double RATE = 100;

    record Response(int number, double start, double end, String url, String server, boolean isHit) {}

    record Pool(boolean hashes, List<String> servers) {
        static Pool of(boolean hashes, int servers) {
            return new Pool(hashes, BalanceRun.lines(servers, i -> "10.0.0." + (i + 1) + ":80"));
        }

        Pool without(String server) {
            return new Pool(
                    hashes,
                    servers.stream().filter(each -> !each.equals(server)).toList());
        }

        String configuration() {
            return servers.stream()
                    .map(server -> "server " + server + ";")
                    .collect(Collectors.joining(
                            " ", "upstream u { " + (hashes ? "hash $request_uri consistent; " : ""), " }"));
        }

        Placement ring() {
            return Nginx.consistent(ServerList.of(Members.named(servers.toArray(String[]::new))));
        }
    }

    List<String> log(Pool pool) {
        List<String> lines = new ArrayList<>(List.of("end_s,duration_s,url,server"));
        run(pool, pool, 0).stream()
                .sorted(Comparator.comparingDouble(Response::end))
                .forEach(each -> lines.add(String.format(
                        Locale.ROOT, "%.3f,%.3f,%s,%s", each.end, each.end - each.start, each.url, each.server)));
        return lines;
    }

    /** Returns the responses in the order of their starts, if the pool changes at the request with some number. */
    List<Response> run(Pool before, Pool after, int change) {
        Random random = new Random(seed);
        Map<Pool, Placement> rings = new HashMap<>();
        Map<String, SequencedSet<String>> caches = new HashMap<>();
        PriorityQueue<Response> open = new PriorityQueue<>(Comparator.comparingDouble(Response::end));
        List<Response> responses = new ArrayList<>();
        double now = 0;
        for (int number = -requests; number < requests; number++) {
            now -= StrictMath.log(random.nextDouble()) / RATE;
            while (!open.isEmpty() && open.peek().end <= now) {
                Response ended = open.remove();
                SequencedSet<String> cache = Objects.requireNonNull(caches.get(ended.server));
                cache.addLast(ended.url);
                if (cache.size() > size) {
                    cache.removeFirst();
                }
            }
            Pool pool = number < change ? before : after;
            Placement ring = rings.computeIfAbsent(pool, Pool::ring);
            String url = "/item/" + (int) StrictMath.pow(40.0 * size, random.nextDouble());
            String server = pool.hashes
                    ? ring.owner(ring.hash(url.getBytes(UTF_8))).name()
                    : pool.servers.get(Math.floorMod(number, pool.servers.size()));
            boolean isHit =
                    caches.computeIfAbsent(server, _ -> new LinkedHashSet<>()).contains(url);
            double duration = (isHit ? 0.005 : 0.12) * StrictMath.exp(0.4 * random.nextGaussian());
            Response response = new Response(number, now, now + duration, url, server, isHit);
            open.add(response);
            if (number >= 0) {
                responses.add(response);
            }
        }
        return responses;
    }

    static double hitRate(List<Response> responses) {
        return responses.stream().mapToInt(each -> each.isHit ? 1 : 0).average().orElseThrow();
    }

    static double meanNanos(List<Response> responses) {
        return 1e9
                * responses.stream()
                        .mapToDouble(each -> each.end - each.start)
                        .average()
                        .orElseThrow();
    }
}
