package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunDetails;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.measure.MetricValues;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The choice of the requests that explain a missed threshold. */
final class ThresholdEvidence {
    private ThresholdEvidence() {}

    /** Returns the waits that explain a missed threshold, in the zone and the period that it covers. */
    static SlowOperations.Choice of(Threshold missed, FinishedRun run, @Nullable Ablation ablation) {
        MetricValues metrics = run.measured().metrics();
        Metric limited = missed.metric();
        String zone = run.result().thresholds().stream()
                .filter(each -> each.name().equals(limited.label()))
                .flatMap(each -> Stream.ofNullable(each.zone()))
                .findFirst()
                .orElse(limited.part().zone());
        Threshold.Part part = limited.part().inZone(zone);
        Threshold threshold = missed.on(new Metric(
                limited.name(),
                limited.kind(),
                limited.kind().isLatency() ? metrics.operation(limited) : limited.f(),
                part));
        RequestLedger ledger = metrics.requests(threshold.metric()).ledger();
        List<Request> requests = worst(threshold, ledger, run, ablation);
        List<Outage> outages = part.zone().isEmpty()
                ? run.result().outages()
                : ZoneOutages.in(run.result(), part.zone()).toList();
        Optional<Outage> cause;
        if (threshold.metric().kind() == MetricKind.UNAVAILABLE || requests.isEmpty()) {
            cause = outages.stream()
                    .filter(outage -> overlap(outage, ledger) > 0)
                    .max(Comparator.comparingLong(outage -> overlap(outage, ledger)));
        } else if (threshold.metric().kind().isShare()
                || threshold.metric().kind().isLatency()) {
            RunDetails details = run.result().details();
            List<Request> offending = offending(threshold, ledger);
            List<Outage> partial = details.partialOutages().stream()
                    .filter(outage -> part.zone().isEmpty() && 2 * overlap(outage, ledger) > outage.length())
                    .toList();
            cause = mainCause(
                            outages.stream()
                                    .filter(outage -> !details.isChanceGap(outage))
                                    .toList(),
                            offending)
                    .or(() -> mainCause(partial, offending));
        } else {
            cause = mainCause(outages, requests);
        }
        return cause.filter(outage -> limited.f().equals(Threshold.ALL_OPERATIONS))
                .map(outage -> SlowOperations.Choice.during(outage, run))
                .orElseGet(() -> SlowOperations.Choice.ofAll(
                        run, operation -> requests.stream().anyMatch(request -> request.index() == operation.index())));
    }

    private static long overlap(Outage outage, RequestLedger ledger) {
        return Math.min(outage.to(), ledger.until()) - Math.max(outage.from(), ledger.from());
    }

    /** Returns the requests that count against a limit: the missed requests, or those that were slower than a latency may be. */
    private static List<Request> offending(Threshold threshold, RequestLedger ledger) {
        return ledger.only(request -> threshold.metric().kind().isLatency()
                        ? !threshold.holds(BigDecimal.valueOf(request.latency()))
                        : request.missed())
                .due();
    }

    /** Returns the outage in which most of some requests waited; empty unless at least half of them waited in any. The outages are in the order of time. */
    private static Optional<Outage> mainCause(List<Outage> outages, List<Request> requests) {
        Map<Outage, Long> waited = new LinkedHashMap<>();
        requests.forEach(request ->
                outages
                        .subList(
                                Bisection.first(
                                        outages.size(), i -> outages.get(i).to() > request.dueAt()),
                                outages.size())
                        .stream()
                        .takeWhile(outage -> request.endedAt() > outage.from())
                        .max(Comparator.comparingLong(Outage::length))
                        .ifPresent(outage -> waited.merge(outage, 1L, Long::sum)));
        return 2 * waited.values().stream().mapToLong(Long::longValue).sum() < requests.size()
                ? Optional.empty()
                : waited.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Returns the failed and then the slowest requests up to a missed percentile, preferring those during a necessary fault. */
    private static List<Request> worst(
            Threshold threshold, RequestLedger ledger, FinishedRun run, @Nullable Ablation ablation) {

        // The requests above a percentile can have another cause.
        long slowest = threshold.metric().kind() == MetricKind.PERCENTILE
                ? threshold
                        .metric()
                        .statistic(LatencyDistribution.of(
                                MetricValues.timed(ledger, threshold.metric().f())))
                        .orElseThrow()
                        .longValue()
                : Long.MAX_VALUE;
        List<ExecutedFault> necessary = run.faults().stream()
                .filter(fault -> ablation != null && ablation.implicates(fault.id()))
                .toList();
        Comparator<Request> order = Comparator.comparing(
                        (Request request) -> threshold.metric().kind().isShare() && request.missed())
                .thenComparing(request -> necessary.stream()
                        .anyMatch(fault -> fault.at() <= request.endedAt() && fault.activeUntil() >= request.dueAt()))
                .thenComparingLong(Request::latency);
        return ledger.due().stream()
                .filter(request -> request.wasSent()
                        && request.latency() <= slowest
                        && List.of(Threshold.ALL_OPERATIONS, request.name())
                                .contains(threshold.metric().f()))
                .sorted(order.reversed())
                .limit(SlowOperations.MAX_OPERATIONS)
                .toList();
    }
}
