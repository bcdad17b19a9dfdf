package dev.orrery.scenarios.bench;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The lookup of a key, compared with the hash of the key alone. */
final class HashingBenchmarks {
    /** The number of keys, of 16 characters each: small enough to leave the cache to the placement. */
    private static final int KEYS = 1 << 10;

    private static final Hasher64 XXH64 = Hashing.xxh64();

    private HashingBenchmarks() {}

    static List<BenchmarkCase> all() {
        List<BenchmarkCase> benchmarks = new ArrayList<>();
        for (int nodes : new int[] {10, 100, 10_000, 100_000}) {
            benchmarks.add(owner("ring", nodes, 0, null));
            benchmarks.add(threeReplicas("choose-k", nodes, new Goal("ratio", 7)));
        }
        benchmarks.addAll(of(1_000));
        return benchmarks;
    }

    /** Returns benchmarks of all relevant algorithms with the same number of nodes. The goals are for 1,000 nodes. */
    static List<BenchmarkCase> of(int nodes) {
        return List.of(
                owner("ring", nodes, 0, new Goal("ratio", 2.5)),
                owner("rendezvous", nodes, 0, new Goal("ratio", 80)),
                owner("maglev", nodes, 0, new Goal("ratio", 1.7)),
                owner("anchor", nodes, nodes + nodes / 10, new Goal("ratio", 1.7)),
                owner("jumpback", nodes, 0, new Goal("ratio", 1.7)),
                owner("jump", nodes, 0, null),
                threeReplicas("ring", nodes, null),
                threeReplicas("choose-k", nodes, new Goal("ratio", 7)));
    }

    private static BenchmarkCase owner(String algorithm, int nodes, int size, @Nullable Goal goal) {
        return new BenchmarkCase(
                algorithm + " of " + nodes + (size > 0 ? " in " + size : ""),
                FigureUnit.KEYS_PER_SECOND,
                () -> lookups(place(algorithm, nodes, size)),
                HashingBenchmarks::hashes,
                goal);
    }

    private static BenchmarkCase threeReplicas(String algorithm, int nodes, @Nullable Goal goal) {
        return new BenchmarkCase(
                "3 replicas, " + algorithm + " of " + nodes,
                FigureUnit.KEYS_PER_SECOND,
                () -> {
                    ReplicatedPlacement placement = (ReplicatedPlacement) place(algorithm, nodes, 0);
                    return overKeys(
                            key -> placement.replicas(placement.hash(key), 3).size());
                },
                HashingBenchmarks::hashes,
                goal);
    }

    static Work lookups(Placement placement) {
        return overKeys(key -> placement.locate(placement.hash(key)));
    }

    static Work hashes() {
        return overKeys(XXH64::hashBytesToLong);
    }

    private static Placement place(String name, int nodes, int size) {
        Algorithm algorithm = Algorithm.named(name).orElseThrow();
        return size > 0 ? algorithm.place(members(nodes), size) : algorithm.place(members(nodes));
    }

    private static Members members(int count) {
        List<Member> members = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            members.add(new Member("node-" + i));
        }
        return Members.of(0, members);
    }

    /** Returns work that applies a function to each key, starting from its characters. */
    private static Work overKeys(ToLongFunction<byte[]> work) {
        String[] keys = new String[KEYS];
        for (int i = 0; i < KEYS; i++) {
            keys[i] = String.format(Locale.ROOT, "user:%011d", i * 7919L);
        }
        long[] sum = {0};
        return events -> {
            long results = 0;
            for (long i = 0; i < events; i++) {
                results += work.applyAsLong(keys[(int) i & (KEYS - 1)].getBytes(StandardCharsets.UTF_8));
            }
            // The sum is kept, so that the compiler cannot remove the work.
            sum[0] += results;
            return events;
        };
    }
}
