package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.TwemproxyHash;
import dev.orrery.reports.nodes.BalancerSettings;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The search for a setting or an algorithm that balances a load. Each candidate is tried on the keys.
 *
 * @param load the name of the load to improve
 */
record SettingSearch(BalanceAnalysis analysis, Goals goals, String load) {
    private static final int SAMPLE_PER_NODE = 20_000;

    /** Four standard errors of a node's load in that sample. */
    private static final double SAMPLING_MARGIN = 0.03;

    /** The algorithms to suggest, because they are widely implemented. */
    private static final List<Algorithm> PORTABLE = List.of(Algorithm.RENDEZVOUS, Algorithm.MAGLEV);

    /** A setting as an instruction, and the placement of the keys that it gives. */
    record Change(String instruction, Assignment result) {}

    /** Returns the least intrusive change that meets the user's thresholds, or else the least intrusive change that helps. */
    Optional<Change> find() {
        List<Change> helpful = new ArrayList<>();
        for (Supplier<Optional<Change>> search :
                List.<Supplier<Optional<Change>>>of(this::avalanche, this::betterSetting, this::betterAlgorithm)) {
            search.get().ifPresent(helpful::add);
            if (!helpful.isEmpty() && goals.areMetBy(helpful.get(helpful.size() - 1).result)) {
                return Optional.of(helpful.get(helpful.size() - 1));
            }
        }
        return helpful.stream().findFirst();
    }

    /** Places the whole keys, of which the present settings hash only a part. */
    static Change wholeKeys(ChosenPlacement input, Assignment current) {
        BalancerSettings settings = input.settings();
        if (settings == null) {
            Placement slots = input.placement();
            return new Change(
                    "Remove the braces of the hash tags, unless commands on several keys need them",
                    current.rehashed(
                            slots,
                            key -> slots.hash(new String(key, ISO_8859_1)
                                    .replaceAll("[{}]", "")
                                    .getBytes(ISO_8859_1))));
        }
        Placement whole = settings.ofWholeKeys().place(input.group().servers(settings.product()), null);
        String instruction = switch (settings.product()) {
            case NGINX ->
                settings.method().equals("ip_hash")
                        ? "Replace ip_hash by 'hash $remote_addr consistent'"
                        : "Hash $request_uri";
            case HAPROXY -> "Use 'balance uri whole'";
            default -> "Remove hash_tag, unless commands on several keys need it";
        };
        return new Change(instruction, current.rehashed(whole, whole::hash));
    }

    private Optional<Change> betterSetting() {
        if (analysis.input.algorithm() == Algorithm.REDIS) {
            Assignment even = analysis.current.under(analysis.input.placement().with(analysis.current.nodes()));
            return ifReached("Run redis-cli --cluster rebalance --cluster-use-empty-masters", even);
        }
        return analysis.input.algorithm() == Algorithm.TWEMPROXY
                ? otherTwemproxyHash()
                : RingSizes.of(analysis.input).flatMap(this::smallest);
    }

    private Optional<Change> ifReached(String instruction, Assignment tried) {
        return Optional.of(new Change(instruction, tried)).filter(change -> goals.isReachedBy(tried, load));
    }

    /**
     * Finds the smallest ring that is good enough, and whose successor is too, so that a lucky ring is not chosen. A ring that is not clearly
     * larger than the present one can win only by luck.
     */
    private Optional<Change> smallest(RingSizes sizes) {
        Optional<Change> candidate = Optional.empty();
        Assignment sample = analysis.current.limitedTo(Math.max(
                Assignment.SAMPLE, SAMPLE_PER_NODE * analysis.current.nodes().size()));
        Iterator<RingSizes.Sized> larger = sizes.between(1.5 * sizes.current(), Math.max(8192, 256 * sizes.current()))
                .iterator();
        while (larger.hasNext()) {
            RingSizes.Sized ring = larger.next();
            // A sample is enough to reject a poor setting. A good one is confirmed with all keys.
            boolean isPoor = sample.size() < analysis.current.size()
                    && sample.under(ring.placement()).usage().keys().maxOverMean()
                            > goals.reachable(load) + SAMPLING_MARGIN;
            Optional<Change> good = isPoor
                    ? Optional.empty()
                    : ifReached(sizes.instruction().apply(ring.setting()), analysis.current.under(ring.placement()));
            if (good.isPresent() && candidate.isPresent()) {
                break;
            }
            candidate = good;
        }
        return candidate;
    }

