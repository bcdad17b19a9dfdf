package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.CacheReplay.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** The hit rates of the nodes' caches over a whole file: for each policy, and after changes and a failure. The first half warms the caches. */
public final class HitRates {
    /** The number of requests that count as the first period after a change. */
    private static final int FIRST_REQUESTS = 1_000;

    record Policy(String name, Result result, List<Result> bySize) {}

    /** The result of a change or a failure, in its first period and once all caches are warm. */
    record Effect(String name, Result atFirst, Result warm) {}

    final BalanceAnalysis analysis;
    final CacheReplay replay;

    /** The user's policy, the alternative, and one cache of the total size. */
    final List<Policy> policies = new ArrayList<>();

    /** The changes, and then the failure. A planned change is the only change. */
    final List<Effect> effects = new ArrayList<>();

    /** The sizes for the chart, from a sixteenth of the size to 16 times the size. */
    final List<Long> sizes;

    private final Members nodes;
    private final Routes routes;

    /** The present node of each request. */
    private final IntUnaryOperator route;

    /** Replays the requests. */
    public HitRates(BalanceAnalysis analysis, CacheReplay replay) {
        this.analysis = analysis;
        this.replay = replay;
        ChosenPlacement input = analysis.input;
        nodes = analysis.current.nodes();
        routes = new Routes(replay, analysis.keys, nodes);
        sizes = IntStream.rangeClosed(0, 8)
                .mapToObj(step -> Math.max(1, (replay.size << step) / 16))
                .toList();
        route = input.assumed() ? routes.inTurn(nodes) : routes.byKey(input.placement());
        compare(input.policy(), route, 1);
        compare(
                input.assumed() ? "hashing" : "round-robin",
                input.assumed() ? routes.byKey(input.placement()) : routes.inTurn(nodes),
                1);
        compare("one cache of the total size", request -> 0, nodes.size());
        tryChanges(input);
        tryFailure(input);
    }

    Result now() {
        return policies.get(0).result;
    }

    private void compare(String name, IntUnaryOperator chosen, int sizeFactor) {
        RoutedCaches caches = new RoutedCaches(replay, chosen);
        List<Result> bySize = sizes.stream()
                .map(size -> secondHalf(caches, sizeFactor * size))
                .toList();
        policies.add(new Policy(name, bySize.get(sizes.indexOf(replay.size)), bySize));
    }

    private void tryChanges(ChosenPlacement input) {
        Placement then = input.then();
        if (then != null) {
            measure("planned change", input.thenHashes() ? routes.byKey(then) : routes.inTurn(then.members()));
        } else if (input.assumed()) {
            NodeChange.defaults(nodes).forEach(change -> measure(change.name(), routes.inTurn(change.next())));
        } else {
            analysis.changes.forEach(change -> measure(change.name(), routes.byKey(change.placement())));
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
                                ? routes.inTurn(nodes.leave(node))
                                : routes.byKey(input.placement().failing(List.of(node)))));
    }

    private Result secondHalf(RoutedCaches caches, long size) {
        return caches.lookups(size).between(replay.requests / 2, replay.requests);
    }

    /** Measures a change in the middle of the file, and the same change before the file. */
    private void measure(String name, IntUnaryOperator next) {
        int half = replay.requests / 2;
        Result first = new RoutedCaches(replay, request -> (request < half ? route : next).applyAsInt(request))
                .lookups(replay.size)
                .between(half, half + firstRequests());
        // No warm-up fills the cache of a new node.
        Result atFirst = new Result(first.hitRate(), Math.min(first.cold(), now().cold()));
        effects.add(new Effect(name, atFirst, secondHalf(new RoutedCaches(replay, next), replay.size)));
    }

    /** Returns the number of requests in the first period after a change. */
    int firstRequests() {
        return Math.min(FIRST_REQUESTS, replay.requests - replay.requests / 2);
    }

    /** Returns the warm hit rate if round robin spreads the requests for a number of the hottest keys. */
    Result spreading(int keys) {
        BitSet hot = new BitSet();
        Arrays.stream(analysis.keys.hottest(keys)).forEach(hot::set);
        IntUnaryOperator inTurn = routes.inTurn(nodes);
        IntUnaryOperator mixed = request -> (hot.get(replay.keyOf(request)) ? inTurn : route).applyAsInt(request);
        return secondHalf(new RoutedCaches(replay, mixed), replay.size);
    }

    /** Returns the present hit rate and the hit rate after a planned change, each by the words for its time. */
    Map<String, Result> judged() {
        Map<String, Result> results = new LinkedHashMap<>(Map.of("", now()));
        if (analysis.input.then() != null) {
            results.put(" once warm after the change", effects.getFirst().warm());
        }
        return results;
    }
}
