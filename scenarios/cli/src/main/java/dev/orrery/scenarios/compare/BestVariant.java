package dev.orrery.scenarios.compare;

import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The choice among all variants, including the baseline.
 *
 * @param leaders the variants that no other variant is better than
 * @param sentence the advice, with what it gains and costs
 */
public record BestVariant(List<Variant> leaders, String sentence) {
    private static final int MAX_NAMES = 4;
    private static final int MAX_COSTS = 2;

    static BestVariant among(
            List<VariantRuns> all, List<ComparedMeasure> measures, Limits limits, Function<Variant, String> label) {
        return new Choice(all, measures, limits, label).best();
    }

    /** Returns the words before the sentence. */
    public String heading() {
        return leaders.size() == 1 ? "Best" : "No single best";
    }

    private static final class Choice {
        private final List<VariantRuns> all;
        private final List<ComparedMeasure> measures;
        private final Limits limits;
        private final Function<Variant, String> label;
        private final List<VariantRuns> leaders;

        /** The results of the pairs of leaders. */
        private final Map<List<VariantRuns>, VariantResult> ties = new LinkedHashMap<>();

        Choice(List<VariantRuns> all, List<ComparedMeasure> measures, Limits limits, Function<Variant, String> label) {
            this.all = all;
            this.measures = measures;
            this.limits = limits;
            this.label = label;
            leaders = new ArrayList<>(all);
        }

        BestVariant best() {
            for (int i = 0; i < all.size(); i++) {
                for (VariantRuns later : all.subList(i + 1, all.size())) {
                    removeLoser(all.get(i), later);
                }
            }
            // A few missed seeds may be chance, but they are no reason to choose that variant.
            if (leaders.stream().anyMatch(VariantRuns::meetsItsLimits)
                    && ties.values().stream().allMatch(VariantResult::isComparable)) {
                leaders.removeIf(leader -> leader.limits().stream().anyMatch(limit -> limit.missed() > 0));
            }
            ties.keySet().removeIf(pair -> !leaders.containsAll(pair));
            Margins.most(leaders).filter(this::onlyTradesLimits).ifPresent(safest -> {
                leaders.retainAll(List.of(safest));
                ties.clear();
            });
            List<Variant> variants = leaders.stream().map(VariantRuns::variant).toList();
            return new BestVariant(variants, leaders.isEmpty() ? "each variant is worse than another" : sentence());
        }

        private void removeLoser(VariantRuns earlier, VariantRuns later) {
            if (leaders.contains(earlier) || leaders.contains(later)) {
                Stream<ComparedMeasure> ranked = measures.stream()
                        .filter(each -> limits.rank(each, earlier.variant(), later.variant()) != Rank.NONE);
                VariantResult result = VariantResult.of(earlier, later, ranked, limits);
                switch (result.words()) {
                    case VariantResult.BETTER -> leaders.remove(earlier);
                    case VariantResult.WORSE -> leaders.remove(later);
                    default -> ties.put(List.of(earlier, later), result);
                }
            }
        }

        /** Returns whether a variant is better than each other leader on one limit, and worse on another. The margin then decides. */
        private boolean onlyTradesLimits(VariantRuns variant) {
            return ties.entrySet().stream()
                    .filter(tie -> tie.getKey().contains(variant))
                    .map(Map.Entry::getValue)
                    .allMatch(tie -> tie.decidingRank() == Rank.THRESHOLDS || tie.decidingRank() == Rank.LIMITED);
        }

        private String sentence() {
            VariantRuns chosen = Margins.most(leaders).orElse(leaders.getFirst());
            List<String> labels = leaders.stream().map(this::name).toList();
            String names = labels.size() > MAX_NAMES ? Counted.first(MAX_NAMES, labels) : Counted.listed(labels);
            List<String> clauses = new ArrayList<>();
            if (!ties.isEmpty()) {
                clauses.add(names + whyNoneWins());
            }
            margin(chosen).ifPresent(margin -> clauses.add(name(chosen) + margin));
            if (clauses.isEmpty()) {
                clauses.add(names);
            }
            if (leaders.stream()
                    .flatMap(VariantRuns::measures)
                    .anyMatch(each -> each.kind().isShareOfRuns())) {
                clauses.add(ties.isEmpty() ? "not all of its runs pass" : "at least one has runs that do not pass");
            }
            gain(chosen).ifPresent(gain -> clauses.add((ties.isEmpty() ? "" : name(chosen) + " ") + gain));
            return String.join("; ", clauses);
        }

        private String whyNoneWins() {
            for (VariantResult tie : ties.values()) {
                if (tie.words().equals(VariantResult.MIXED)) {
                    return " are a trade-off: " + label.apply(tie.variant()) + " has " + tie.reason();
                } else if (tie.words().equals(VariantResult.TOO_FEW_SEEDS)) {
                    return " need more seeds to be told apart";
                } else if (!tie.isComparable()) {
                    return " cannot be compared, because " + tie.reason();
                }
            }
            return ties.keySet().stream()
                    .flatMap(pair -> whole(pair.getFirst(), pair.getLast()).unnoticed().stream()
                            .map(difference -> " cannot be told apart by their clients, but " + name(pair.getLast())
                                    + " has " + difference.phrase()))
                    .findFirst()
                    .orElse(" cannot be told apart");
        }

        /** Describes the smallest margin of a variant; empty if it has none, or if it ties with others that have the same margins. */
        private Optional<String> margin(VariantRuns variant) {
            boolean hasMost = Margins.most(all).filter(variant::equals).isPresent();
            return Margins.smallest(variant)
                    .filter(_ -> Margins.most(leaders).isPresent()
                            && ties.values().stream().allMatch(VariantResult::isComparable))
                    .map(limit -> (hasMost ? " has the most margin, " : " has a margin of ") + limit.marginText()
                            + " on " + limit.title());
        }

        /** Describes what a variant gains over the first variant that it beats, and what it costs. */
        private Optional<String> gain(VariantRuns variant) {
            for (VariantRuns other :
                    all.stream().filter(each -> !leaders.contains(each)).toList()) {
                VariantResult win = whole(other, variant);
                if (win.words().equals(VariantResult.BETTER) || win.words().equals(VariantResult.MIXED)) {
                    List<String> costs = win.costs()
                            .limit(win.words().equals(VariantResult.BETTER) ? MAX_COSTS : 0)
                            .toList();
                    return Optional.of("compared with " + name(other) + ": " + win.reason()
                            + (costs.isEmpty() ? "" : ", but " + Counted.listed(costs)));
                }
            }
            return Optional.empty();
        }

        private VariantResult whole(VariantRuns baseline, VariantRuns variant) {
            return VariantResult.of(baseline, variant, measures.stream(), limits);
        }

        private String name(VariantRuns variant) {
            return label.apply(variant.variant());
        }
    }
}
