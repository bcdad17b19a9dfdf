package dev.orrery.scenarios.compare;

import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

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
            List<VariantRuns> all, Collection<ComparedMeasure> measures, Function<Variant, String> label) {
        List<VariantRuns> leaders = new ArrayList<>(all);
        Map<List<Variant>, VariantResult> ties = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            for (VariantRuns later : all.subList(i + 1, all.size())) {
                VariantRuns earlier = all.get(i);
                if (leaders.contains(earlier) || leaders.contains(later)) {
                    VariantResult result = VariantResult.of(
                            earlier, later, measures.stream().filter(each -> Rank.of(each) != Rank.NONE));
                    switch (result.words()) {
                        case VariantResult.BETTER -> leaders.remove(earlier);
                        case VariantResult.WORSE -> leaders.remove(later);
                        default -> ties.put(List.of(earlier.variant(), later.variant()), result);
                    }
                }
            }
        }
        List<Variant> variants = leaders.stream().map(VariantRuns::variant).toList();
        if (leaders.isEmpty()) {
            return new BestVariant(variants, "each variant is worse than another");
        }
        ties.keySet().removeIf(pair -> !variants.containsAll(pair));
        List<String> labels = variants.stream().map(label).toList();
        List<String> clauses = new ArrayList<>(
                List.of((labels.size() > MAX_NAMES ? Counted.first(MAX_NAMES, labels) : Counted.listed(labels))
                        + describe(ties.values(), label)));
        if (leaders.stream()
                .flatMap(VariantRuns::measures)
                .anyMatch(each -> each.kind().isShareOfRuns())) {
            clauses.add(ties.isEmpty() ? "not all of its runs pass" : "at least one has runs that do not pass");
        }
        for (VariantRuns other :
                all.stream().filter(each -> !leaders.contains(each)).toList()) {
            VariantResult win = VariantResult.of(other, leaders.get(0), measures.stream());
            if (win.words().equals(VariantResult.BETTER)) {
                String loser = label.apply(other.variant());
                if (ties.isEmpty() && win.decidingRank() == Rank.INTERNAL) {
                    clauses.add("it beats " + loser + " on an internal metric, not on the results for clients");
                }
                List<String> costs = win.costs().limit(MAX_COSTS).toList();
                clauses.add((ties.isEmpty() ? "" : labels.get(0) + " ") + "compared with " + loser + ": " + win.reason()
                        + (costs.isEmpty() ? "" : ", but " + Counted.listed(costs)));
                break;
            }
        }
        return new BestVariant(variants, String.join("; ", clauses));
    }

    /** Says why no leader wins, given the results of their pairs. */
    private static String describe(Collection<VariantResult> ties, Function<Variant, String> label) {
        for (VariantResult tie : ties) {
            if (tie.words().equals(VariantResult.MIXED)) {
                return " are a trade-off: " + label.apply(tie.variant()) + " has " + tie.reason();
            } else if (tie.words().equals(VariantResult.TOO_FEW_SEEDS)) {
                return " need more seeds to be told apart";
            }
        }
        return ties.isEmpty() ? "" : " cannot be told apart";
    }

    /** Returns the words before the sentence. */
    public String heading() {
        return leaders.size() == 1 ? "Best" : "No single best";
    }
}
