package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.keys.KeyCounts;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.ToLongFunction;

/** The ways to give each request of a replay its node. A present node has its index as its number, and so keeps its cache. */
record Routes(CacheReplay replay, KeyCounts keys, Members nodes) {
    IntUnaryOperator byKey(Placement placement) {
        return byKey(placement, placement::hash);
    }

    IntUnaryOperator byKey(Placement placement, ToLongFunction<byte[]> hash) {
        int[] numbers = numbers(placement.members());
        int[] owners = placement.locateAll(keys.hashes(hash));
        return request -> numbers[owners[replay.keyOf(request)]];
    }

    /** Chooses the nodes by smooth weighted round robin, whose cycle repeats for weights with up to two decimals. */
    IntUnaryOperator inTurn(Members some) {
        int[] numbers = numbers(some);
        double[] credits = new double[some.size()];
        int[] cycle = new int[(int) Math.min(replay.requests, Math.max(some.size(), Math.round(100 * some.weight())))];
        for (int turn = 0; turn < cycle.length; turn++) {
            int best = 0;
            for (int node = 0; node < credits.length; node++) {
                credits[node] += some.get(node).weight();
                best = credits[node] > credits[best] ? node : best;
            }
            credits[best] -= some.weight();
            cycle[turn] = numbers[best];
        }
        return request -> cycle[request % cycle.length];
    }

    /** Returns the logged servers, if the log has any of the nodes. All other servers share one further number. */
    Optional<IntUnaryOperator> logged() {
        int[] numbers = replay.servers.stream()
                .mapToInt(nodes::indexOf)
                .map(index -> index < 0 ? nodes.size() : index)
                .toArray();
        return Arrays.stream(numbers).anyMatch(number -> number < nodes.size())
                ? Optional.of(request -> numbers[replay.serverOf(request)])
                : Optional.empty();
    }

    private int[] numbers(Members some) {
        int[] numbers = some.list().stream()
                .mapToInt(node -> nodes.indexOf(node.name()))
                .toArray();
        Arrays.setAll(numbers, node -> numbers[node] < 0 ? nodes.size() + node : numbers[node]);
        return numbers;
    }
}
