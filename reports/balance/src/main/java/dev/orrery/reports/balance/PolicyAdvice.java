package dev.orrery.reports.balance;

import static dev.orrery.reports.balance.PolicyComparison.BASELINE;
import static dev.orrery.reports.balance.PolicyComparison.FAILING;
import static dev.orrery.reports.balance.PolicyComparison.PLANNED;
import static dev.orrery.reports.text.Format.percent;
import static dev.orrery.reports.text.Format.times;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.reports.balance.Prediction.Overload;
import dev.orrery.reports.balance.Prediction.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The policy that the runs support, with what it gains and what it costs. */
record PolicyAdvice(PolicyComparison comparison) {
    /** The factor by which a max/mean must rise to count as a cost. */
    private static final double MORE_UNEVEN = 1.1;

    /** The fall of the hit rate that counts as a cost. */
    private static final double FEWER_HITS = 0.005;

    /** Returns the best policy, if that is the user's policy or the table shows a gain. */
    Optional<String> best() {
        List<Prediction> efficient = efficient();
        if (!efficient.contains(comparison.baseline())) {
            return Optional.of(efficient.getFirst().policy());
        }
        return fastest(efficient.stream().map(Prediction::policy).toList())
                .filter(best -> best.equals(own())
                        ? comparison.baseline().overload() != Overload.YES
                        : weakness(own(), best).isPresent());
    }

    private String own() {
        return comparison.own().name();
    }

    /**
     * Returns the baselines whose hit rate is near the best hit rate without an overload. Without caches, that holds for all. The simulated
     * origin has no limit, so a lower latency cannot justify more misses.
     */
    private List<Prediction> efficient() {
        List<Prediction> baselines = comparison.under(BASELINE);
        double best = baselines.stream()
                .filter(each -> each.overload() == Overload.NO)
                .mapToDouble(each -> each.hits().hitRate())
                .max()
                .orElse(0);
        // Three standard errors of a hit rate are at most this much.
        double margin = Math.max(HitRateReport.CLEAR_GAIN, 1.5 / Math.sqrt(comparison.replayed.size()));
        return baselines.stream()
                .filter(each -> each.hits().hitRate() + each.cold() > best - margin)
                .sorted(Comparator.comparing(Prediction::overload).reversed())
                .toList();
    }

    /** Returns the first policy that is near the best in every run with working, slow or dead servers. Faults on different servers are not compared. */
    private Optional<String> fastest(List<String> candidates) {
        List<Prediction> rivals = comparison.results.stream()
                .filter(each -> !List.of(FAILING, PLANNED).contains(each.condition())
                        && candidates.contains(each.policy())
                        && comparison.victim(each.policy()).equals(comparison.victim(own())))
                .toList();
        Set<String> winners =
                new LinkedHashSet<>(rivals.stream().map(Prediction::policy).toList());
        for (Prediction rival : rivals) {
            if (!comparison.under(rival.condition()).stream()
                    .filter(rivals::contains)
                    .allMatch(rival::keepsUpWith)) {
                winners.remove(rival.policy());
            }
        }
        return winners.stream().findFirst();
    }

    /** Returns the first result of a policy that is clearly worse than the same row of another policy. */
    private Optional<Prediction> weakness(String policy, String other) {
        return comparison.results.stream()
                .filter(row -> row.policy().equals(policy)
                        && !List.of(FAILING, PLANNED).contains(row.condition())
                        && row.isShownWorseThan(comparison.of(row.condition(), other)))
                .findFirst();
    }

    String text() {
        String best = best().orElse(null);
        if (best == null) {
            return "The runs do not show one best policy.";
        }
        boolean needsZone = best.matches("least-connections|two-choices")
                && comparison.input.group().product() == Algorithm.NGINX
                && !comparison.input.group().rules().hasZone();
        return (best.equals(own())
                        ? keep()
                        : "Use " + comparison.describe(best) + ": " + gain(best) + ". " + cost(best))
                + (needsZone ? " With several nginx workers, the upstream needs a 'zone'." : "");
    }

    private String keep() {
        List<Prediction> efficient = efficient();
        return "Keep " + own() + ": "
                + comparison.under(BASELINE).stream()
                        .filter(each -> !efficient.contains(each))
                        .max(Comparator.comparingDouble(each -> each.hits().hitRate()))
                        .map(next -> "with " + comparison.describe(next.policy()) + ", " + hitRate(next) + ".")
                        .orElse("it is best or nearly best with working, slow and dead servers.");
    }

    private String gain(String best) {
        if (!efficient().contains(comparison.baseline())) {
            return hitRate(comparison.of(BASELINE, best));
        }
        Prediction weak = weakness(own(), best).orElseThrow();
        return difference(comparison.of(weak.condition(), best), weak);
    }

    private String hitRate(Prediction other) {
        return "the hit rate is " + other.hits().text() + " instead of "
                + comparison.baseline().hits().text();
    }

    /** Compares a row with the same row of the user's policy. */
    private String difference(Prediction other, Prediction own) {
        String condition = switch (own.condition()) {
            case BASELINE -> "";
            case PolicyComparison.ADDED -> "with an extra server, ";
            default -> "with a " + own.condition() + ", ";
        };
        // The errors of an overload depend on the length of the log.
        if ((other.overload() == Overload.YES) != (own.overload() == Overload.YES)) {
            return condition
                    + (other.overload() == Overload.YES
                            ? "a server is overloaded"
                            : "p99 is " + other.text(Run::p99) + " instead of an overload");
        } else if (!own.failsNoMoreThan(other) || !other.failsNoMoreThan(own)) {
            return condition + "the error rate is " + percent(comparison.errorRate(other)) + " instead of "
                    + percent(comparison.errorRate(own));
        }
        return condition + "p99 is " + other.text(Run::p99) + " instead of " + own.text(Run::p99);
    }

    private String cost(String best) {
        Prediction baseline = comparison.of(BASELINE, best);
        List<String> costs = new ArrayList<>();
        if (baseline.hits().hitRate() < comparison.baseline().hits().hitRate() - FEWER_HITS) {
            costs.add(hitRate(baseline));
        }
        double load = baseline.likely().responses().maxOverMean();
        if (load > MORE_UNEVEN * comparison.baseline().likely().responses().maxOverMean()) {
            costs.add("the busiest server gets " + times(load) + " its fair share");
        }
        // A range that reaches an overload does not show which policy is worse.
        weakness(best, own())
                .filter(weak -> comparison.of(weak.condition(), own()).overload() == Overload.NO)
                .ifPresent(weak -> costs.add(difference(weak, comparison.of(weak.condition(), own()))));
        Prediction failing = comparison.of(FAILING, best);
        if (!failing.failsNoMoreThan(comparison.of(FAILING, own()))) {
            costs.add(difference(failing, comparison.of(FAILING, own())));
        }
        return costs.isEmpty() ? "No run is clearly worse." : "The cost: " + String.join(", and ", costs) + ".";
    }
}
