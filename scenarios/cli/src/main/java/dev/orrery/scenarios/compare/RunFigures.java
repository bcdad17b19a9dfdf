package dev.orrery.scenarios.compare;

import static dev.orrery.scenarios.Threshold.ALL_OPERATIONS;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.OwnMetrics;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.Threshold.Part;
import dev.orrery.scenarios.compare.ComparedMeasure.Kind;
import dev.orrery.scenarios.result.Breach;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.judge.ThresholdCheck;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.measure.MetricValues;
import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.sim.exhibit.Leadership;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The measured figures of a run.
 *
 * @param isComplete whether the run reached its end; if not, only its checks count
 * @param verdict the verdict; a failure that the scenario expects counts as passed
 * @param values the metrics
 * @param verdicts the verdict of each check and threshold, and a failure of the whole run if any of them failed
 * @param warnings the warnings about the scenario's faults and settings
 */
record RunFigures(
        boolean isComplete,
        Verdict verdict,
        Map<ComparedMeasure, Measured> values,
        Map<ComparedMeasure, Verdict> verdicts,
        List<FaultWarning> warnings) {

    private static final Codec<Verdict> VERDICT = Codec.word(Verdict.values(), Verdict::name);

    private static final Codec<BigDecimal> NUMBER = Codec.TEXT.as(BigDecimal::toString, BigDecimal::new);

    private static final Codec<Measured> VALUE = Codec.object(keys -> new Measured(
            keys.key("number", Measured::value, NUMBER),
            keys.key("lowest", Measured::lowest, NUMBER),
            keys.key("highest", Measured::highest, NUMBER),
            keys.key("atLeast", Measured::atLeast, Codec.FLAG),
            ""));

    /** The figures as a part of a comparison's state. */
    static final Codec<RunFigures> CODEC = Codec.object(keys -> new RunFigures(
            keys.key("complete", RunFigures::isComplete, Codec.FLAG),
            keys.key("verdict", RunFigures::verdict, VERDICT),
            keys.key("values", RunFigures::values, byMeasure(VALUE)),
            keys.key("verdicts", RunFigures::verdicts, byMeasure(VERDICT)),
            keys.key("warnings", RunFigures::warnings, Codec.list(ResultJson.WARNING))));

    private static final ComparedMeasure FAILED_RUNS = failure(Kind.FAILED_RUNS, MetricKind.FAILED_RUNS.word());

    /** Measures a run, given the counter that observed it. */
    static RunFigures of(FinishedRun run, NoteRecorder notes, Verdict verdict, Limits limits) {
        RunResult result = run.result();
        MetricValues metrics = run.measured().metrics(notes);
        Map<ComparedMeasure, Measured> values = new TreeMap<>();
        compared(run, metrics, notes)
                .forEach((metric, kind) -> metrics.noticeable(metric)
                        .ifPresent(value ->
                                values.put(new ComparedMeasure(kind, metric.kind(), metric.label()), stored(value))));
        if (!run.backends().isEmpty()) {
            // These servers do not talk to each other.
            values.keySet().removeIf(row -> row.measure().source() == MetricKind.Source.TRAFFIC);
        }

        MeasuredRun measured = run.measured();
        MeasuredRun observed = new MeasuredRun(measured.played(), measured.requests(), measured.lock(), metrics);
        limits.all().stream()
                .filter(limit -> !limit.expectsHarm())
                .forEach(limit -> putLimited(values, limit, observed));
        return new RunFigures(run.broken() == null, verdict, values, verdicts(result, verdict), result.findings());
    }

    /** Gives a limited metric the value that its threshold sees, which is the worst zone's. */
    private static void putLimited(Map<ComparedMeasure, Measured> values, Threshold limit, MeasuredRun run) {
        String name = Limits.nameOf(limit);
        MetricKind kind = limit.metric().kind();
        // An event has a value only in the seeds in which it occurred, and must be the same metric in the others.
        ComparedMeasure metric = values.keySet().stream()
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElse(new ComparedMeasure(
                        kind == MetricKind.EVENT && limit.metric().part().equals(Part.WHOLE)
                                ? Kind.EVENT
                                : Kind.ONLY_LIMITED,
                        kind,
                        name));
        Optional.ofNullable(ThresholdCheck.of(limit, run).found())
                .ifPresent(value -> values.put(metric, stored(value)));
    }

    /** Returns a value as the state of a comparison stores it, so that a resumed comparison has the same result. */
    private static Measured stored(Measured value) {
        return new Measured(value.value(), value.lowest(), value.highest(), value.atLeast(), "");
    }

    private static Map<ComparedMeasure, Verdict> verdicts(RunResult result, Verdict verdict) {
        Map<ComparedMeasure, Verdict> verdicts = new TreeMap<>();
        boolean isIdle = verdict == Verdict.INCONCLUSIVE && result.operations().ok() == 0;
        for (CheckVerdict check : result.checks()) {
            if (!result.details().notGuaranteed().containsKey(check.name()) && !StandingCheck.isDoubt(check.name())) {
                verdicts.put(
                        failure(Kind.CHECK, Breach.title(check.name())),
                        passedUnless(
                                isIdle || (check.verdict() == Verdict.INCONCLUSIVE && check.notExercised() == null)));
            }
        }
        // A result lists these only if they fail. Without any other check, a run is inconclusive.
        Stream.of(Signature.CRASH, Breach.title(StandingCheck.NO_EXCEPTION.text()))
                .forEach(name -> verdicts.put(
                        failure(Kind.CHECK, name), passedUnless(result.checks().isEmpty())));
        result.thresholds()
                .forEach(limit -> verdicts.put(
                        failure(Kind.THRESHOLD, Breach.title(limit)),
                        passedUnless(limit.verdict() == Verdict.INCONCLUSIVE && limit.notExercised() == null)));
        for (Breach breach : Breach.in(result)) {
            verdicts.put(FAILED_RUNS, Verdict.FAIL);
            verdicts.put(failure(breach.isCheck() ? Kind.CHECK : Kind.THRESHOLD, breach.title()), Verdict.FAIL);
        }
        return verdicts;
    }

    private static Verdict passedUnless(boolean isUndecided) {
        return Verdict.PASS.inDoubtIf(isUndecided);
    }

    /** Returns each metric of the catalogue that applies to a run, and the details by operation, zone and event. */
    private static Map<Metric, Kind> compared(FinishedRun run, MetricValues metrics, NoteRecorder notes) {
        Map<Metric, Kind> all = new LinkedHashMap<>();
        // The standbys of a leader election are meant to wait, and a job has its own metrics.
        String main =
                run.result().lock() != null ? "" : run.measured().requests().mainOperation();
        for (MetricKind measure : MetricKind.LIMITED) {
            // The wait for a lock has the name of its operation.
            boolean isNamedBelow = measure.isLatency() && !main.equals(LatencyFigures.ALL);
            if (!isNamedBelow
                    && run.result().hasLoad()
                    && metrics.unmetNeed(measure).isEmpty()) {
                Metric.usual(measure, ALL_OPERATIONS, Part.WHOLE).forEach(metric -> all.put(metric, Kind.WHOLE_RUN));
            }
        }
        if (run.result().lock() instanceof Leadership) {
            all.replaceAll((metric, kind) -> metric.kind() == MetricKind.ANSWERED ? Kind.LEADER_REQUESTS : kind);
        }
        for (String f : run.measured().requests().ledger().timedByName().keySet()) {
            Metric.usual(MetricKind.PERCENTILE, f, Part.WHOLE)
                    .forEach(metric ->
                            all.putIfAbsent(metric, f.equals(main) ? Kind.WHOLE_RUN : Kind.OPERATION_LATENCY));
        }
        List<String> zones = run.history().zones();
        for (String zone : zones.size() > 1 ? zones : List.<String>of()) {
            Part part = new Part(zone, Part.WHOLE.from(), Part.WHOLE.until());
            for (MetricKind measure : List.of(MetricKind.PERCENTILE, MetricKind.UNAVAILABLE)) {
                Metric.usual(measure, ALL_OPERATIONS, part).forEach(metric -> all.put(metric, Kind.ZONE));
            }
        }
        notes.events().forEach(event -> all.put(Metric.ofEvent(event), Kind.EVENT));
        Scenario scenario = run.executedScenario();
        if (OwnMetrics.existIn(scenario.system().provider())) {
            // A limit decides whether a metric is a duration.
            Map<String, Metric> own = new TreeMap<>();
            metrics.own().usual().forEach(metric -> own.put(metric.name(), metric));
            scenario.thresholds().stream()
                    .filter(limit -> limit.metric().kind().source() == MetricKind.Source.OWN)
                    .forEach(limit -> own.put(limit.metric().name(), limit.metric()));
            own.values().forEach(metric -> all.put(metric, Kind.OWN));
        }
        return all;
    }

    static ComparedMeasure failure(Kind kind, String name) {
        return new ComparedMeasure(kind, MetricKind.FAILED_RUNS, name);
    }

    /** Returns the figures of a run that an exception ended without a result. */
    static RunFigures ofCrash() {
        Map<ComparedMeasure, Verdict> verdicts =
                Map.of(FAILED_RUNS, Verdict.FAIL, failure(Kind.CHECK, Signature.CRASH), Verdict.FAIL);
        return new RunFigures(false, Verdict.FAIL, Map.of(), verdicts, List.of());
    }

    private static <T> Codec<Map<ComparedMeasure, T>> byMeasure(Codec<T> value) {
        Codec<Map.Entry<ComparedMeasure, T>> entry = Codec.object(keys -> Map.entry(
                new ComparedMeasure(
                        keys.key("kind", each -> each.getKey().kind(), Codec.word(Kind.values(), Kind::name)),
                        keys.key(
                                "measure",
                                each -> each.getKey().measure(),
                                Codec.word(MetricKind.values(), MetricKind::name)),
                        keys.key("name", each -> each.getKey().name(), Codec.TEXT)),
                keys.key("value", Map.Entry::getValue, value)));
        return Codec.list(entry)
                .as(
                        map -> List.copyOf(new TreeMap<>(map).entrySet()),
                        entries -> entries.stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey, Map.Entry::getValue, (one, other) -> other, TreeMap::new)));
    }

    /**
     * Returns a value; empty if there was nothing to measure. For a check or a threshold, it is this run's contribution to the percentage of
     * failed runs, which is only a lower bound if the run did not decide it.
     */
    Optional<Measured> get(ComparedMeasure measure) {
        Kind kind = measure.kind();
        if (kind.isShareOfRuns()) {
            Verdict own = verdicts.getOrDefault(measure, passedUnless(kind != Kind.FAILED_RUNS));
            return Optional.of(new Measured(own == Verdict.FAIL ? 100 : 0, own == Verdict.INCONCLUSIVE));
        }
        return Optional.ofNullable(values.getOrDefault(measure, kind == Kind.EVENT ? new Measured(0, false) : null))
                .filter(value -> isComplete);
    }

    /** Returns the value of the metric with a name; empty if there was nothing to measure. */
    Optional<Measured> named(String name) {
        return values.keySet().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .flatMap(this::get);
    }

    /** Returns the verdict of all checks, or of all thresholds. */
    Verdict verdictOf(Kind kind) {
        return Verdict.worst(verdicts.entrySet().stream()
                        .filter(each -> each.getKey().kind() == kind)
                        .map(Map.Entry::getValue))
                .inDoubtIf(!isComplete);
    }
}
