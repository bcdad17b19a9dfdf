package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.CacheReplay.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hit rates of the nodes' caches: for each policy, and after changes and a failure. All count the same requests. */
public final class HitRates {
    static final String ROUND_ROBIN = "round-robin";

    /** The policies that spread each key over all nodes, as round robin does. */
    private static final List<String> SPREADING = List.of(ROUND_ROBIN, "least-connections", "random", "two-choices");

    /**
     * A way to choose nodes.
     *
     * @param load the requests of each node; null for a single cache
     * @param bySize the result for another size of each node's cache
     */
    record Policy(String name, Result result, @Nullable Load load, LongFunction<Result> bySize) {}

    /**
     * The cost of a change or a failure.
     *
     * @param directly the result before any cache has refilled
     * @param refill the additional misses until the caches are warm
     */
    record Effect(String name, Result directly, Result warm, int refill) {}

    final BalanceAnalysis analysis;
    final KeyTrace trace;
    final CacheSize size;
    final Policy yours;
    final Policy hashing;
    final List<Policy> policies;

    /** The changes, and then the failure. A planned change is the only change. */
    final List<Effect> effects = new ArrayList<>();

    private final Members nodes;
    private final long[] sizes;

    /** The present node of each request. */
    private final int[] route;

    /**
     * Replays the requests.
     *
     * @throws IllegalArgumentException if the file or the policy does not allow that
     */
    public HitRates(BalanceAnalysis analysis, KeyTrace trace, CacheSize size) {
        this.analysis = analysis;
        this.trace = trace;
        this.size = size;
        ChosenPlacement input = analysis.input;
        nodes = analysis.current.nodes();
        sizes = checkedSizes();
        route = input.assumed() ? inTurn(nodes) : byKey(analysis.current);
        yours = policy(input.policy(), route);
        Policy inTurn = yours.name.equals(ROUND_ROBIN) ? yours : policy(ROUND_ROBIN, inTurn(nodes));
        hashing = trace.hasOtherEntries()
                ? policy("hashing the URL", byEntry())
                : input.assumed() ? policy("hashing", byKey(analysis.current)) : yours;
        CacheReplay single = replay(new int[trace.size()]);
        LongFunction<Result> shared =
                each -> single.run(Math.min(each, Long.MAX_VALUE / 2 / nodes.size()) * nodes.size());
        Policy reference = new Policy("one cache of the total size", shared.apply(size.amount()), null, shared);
        policies = Stream.of(yours, inTurn, hashing, reference).distinct().toList();
        tryChanges(input);
        tryFailure();
    }

    private long[] checkedSizes() {
        ChosenPlacement input = analysis.input;
        for (String policy : new String[] {input.assumed() ? input.policy() : null, input.thenPolicy()}) {
            if (policy != null && !SPREADING.contains(policy)) {
                throw new IllegalArgumentException("--cache-size cannot replay " + policy
                        + ". To see what hashing would do, add --algorithm " + input.algorithm());
            }
        }
        if (trace.size() != analysis.keys.requests()) {
            throw new IllegalArgumentException(
                    "--cache-size needs the requests in their order, but this file has counts; use a log, or a list with a line for each request");
        }
        long[] all = trace.entrySizes(size, analysis.keys);
        if (Arrays.stream(all).allMatch(bytes -> bytes == 0)) {
            throw new IllegalArgumentException(
                    "the key file has no sizes; give --cache-size a number of keys, or specify their column with --bytes-field");
        }
        return all;
    }

    private Policy policy(String name, int[] chosen) {
        long[] requests = new long[nodes.size()];
        Arrays.stream(chosen).forEach(node -> requests[node]++);
        CacheReplay replay = replay(chosen);
        return new Policy(name, replay.run(size.amount()), new Load(nodes, requests), replay::run);
    }

    private CacheReplay replay(int[] chosen) {
        return new CacheReplay(trace, sizes, chosen, chosen);
    }

