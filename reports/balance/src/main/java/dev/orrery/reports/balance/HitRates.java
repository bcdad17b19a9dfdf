package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.CacheReplay.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** The hit rates of the nodes' caches: for each policy, and after changes and a failure. All count the same requests. */
public final class HitRates {
    record Policy(String name, Result result, List<Result> bySize) {}

    /** The result of a change or a failure, before any cache has refilled and once all are warm. */
    record Effect(String name, Result directly, Result warm) {}

    final BalanceAnalysis analysis;
    final CacheReplay replay;

    /** The user's policy, the alternative, and one cache of the total size. */
    final List<Policy> policies = new ArrayList<>();

    /** The changes, and then the failure. A planned change is the only change. */
    final List<Effect> effects = new ArrayList<>();

    /** The sizes for the chart, from a sixteenth of the size to 16 times the size. */
    final List<Long> sizes;

    private final Members nodes;

    /** The present node of each request. */
    private final IntUnaryOperator route;

    /** Replays the requests, and throws an {@link IllegalArgumentException} if the file does not allow that. */
    public HitRates(BalanceAnalysis analysis, CacheReplay replay) {
        this.analysis = analysis;
        this.replay = replay;
        if (replay.requests != analysis.keys.requests()) {
            throw new IllegalArgumentException("--cache-size needs a line for each request, not counts");
        } else if (Arrays.stream(replay.sizes).allMatch(size -> size == 0)) {
            throw new IllegalArgumentException(
                    "--cache-size in bytes needs an access log with sizes; give a number of keys");
        } else if (replay.isSorted()) {
            throw new IllegalArgumentException(
                    "--cache-size needs the requests in their real order, but this file is sorted by key");
        }
        ChosenPlacement input = analysis.input;
        nodes = analysis.current.nodes();
        sizes = IntStream.rangeClosed(0, 8)
                .mapToObj(step -> Math.max(1, (replay.size << step) / 16))
                .toList();
        route = input.assumed() ? inTurn(nodes) : byKey(input.placement());
        compare(input.policy(), route, 1);
        compare(
                input.assumed() ? "hashing" : "round-robin",
                input.assumed() ? byKey(input.placement()) : inTurn(nodes),
                1);
        compare("one cache of the total size", request -> 0, nodes.size());
        tryChanges(input);
        tryFailure(input);
    }

    Result now() {
        return policies.get(0).result;
    }

    private void compare(String name, IntUnaryOperator chosen, int sizeFactor) {
        LongFunction<Result> bySize = replay.through(chosen, chosen);
        policies.add(new Policy(
                name,
                bySize.apply(sizeFactor * replay.size),
                sizes.stream().map(size -> bySize.apply(sizeFactor * size)).toList()));
    }

    private void tryChanges(ChosenPlacement input) {
        Placement then = input.then();
        if (then != null) {
            measure("planned change", input.thenHashes() ? byKey(then) : inTurn(then.members()));
        } else if (input.assumed()) {
            NodeChange.defaults(nodes).forEach(change -> measure(change.name(), inTurn(change.next())));
        } else {
            analysis.changes.forEach(change -> measure(change.name(), byKey(change.placement())));
        }
    }

    /** Fails the busiest node, if other nodes take over its requests. */
    private void tryFailure(ChosenPlacement input) {
        Load load = analysis.usage().requests();
        IntStream.range(0, nodes.size())
                .boxed()
                .max(Comparator.comparingDouble(node -> input.assumed() ? load.fairShare(node) : load.share(node)))
                .map(node -> nodes.get(node).name())
                .filter(node -> !analysis.unprotected.contains(node)
                        && (input.assumed() ? nodes.size() > 1 : !analysis.failures.isEmpty()))
                .ifPresent(node -> measure(
                        node + " fails" + (input.then() == null ? "" : " without that change"),
                        input.assumed()
                                ? inTurn(nodes.leave(node))
                                : byKey(input.placement().failing(List.of(node)))));
    }

    /** Measures the moment after a change by asking the new node of each request, while the old nodes keep filling the caches. */
    private void measure(String name, IntUnaryOperator next) {
        Result asked = replay.through(route, next).apply(replay.size);
        // No warm-up fills the cache of a new node.
        Result directly = new Result(asked.hitRate(), Math.min(asked.cold(), now().cold()));
        effects.add(new Effect(name, directly, replay.through(next, next).apply(replay.size)));
    }

    private IntUnaryOperator byKey(Placement placement) {
        int[] numbers = numbers(placement.members());
        int[] owners = placement.locateAll(analysis.keys.hashes(placement::hash));
        return request -> numbers[owners[replay.keys[request]]];
    }

    /** Chooses the nodes by smooth weighted round robin, whose cycle repeats for weights with up to two decimals. */
    private IntUnaryOperator inTurn(Members some) {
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

    /** Numbers some nodes so that each present node keeps its number, and with it its cache. */
    private int[] numbers(Members some) {
        int[] numbers = some.list().stream()
                .mapToInt(node -> nodes.indexOf(node.name()))
                .toArray();
        Arrays.setAll(numbers, node -> numbers[node] < 0 ? nodes.size() + node : numbers[node]);
        return numbers;
    }
}
