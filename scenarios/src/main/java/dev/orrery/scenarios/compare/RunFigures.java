package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.compare.ComparedMeasure.Kind;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.RequestMetrics;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The measured figures of a run.
 *
 * @param isComplete whether the run reached its end; if not, only its checks count
 * @param verdict the verdict; a failure that the scenario expects counts as passed
 * @param values the figures
 * @param cutShort the names of the metrics that are only lower bounds, because the run ended first
 * @param warnings the warnings about the scenario's faults and settings
 */
record RunFigures(
        boolean isComplete,
        Verdict verdict,
        Map<ComparedMeasure, Double> values,
        List<String> cutShort,
        List<FaultWarning> warnings) {

    private static final double PERCENT = 100;

    /** The figures as a part of a comparison's state. Each value is a list: the kind of its measure, the name, and the number. */
    static final Codec<RunFigures> CODEC = Codec.object(keys -> new RunFigures(
            keys.key("complete", RunFigures::isComplete, Codec.FLAG),
            keys.key("verdict", RunFigures::verdict, Codec.word(Verdict.values(), Verdict::name)),
            keys.key(
                    "values",
                    RunFigures::values,
                    Codec.list(Codec.list(Codec.CELL)).as(RunFigures::rows, RunFigures::values)),
            Objects.requireNonNullElse(
                    keys.optional(
                            "cutShort",
                            run -> run.cutShort().isEmpty() ? null : run.cutShort(),
                            Codec.list(Codec.TEXT)),
                    List.of()),
            keys.key("warnings", RunFigures::warnings, Codec.list(ResultJson.FAULT_WARNING), List.of())));

    /** The name of the check that an exception of the program fails. */
    private static final String CRASH = "crash";

    /**
     * Measures a run.
     *
     * @param events the number of times that the system reported each event
     * @param timeout the timeout of a request in nanoseconds
     */
    static RunFigures of(FinishedRun run, Map<String, Integer> events, long timeout) {
        RunResult result = run.result();
        Map<ComparedMeasure, Double> values = new TreeMap<>();
        History history = run.history();
        long end = result.extent().virtualNanos();
        RequestMetrics requests = run.requests();
        for (LatencyFigures latency : LatencyFigures.of(requests.ledger())) {
            boolean isOfAll = latency.f().equals(LatencyFigures.ALL);
            addLatency(values, latency, isOfAll ? Kind.LATENCY : Kind.OPERATION_LATENCY, "");
        }
        OperationCounts operations = result.operations();
        for (Kind kind : List.of(Kind.THROUGHPUT, Kind.UNAVAILABLE, Kind.FAILED, Kind.UNKNOWN)) {
            requests.value(kind.measure())
                    .filter(value -> !result.hasServices())
                    .ifPresent(value -> values.put(ComparedMeasure.of(kind), value.doubleValue()));
        }
        List<String> cutShort = new ArrayList<>();
        if (requests.endsInOutage(timeout)) {
            cutShort.add(Measure.UNAVAILABLE.word());
        }
        for (String zone : history.zones().size() > 1 ? history.zones() : List.<String>of()) {
            RequestMetrics here = requests.inZone(zone);
            String where = " in zone " + zone;
            LatencyFigures.of(here.ledger()).stream()
                    .limit(1)
                    .forEach(latency -> addLatency(values, latency, Kind.ZONE_LATENCY, where));
            if (here.endsInOutage(timeout)) {
                cutShort.add(Measure.UNAVAILABLE.word() + where);
            }
            here.value(Measure.UNAVAILABLE)
                    .ifPresent(outage -> values.put(
                            new ComparedMeasure(Kind.ZONE_UNAVAILABLE, "unavailable" + where), outage.doubleValue()));
        }
        if (operations.ok() > 0) {
            values.put(ComparedMeasure.of(Kind.MESSAGES), (double) run.messagesAmongServers() / operations.ok());
        }
        LoadBalance balance = run.balance();
        if (balance != null) {
            addBalance(values, balance);
        }
        addBackends(values, run.backends());
        LockUsage lock = result.lock();
        if (lock != null) {
            addLock(values, lock, run.warmUp(), end);
        }
        if (lock instanceof Leadership leaders) {
            if (leaders.takeovers(run.warmUp(), end).stream().anyMatch(each -> each.successor() == null)) {
                cutShort.add(Measure.TAKEOVER.word());
            }
            leaders.twoLeadersSince().ifPresent(since -> cutShort.add(Measure.SEVERAL_HOLDERS.word()));
        }
        events.forEach((event, count) -> values.put(new ComparedMeasure(Kind.EVENT, event), (double) count));
        addFailures(result, values);
        boolean isExpected = result.outcome().expected() || hasExpectedFailure(result);
        Verdict verdict = isExpected ? Verdict.PASS : result.outcome().verdict();
        return new RunFigures(
                run.broken() == null, verdict, values, cutShort, result.plan().caveats());
    }

    private static void addBalance(Map<ComparedMeasure, Double> values, LoadBalance balance) {
        for (Measure measure : Measure.LIMITED) {
            Kind kind = measure == Measure.MOVED_KEYS ? Kind.MOVED_KEYS : Kind.BALANCE;
            measure.of(balance)
                    .ifPresent(value -> values.put(new ComparedMeasure(kind, measure.word()), value.doubleValue()));
        }
    }

    private static void addBackends(Map<ComparedMeasure, Double> values, List<BackendLoad> backends) {
        if (!backends.isEmpty()) {
            // These servers neither store keys nor talk to each other.
            values.remove(ComparedMeasure.of(Kind.MOVED_KEYS));
            values.remove(ComparedMeasure.of(Kind.MESSAGES));
        }
        BackendLoad.hitPercent(backends)
                .ifPresent(rate -> values.put(new ComparedMeasure(Kind.HIT_RATE, "hit rate"), rate));
    }

    private static void addLock(Map<ComparedMeasure, Double> values, LockUsage lock, long from, long until) {
        for (Measure measure : Measure.LIMITED) {
            Kind kind = measure.unit() == Measure.Unit.COUNT ? Kind.LOCK_COUNT : Kind.LOCK_TIME;
            measure.of(lock, from, until)
                    .ifPresent(value -> values.put(new ComparedMeasure(kind, measure.word()), value.doubleValue()));
        }
    }

    private static void addLatency(
            Map<ComparedMeasure, Double> values, LatencyFigures latency, Kind kind, String where) {
        String name = (latency.f().equals(LatencyFigures.ALL) ? "op" : latency.f()) + "-latency.";
        values.put(new ComparedMeasure(kind, name + "p50" + where), (double) latency.p50());
        values.put(new ComparedMeasure(kind, name + "p99" + where), (double) latency.p99());
        values.put(new ComparedMeasure(kind, name + "p999" + where), (double) latency.p999());
    }

    /** Returns whether the check failed that the scenario expects to; after that, the run went on, and others may fail too. */
    private static boolean hasExpectedFailure(RunResult result) {
        return result.checks().stream()
                .anyMatch(check -> check.verdict() == Verdict.FAIL
                        && check.name().equals(result.outcome().expect()));
    }

    private static void addFailures(RunResult result, Map<ComparedMeasure, Double> values) {
        if (result.outcome().verdict() == Verdict.FAIL) {
            values.put(ComparedMeasure.of(Kind.FAILED_RUNS), PERCENT);
        }
        for (CheckVerdict check : result.checks()) {
            if (check.verdict() == Verdict.FAIL) {
                values.put(new ComparedMeasure(Kind.CHECK, check.name() + " failed"), PERCENT);
            }
        }
        for (RunResult.Threshold threshold : result.thresholds()) {
            if (threshold.verdict() == Verdict.FAIL) {
                values.put(
                        new ComparedMeasure(Kind.THRESHOLD, threshold.name() + " " + threshold.limit() + " missed"),
                        PERCENT);
            }
        }
    }

    /** Returns the figures of a run that an exception ended without a result. */
    static RunFigures ofCrash() {
        return new RunFigures(
                false,
                Verdict.FAIL,
                Map.of(ComparedMeasure.of(Kind.FAILED_RUNS), PERCENT, new ComparedMeasure(Kind.CHECK, CRASH), PERCENT),
                List.of(),
                List.of());
    }

    private static List<List<Object>> rows(Map<ComparedMeasure, Double> values) {
        return values.entrySet().stream()
                .map(value -> List.<Object>of(
                        value.getKey().kind().name(), value.getKey().name(), value.getValue()))
                .toList();
    }

    private static Map<ComparedMeasure, Double> values(List<List<Object>> rows) {
        Map<ComparedMeasure, Double> values = new TreeMap<>();
        rows.forEach(row -> values.put(
                new ComparedMeasure(Kind.valueOf((String) row.get(0)), (String) row.get(1)),
                ((Number) row.get(2)).doubleValue()));
        return values;
    }

    /** Returns a figure; {@link Double#NaN} if there was nothing to measure. */
    double get(ComparedMeasure measure) {
        if (!isComplete && !measure.kind().isShareOfRuns()) {
            return Double.NaN;
        }
        return values.getOrDefault(measure, measure.kind().isZeroIfAbsent() ? 0 : Double.NaN);
    }
}
