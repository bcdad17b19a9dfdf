package dev.orrery.scenarios.sweep;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.measure.RequestLatencies;
import dev.orrery.scenarios.sweep.SeedSpread.Sample;
import dev.orrery.sim.request.RequestCounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The impact on the clients in all runs of a sweep: by seed, and by kind of fault. */
final class SweepImpact {
    static final String OUTAGE = "longest outage";

    /** A period with several kinds of fault cannot be attributed to any of them. */
    static final String OVERLAP = "overlapping kinds";

    /** The periods of one kind of fault, with their requests and their worst values. */
    record Kind(long periods, RequestCounts requests, Sample p99, Sample outage) {
        static final Codec<Kind> CODEC = Codec.object(keys -> new Kind(
                keys.key("periods", Kind::periods, Codec.NUMBER),
                keys.key("requests", Kind::requests, ResultJson.REQUEST_COUNTS),
                keys.key("p99", Kind::p99, Sample.CODEC),
                keys.key("outage", Kind::outage, Sample.CODEC)));

        Kind plus(Kind other) {
            return new Kind(
                    periods + other.periods,
                    requests.plus(other.requests),
                    p99.worse(other.p99),
                    outage.worse(other.outage));
        }
    }

    final Map<String, SeedSpread> spreads = new TreeMap<>();
    final Map<String, Kind> kinds = new TreeMap<>();

    void add(FinishedRun run, long seed) {
        ImpactTable table = run.impact();
        // Standbys of a leader election are meant to wait, and a job sends nothing between its periods.
        boolean showsWaits = run.result().lock() == null;
        for (ImpactPeriod period : table.periods()) {
            if (period.effective()) {
                String kind = period.kinds().size() > 1 ? OVERLAP : period.kindLabel();
                kinds.merge(
                        kind,
                        new Kind(
                                1,
                                period.requests(),
                                Sample.of(showsWaits ? period.p99() : null, seed),
                                Sample.of(period.unavailable(), seed)),
                        Kind::plus);
            }
        }
        if (run.isUntested()) {
            // A run without its faults would make them look harmless.
            return;
        }
        table.periods().stream()
                .map(period -> Sample.of(period.unavailable(), seed))
                .reduce(Sample::worse)
                .ifPresent(longest -> spread(OUTAGE).add(longest));
        String operation = table.operation();
        RequestLatencies latencies = run.requests().latencies(MeasuredRequests.thresholdName(operation));
        String name = " latency" + (operation.equals(LatencyFigures.ALL) ? "" : " of " + operation);
        for (int percent : showsWaits ? List.of(50, 99) : List.<Integer>of()) {
            latencies
                    .percentile(percent / 100.0)
                    .map(value -> table.latency(operation, value.nanos()))
                    .ifPresent(value -> spread("p" + percent + name).add(Sample.of(value, seed)));
        }
    }

    /** Returns the seed with the longest outage, or else with the highest p99; empty if no run measured either. */
    Optional<Long> worstSeed() {
        return Stream.of(OUTAGE, "p99")
                .flatMap(name -> spreads.entrySet().stream()
                        .filter(spread -> spread.getKey().startsWith(name)))
                .map(spread -> spread.getValue().worst().getFirst())
                .filter(worst -> worst.nanos() > 0)
                .map(Sample::seed)
                .findFirst();
    }

    void add(SweepImpact others) {
        others.spreads.forEach((name, values) -> spread(name).add(values));
        others.kinds.forEach((name, kind) -> kinds.merge(name, kind, Kind::plus));
    }

    private SeedSpread spread(String name) {
        return spreads.computeIfAbsent(name, missing -> new SeedSpread());
    }
}
