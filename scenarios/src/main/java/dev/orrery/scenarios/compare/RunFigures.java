package dev.orrery.scenarios.compare;

import static dev.orrery.scenarios.Threshold.ALL_OPERATIONS;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.Threshold.Part;
import dev.orrery.scenarios.compare.ComparedMeasure.Kind;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.result.Breach;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.NoteCounter;
import dev.orrery.scenarios.run.RunMetrics;
import dev.orrery.sim.exhibit.BackendLoad;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The measured figures of a run.
 *
 * @param isComplete whether the run reached its end; if not, only its checks count
 * @param verdict the verdict; a failure that the scenario expects counts as passed
 * @param values the figures
 * @param cutShort the names of the metrics that are only lower bounds, because the run ended or its clients gave up
 * @param warnings the warnings about the scenario's faults and settings
 */
record RunFigures(
        boolean isComplete,
        Verdict verdict,
        Map<ComparedMeasure, Double> values,
        List<String> cutShort,
        List<FaultWarning> warnings) {

    private static final double PERCENT = 100;

    /** The figures as a part of a comparison's state. Each value is a list: the kind of its measure, the name, the number and the catalogue's entry. */
    static final Codec<RunFigures> CODEC = Codec.object(keys -> new RunFigures(
            keys.key("complete", RunFigures::isComplete, Codec.FLAG),
            keys.key("verdict", RunFigures::verdict, Codec.word(Verdict.values(), Verdict::name)),
            keys.key(
                    "values",
                    RunFigures::values,
                    Codec.list(Codec.list(Codec.CELL)).as(RunFigures::rows, RunFigures::values)),
            keys.optionalList("cutShort", RunFigures::cutShort, Codec.TEXT),
            keys.key("warnings", RunFigures::warnings, Codec.list(ResultJson.FAULT_WARNING), List.of())));

    private static final ComparedMeasure FAILED_RUNS = failure(Kind.FAILED_RUNS, Measure.FAILED_RUNS.word());

    /** The hit rate of a load balancer's caches, a percentage of which more is better. */
    private static final ComparedMeasure HIT_RATE = new ComparedMeasure(Kind.WHOLE_RUN, Measure.ANSWERED, "hit rate");

    /**
     * Measures a run, given the counter that observed it.
     *
     * @param givesUpSooner whether another variant has a longer timeout, beside which this run's timeouts must not look fast
     */
    static RunFigures of(FinishedRun run, NoteCounter notes, boolean givesUpSooner) {
        RunResult result = run.result();
        RunMetrics metrics = run.metrics(notes);
        Map<ComparedMeasure, Double> values = new TreeMap<>();
        List<String> cutShort = new ArrayList<>();
        compared(run, metrics, notes).forEach((metric, kind) -> {
            ComparedMeasure row = new ComparedMeasure(kind, metric.measure(), metric.label());
            Optional<BigDecimal> value = metrics.value(metric);
            value.ifPresent(known -> values.put(row, known.doubleValue()));
            if (metrics.isCutShort(metric)
                    || (givesUpSooner && value.isPresent() && metrics.isCappedByTimeout(metric, value.get()))) {
                cutShort.add(row.name());
            }
        });
        List<BackendLoad> backends = run.backends();
        if (!backends.isEmpty()) {
            // These servers do not talk to each other.
            values.keySet().removeIf(row -> row.measure().source() == Measure.Source.TRAFFIC);
        }
        BackendLoad.hitPercent(backends).ifPresent(rate -> values.put(HIT_RATE, rate));
        for (Breach breach : Breach.in(result)) {
            values.put(FAILED_RUNS, PERCENT);
            values.put(failure(breach.isCheck() ? Kind.CHECK : Kind.THRESHOLD, breach.title()), PERCENT);
        }
        // The run went on after the expected failure, so other checks may have failed too.
        Verdict verdict = Signature.fails(result, result.outcome().expect())
                ? Verdict.PASS
                : result.outcome().verdict();
        return new RunFigures(
                run.broken() == null, verdict, values, cutShort, result.plan().caveats());
    }

    /** Returns each metric of the catalogue that applies to a run, and the details by operation, zone and event. */
    private static Map<Metric, Kind> compared(FinishedRun run, RunMetrics metrics, NoteCounter notes) {
        Map<Metric, Kind> all = new LinkedHashMap<>();
        for (Measure measure : Measure.LIMITED) {
            if (run.result().hasLoad() && metrics.unmetNeed(measure).isEmpty()) {
                Metric.usual(measure, ALL_OPERATIONS, Part.WHOLE).forEach(metric -> all.put(metric, Kind.WHOLE_RUN));
            }
        }

        for (String f : run.requests().ledger().timedByName().keySet()) {
            Metric.usual(Measure.PERCENTILE, f, Part.WHOLE)
                    .forEach(metric -> all.putIfAbsent(metric, Kind.OPERATION_LATENCY));
        }
        List<String> zones = run.history().zones();
        for (String zone : zones.size() > 1 ? zones : List.<String>of()) {
            Part part = new Part(zone, Part.WHOLE.from(), Part.WHOLE.until());
            for (Measure measure : List.of(Measure.PERCENTILE, Measure.UNAVAILABLE)) {
                Metric.usual(measure, ALL_OPERATIONS, part).forEach(metric -> all.put(metric, Kind.ZONE));
            }
        }
        notes.events().forEach(event -> all.put(Metric.ofEvent(event), Kind.EVENT));
        return all;
    }

    private static ComparedMeasure failure(Kind kind, String name) {
        return new ComparedMeasure(kind, Measure.FAILED_RUNS, name);
    }

    /** Returns the figures of a run that an exception ended without a result. */
    static RunFigures ofCrash() {
        Map<ComparedMeasure, Double> values =
                Map.of(FAILED_RUNS, PERCENT, failure(Kind.CHECK, Signature.CRASH), PERCENT);
        return new RunFigures(false, Verdict.FAIL, values, List.of(), List.of());
    }

    private static List<List<Object>> rows(Map<ComparedMeasure, Double> values) {
        return values.entrySet().stream()
                .map(value -> List.<Object>of(
                        value.getKey().kind().name(),
                        value.getKey().name(),
                        value.getValue(),
                        value.getKey().measure().name()))
                .toList();
    }

    private static Map<ComparedMeasure, Double> values(List<List<Object>> rows) {
        Map<ComparedMeasure, Double> values = new TreeMap<>();
        rows.forEach(row -> values.put(
                new ComparedMeasure(
                        Kind.valueOf((String) row.get(0)), Measure.valueOf((String) row.get(3)), (String) row.get(1)),
                ((Number) row.get(2)).doubleValue()));
        return values;
    }

    /** Returns a figure; {@link Double#NaN} if there was nothing to measure. */
    double get(ComparedMeasure measure) {
        if (!isComplete && !measure.kind().isShareOfRuns()) {
            return Double.NaN;
        }
        boolean isZeroIfAbsent = measure.kind().isShareOfRuns() || measure.kind() == Kind.EVENT;
        return values.getOrDefault(measure, isZeroIfAbsent ? 0 : Double.NaN);
    }
}