    /** Returns whether the nodes are a store that cannot use another algorithm. */
    private boolean ownsItsKeys() {
        return analysis.input.algorithm() == Algorithm.REDIS || analysis.input.algorithm() == Algorithm.KAFKA;
    }

    private Optional<Change> betterAlgorithm() {
        ChosenPlacement input = analysis.input;
        Members nodes = Ranking.withModerateWeights(analysis.current.nodes());
        for (Algorithm other : ownsItsKeys() ? List.<Algorithm>of() : PORTABLE) {
            Optional<Change> change = ifReached(
                    "Switch to a balancer or client with " + other + " hashing (--algorithm " + other + ")",
                    Ranking.withSameKeys(analysis.current, input, other.place(nodes)));
            if (change.isPresent()) {
                return change;
            }
        }
        return Optional.empty();
    }

    /** Returns bounded loads if they meet the goals. They limit the keys of a node, so they may not bound its requests. */
    Optional<Change> boundedLoads() {
        if (analysis.isKeyless
                || ownsItsKeys()
                || analysis.input.algorithm() == analysis.input.group().product()
                || analysis.current.hasReplicas()
                || analysis.hasGroups()) {
            return Optional.empty();
        }
        // A node's capacity is rounded up.
        int percent = (int) Math.ceil(100 * (goals.limit(load) - 1 - 1e-9));
        Members nodes = Ranking.withModerateWeights(analysis.current.nodes());
        return IntStream.of(percent, percent - 1, percent / 2, 1)
                .filter(size -> size > 0)
                .mapToObj(size -> new Change(
                        "If these are all your keys, use bounded loads (--algorithm bounded --size " + size + ")",
                        Ranking.withSameKeys(analysis.current, analysis.input, Algorithm.BOUNDED.place(nodes, size))))
                .filter(change ->
                        Goals.value(change.result.loads(), load) <= goals.limit(load) && goals.areMetBy(change.result))
                .findFirst();
    }

    /** Tries HAProxy's avalanche step, without which similar keys get similar hashes. */
    private Optional<Change> avalanche() {
        ChosenPlacement input = analysis.input;
        return Optional.ofNullable(input.group().settings())
                .filter(settings -> settings.equals(input.settings()))
                .flatMap(BalancerSettings::withAvalanche)
                .flatMap(settings -> {
                    Placement mixed = settings.place(input.group().servers(Algorithm.HAPROXY), null);
                    Assignment tried = analysis.current.rehashed(mixed, mixed::hash);
                    String directive = "hash-type " + settings.method() + " "
                            + settings.hash().replace('+', ' ');
                    return halvesExcess(tried)
                            ? Optional.of(new Change("Set '" + directive + "'", tried))
                            : Optional.empty();
                });
    }

    boolean halvesExcess(Assignment tried) {
        return halvesExcess(Goals.value(tried.loads(), load));
    }

    boolean halvesExcess(double maxOverMean) {
        return maxOverMean - 1 < (analysis.load(load).maxOverMean() - 1) / 2;
    }

    /** Tries murmur, because twemproxy's default function gives similar keys similar hashes. */
    private Optional<Change> otherTwemproxyHash() {
        Assignment tried = analysis.current.rehashed(
                analysis.input.placement(),
                key -> Integer.toUnsignedLong(
                        TwemproxyHash.MURMUR.of(analysis.input.hashedPart().apply(key))));
        return halvesExcess(tried) ? Optional.of(new Change("Set 'hash: murmur'", tried)) : Optional.empty();
    }
}