    private void tryChanges(ChosenPlacement input) {
        Placement then = input.then();
        if (then != null) {
            NodeChange change = NodeChange.between(nodes, then.members());
            String policy = input.thenPolicy();
            boolean isSame = Objects.equals(policy, input.assumed() ? yours.name : null);
            String step = "switch to " + Objects.requireNonNullElse(policy, "hashing");
            measure(
                    isSame
                            ? change.name()
                            : nodes.list().equals(then.members().list()) ? step : step + ", " + change.name(),
                    policy == null ? byKey(then) : inTurn(then.members()));
        } else if (input.assumed()) {
            NodeChange.defaults(nodes).forEach(change -> measure(change.name(), inTurn(change.next())));
        } else {
            analysis.changes.forEach(change -> measure(change.name(), byKey(change.placement())));
        }
    }

    /** Fails the busiest node whose requests other nodes take over. */
    private void tryFailure() {
        Load load = Objects.requireNonNull(yours.load);
        boolean hashes = !analysis.input.assumed();
        IntStream.range(0, nodes.size())
                .boxed()
                .sorted(Comparator.comparingLong(node -> -load.on(node)))
                .map(node -> nodes.get(node).name())
                .filter(node -> hashes
                        ? analysis.failures.stream()
                                .anyMatch(failure -> failure.name().equals(node))
                        : nodes.size() > 1 && !analysis.unprotected.contains(node))
                .findFirst()
                .ifPresent(node -> measure(
                        node + " fails",
                        hashes ? byKey(analysis.afterFailure(node, List.of(node))) : inTurn(nodes.leave(node))));
    }

    /** Measures the moment after a change by asking the new nodes for each request, while the old nodes keep filling the caches. */
    private void measure(String name, int[] next) {
        Result asked = new CacheReplay(trace, sizes, route, next).run(size.amount());
        Result warm = replay(next).run(size.amount());
        int[] changing = next.clone();
        System.arraycopy(route, 0, changing, 0, CacheReplay.warmUp(trace));
        int refill = replay(changing).run(size.amount()).misses() - warm.misses();
        // No warm-up fills the cache of a new node.
        Result directly = new Result(asked.requests(), asked.misses(), Math.min(asked.cold(), yours.result.cold()));
        effects.add(new Effect(name, directly, warm, Math.max(0, refill)));
    }

    private int[] byKey(Placement placement) {
        return byKey(analysis.current.rehashed(placement, placement::hash));
    }

    private int[] byKey(Assignment assignment) {
        int[] numbers = numbers(assignment.nodes());
        return IntStream.range(0, trace.size())
                .map(request -> numbers[assignment.owner(trace.key(request))])
                .toArray();
    }

    private int[] byEntry() {
        int[] owners = Algorithm.RING.place(Ranking.withModerateWeights(nodes)).locateAll(trace.entryHashes());
        return IntStream.range(0, trace.size())
                .map(request -> owners[trace.entry(request)])
                .toArray();
    }

    /** Chooses the nodes by smooth weighted round robin, which repeats itself for weights with up to two decimals. */
    private int[] inTurn(Members some) {
        int[] numbers = numbers(some);
        double[] credits = new double[some.size()];
        int[] cycle = new int[(int) Math.min(trace.size(), Math.max(some.size(), Math.round(100 * some.weight())))];
        for (int turn = 0; turn < cycle.length; turn++) {
            int best = 0;
            for (int node = 0; node < credits.length; node++) {
                credits[node] += some.get(node).weight();
                best = credits[node] > credits[best] ? node : best;
            }
            credits[best] -= some.weight();
            cycle[turn] = numbers[best];
        }
        return IntStream.range(0, trace.size())
                .map(request -> cycle[request % cycle.length])
                .toArray();
    }

    /** Numbers some nodes so that each present node keeps its number, and with it its cache. */
    private int[] numbers(Members some) {
        return IntStream.range(0, some.size())
                .map(node -> nodes.indexOf(some.get(node).name()) < 0
                        ? nodes.size() + node
                        : nodes.indexOf(some.get(node).name()))
                .toArray();
    }
}
