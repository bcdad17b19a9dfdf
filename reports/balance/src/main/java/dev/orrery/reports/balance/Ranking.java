package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.HashSpace;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.NamedAlgorithm;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import dev.orrery.sim.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All algorithms with their default settings, compared on the same nodes and keys.
 *
 * @param entries best first. Those that spread the keys as an ideal hash function would share the first rank, and are in the order of their
 *     needless moves and their tables. The others follow by their balance, and disruptive algorithms come last
 * @param unsupported the algorithms that cannot serve these nodes, usually because of their weights or replicas
 */
record Ranking(List<Entry> entries, List<NamedAlgorithm> unsupported) {
    private static final double MAX_TOTAL_WEIGHT = 10_000;

    /**
     * An algorithm's results.
     *
     * @param onAdding the fraction of keys that move when a node is added; null if the algorithm cannot add one
     * @param onRemoving the same for removing a node
     * @param needless the larger fraction of needless moves in these changes
     * @param tableSize the number of points, slots or buckets
     * @param excess the max/mean of keys, or of replicas relative to their best load; 0 if luck explains it
     */
    record Entry(
            String name,
            boolean isCurrent,
            Map<String, Load> loads,
            @Nullable Double onAdding,
            @Nullable Double onRemoving,
            double needless,
            boolean isDisruptive,
            int tableSize,
            double excess) {

        double maxOverMean(String load) {
            return loads.getOrDefault(load, Objects.requireNonNull(loads.get(LoadLimit.KEYS)))
                    .maxOverMean();
        }
    }

    private static final Comparator<Entry> BY_RANK =
            Comparator.comparing(Entry::isDisruptive).thenComparingDouble(Entry::excess);

    static Ranking of(Assignment current, ChosenPlacement input, Skew ideal, Progress progress) {
        List<Entry> entries = new ArrayList<>(List.of(entry(input.description(), true, current, ideal)));
        List<NamedAlgorithm> unsupported = new ArrayList<>();
        Members nodes = withModerateWeights(current.nodes());
        List<NamedAlgorithm> algorithms = NamedAlgorithm.all();
        // Most algorithms use the same hash function, so they share their hashes.
        Assignment usual = null;
        int done = 0;
        for (NamedAlgorithm algorithm : algorithms) {
            progress.report(done++, algorithms.size());
            try {
                Placement placement = algorithm.place(nodes);
                if (current.hasReplicas() && !(placement instanceof ReplicatedPlacement)) {
                    unsupported.add(algorithm);
                    continue;
                }
                boolean hasUsualHash = algorithm instanceof Algorithm builtIn && !builtIn.prescribesHash();
                Assignment other = hasUsualHash && usual != null
                        ? usual.under(placement)
                        : withSameKeys(current, input, placement);
                usual = hasUsualHash ? other : usual;
                if (algorithm != input.algorithm()
                        || Movement.ofOwners(current, other).keys() > 0) {
                    entries.add(entry(algorithm.toString(), false, other, ideal));
                }
            } catch (IllegalArgumentException notForTheseNodes) {
                unsupported.add(algorithm);
            }
        }
        entries.sort(BY_RANK.thenComparing(entry -> entry.onRemoving == null)
                .thenComparing(entry -> entry.needless > 0)
                .thenComparingInt(Entry::tableSize));
        return new Ranking(entries, unsupported);
    }

    /** Hashes the same part of each key, which keeps related keys together as they are now. */
    static Assignment withSameKeys(Assignment current, ChosenPlacement input, Placement placement) {
        return current.rehashed(
                placement, key -> placement.hash(input.hashedPart().apply(key)));
    }

    /** Returns one more than the number of better algorithms. */
    int rank(Entry entry) {
        return 1
                + (int) entries.stream()
                        .filter(other -> BY_RANK.compare(other, entry) < 0)
                        .count();
    }

    /** Scales down weights such as memory sizes, because rings create points in proportion to the weights. */
    static Members withModerateWeights(Members nodes) {
        double mean = nodes.weight() / nodes.size();
        return nodes.weight() <= MAX_TOTAL_WEIGHT ? nodes : NodeChange.scaled(nodes, 1 / mean);
    }

    private static Entry entry(String name, boolean isCurrent, Assignment assignment, Skew ideal) {
        Assignment sample = assignment.limitedTo(Assignment.SAMPLE);
        @Nullable Double[] moved = new Double[2];
        boolean isDisruptive = false;
        double needless = 0;
        List<NodeChange> changes = NodeChange.defaults(assignment.nodes());
        for (int i = 0; i < changes.size(); i++) {
            try {
                Movement movement = Movement.ofOwners(
                        sample,
                        sample.under(sample.placement().with(changes.get(i).next())));
                moved[i] = movement.fractionOfKeys();
                needless = Math.max(needless, movement.needless());
                isDisruptive |= movement.isDisruptive();
            } catch (IllegalArgumentException impossibleChange) {
                moved[i] = null;
            }
        }
        Map<String, Load> loads = assignment.loads();
        double excess = assignment.usage().keys().maxOverMean();
        if (loads.containsKey(LoadLimit.REPLICAS)) {
            double best = assignment.replication().bestLoad(assignment.nodes()).maxOverMean();
            excess = Math.max(excess, loads.get(LoadLimit.REPLICAS).maxOverMean() / best);
        }
        Placement placement = assignment.placement();
        int tableSize = HashSpace.of(placement)
                .map(HashSpace::entries)
                .orElseGet(() -> placement.table().size());
        return new Entry(
                name,
                isCurrent,
                loads,
                moved[0],
                moved[1],
                needless,
                isDisruptive,
                tableSize,
                excess > ideal.limitOfLuck() ? excess : 0);
    }
}
