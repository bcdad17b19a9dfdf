package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The choice of the requests that explain a missed threshold. */
final class ThresholdEvidence {
    private ThresholdEvidence() {}

    /** Returns the waits that explain a missed threshold, in the zone and the period that it covers. */
    static SlowOperations of(Scenario scenario, FinishedRun run, Signature signature, @Nullable Ablation ablation) {
        Optional<Threshold> missed = scenario.thresholds().stream()
                .filter(threshold -> threshold.label().equals(signature.check()))
                .findFirst();
        Threshold.Part part = missed.map(Threshold::part).orElse(Threshold.Part.WHOLE);
        Predicate<Operation> isCovered = operation -> operation.intendedAt() >= part.from()
                && operation.intendedAt() < part.until()
                && (part.zone().isEmpty() || part.zone().equals(run.history().zoneOf(operation.client())));
        String f = missed.filter(threshold -> threshold.measure().isLatency())
                .map(Threshold::f)
                .orElse(Threshold.ALL_OPERATIONS);
        List<Outage> all = part.zone().isEmpty()
                ? run.result().outages()
                : ZoneOutages.in(run.result(), part.zone()).toList();
        boolean isAverage = missed.filter(ThresholdEvidence::isAverage).isPresent();
        List<Outage> incidental = all.stream()
                .filter(outage -> isAverage && isIncidental(outage, ablation))
                .toList();
        List<Outage> outages =
                all.stream().filter(outage -> !incidental.contains(outage)).toList();
        // An outage lowers the throughput even if its requests fail without waiting.
        List<Request> typical = missed.filter(threshold -> threshold.measure().isLatency() || outages.isEmpty())
                .map(threshold ->
                        isAverage ? ofAverage(timed(threshold, run), incidental) : atPercentile(threshold, run))
                .orElse(List.of());
        if (!typical.isEmpty()) {
            Request first = typical.get(0);
            ToLongFunction<Outage> waited =
                    outage -> Math.min(outage.to(), first.endedAt()) - Math.max(outage.from(), first.dueAt());
            return outages.stream()
                    .filter(outage -> f.equals(Threshold.ALL_OPERATIONS) && waited.applyAsLong(outage) > 0)
                    .max(Comparator.comparingLong(waited))
                    .map(outage -> SlowOperations.during(outage, run))
                    .orElseGet(() -> SlowOperations.ofAll(
                            run,
                            operation -> typical.stream().anyMatch(request -> request.index() == operation.index())));
        }
        if (!f.equals(Threshold.ALL_OPERATIONS)) {
            return SlowOperations.ofAll(
                    run, isCovered.and(operation -> operation.f().equals(f)));
        }
        ToLongFunction<Outage> overlap =
                outage -> Math.min(outage.to(), part.until()) - Math.max(outage.from(), part.from());
        return outages.stream()
                .filter(outage -> overlap.applyAsLong(outage) > 0)
                .max(Comparator.comparingLong(overlap))
                .map(outage -> SlowOperations.during(outage, run))
                .orElseGet(() -> SlowOperations.ofAll(run, isCovered));
    }

    /**
     * Returns the request at a missed percentile, and the next requests that missed the limit; empty for other thresholds. The slowest
     * requests of the run can have another cause.
     */
    private static List<Request> atPercentile(Threshold threshold, FinishedRun run) {
        if (threshold.measure() != Measure.PERCENTILE || !threshold.isUpperLimit()) {
            return List.of();
        }
        List<Request> timed = timed(threshold, run);
        long value = threshold
                .statistic(LatencyDistribution.of(timed))
                .orElse(BigDecimal.ZERO)
                .longValue();
        List<Request> slow = timed.stream()
                .filter(request -> request.wasSent() && !threshold.holds(BigDecimal.valueOf(request.latency())))
                .sorted(Comparator.comparingInt(Request::index))
                .toList();
        int first = slow.stream()
                .min(Comparator.comparingLong(request -> Math.abs(request.latency() - value)))
                .map(slow::indexOf)
                .orElse(0);
        return slow.subList(first, Math.min(slow.size(), first + SlowOperations.MAX_OPERATIONS));
    }

    private static boolean isAverage(Threshold threshold) {
        return threshold.measure() == (threshold.isUpperLimit() ? Measure.MEAN : Measure.THROUGHPUT);
    }

    /** Returns whether other faults than an outage's are known to cause the miss. */
    private static boolean isIncidental(Outage outage, @Nullable Ablation ablation) {
        return ablation != null
                && ablation.faults().stream().anyMatch(fault -> ablation.implicates(fault.id()))
                && !outage.faults().isEmpty()
                && outage.faults().stream().noneMatch(ablation::implicates);
    }

    /** Returns typical requests outside the incidental outages: slower requests account for half of the total waiting time. */
    private static List<Request> ofAverage(List<Request> timed, List<Outage> incidental) {
        List<Request> slowestFirst = timed.stream()
                .filter(Request::wasSent)
                .filter(request -> incidental.stream()
                        .noneMatch(outage -> request.dueAt() < outage.to() && request.endedAt() > outage.from()))
                .sorted(Comparator.comparingLong(Request::latency).reversed())
                .toList();
        long remaining = slowestFirst.stream().mapToLong(Request::latency).sum() / 2;
        int first = 0;
        while (first < slowestFirst.size()
                && remaining > slowestFirst.get(first).latency()) {
            remaining -= slowestFirst.get(first++).latency();
        }
        return slowestFirst.stream()
                .skip(first)
                .limit(SlowOperations.MAX_OPERATIONS)
                .toList();
    }

    private static List<Request> timed(Threshold threshold, FinishedRun run) {
        Threshold.Part part = threshold.part();
        RequestLedger ledger = run.requests()
                .inZone(part.zone())
                .between(part.from() < 0 ? run.warmUp() : part.from(), part.until())
                .ledger();
        return threshold.f().equals(Threshold.ALL_OPERATIONS)
                ? ledger.timed()
                : ledger.timedByName().getOrDefault(threshold.f(), List.of());
    }
}
