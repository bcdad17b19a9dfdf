package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.reports.balance.Prediction.Overload;
import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.balance.Sheet.Kind;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.queueing.ServerModel;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The results of {@code balance --simulate} as sentences, a table, a chart and JSON. */
public final class SimulationReport {
    /** The name of the scenario in the report's directory. */
    public static final String SCENARIO = ProxyScenario.FILE;

    /** With fewer requests, fewer than ten of them decide p99. */
    private static final int MIN_REQUESTS = 1_000;

    private final PolicyComparison comparison;
    private final ProxyScenario scenario;
    private final Prediction baseline;
    private final LogFit fit;
    private final PoolModel pool;

    private final Headroom headroom;

    private final Map<Assumption, String> broken;

    /**
     * Presents the results of the runs.
     *
     * @param uncertainties the reasons why no threshold can pass, which also rule out a prediction
     */
    public SimulationReport(PolicyComparison comparison, List<String> uncertainties) {

        this.comparison = comparison;
        scenario = comparison.scenarios.get(0);
        pool = comparison.pool;
        headroom = Headroom.of(comparison);
        baseline = comparison.results.get(0);
        fit = new LogFit(comparison);
        broken = Assumption.brokenIn(comparison, uncertainties);
    }

    /** Returns the policy and the simulated traffic, in one line. */
    public String subject() {
        int requests = comparison.entries.size();
        long total = comparison.settings.window().total();
        return (baseline.policy().equals("hash") ? comparison.input.description() : baseline.policy()) + ", "
                + Format.count(comparison.input.placement().members().size(), "server") + ", "
                + Format.count(requests, "request") + " in "
                + Durations.brief(scenario.span())
                + (requests < total ? " (the busiest part of " + Format.count(total) + ")" : "");
    }

    /** Returns the main results: the headroom, the effects of a slow and a dead server, and the best policy, or why they are unknown. */
    public List<String> headlines() {
        List<String> lines = new ArrayList<>();
        if (comparison.rejected() > 0) {
            lines.add("The pool has no headroom: the proxy already rejected " + Format.count(comparison.rejected())
                    + " of " + Format.count(comparison.entries.size(), "request") + ".");
        }
        if (!hasModel()) {
            broken.keySet().stream()
                    .filter(assumption -> assumption != Assumption.KEYS_CAN_MOVE)
                    .forEach(assumption -> lines.add(broken.get(assumption)));
            lines.add((fit.warnings.isEmpty() ? "Therefore, the" : "The model does not fit this log, so the")
                    + (comparison.rejected() > 0 ? "" : " headroom and the") + " effects of changes are unknown.");
            return lines;
        }
        if (comparison.rejected() == 0) {
            lines.add(isReliable() ? describeHeadroom() : "The headroom is unknown.");
        }
        if (!broken.containsKey(Assumption.OPEN_ARRIVALS)) {
            lines.add("If " + comparison.victim(baseline.policy()) + " is " + ProxyScenario.SLOWDOWN + " times slower, "
                    + outcome(PolicyComparison.SLOW));
        }
        lines.addAll(
                broken.isEmpty()
                        ? List.of(
                                "If it dies, " + outcome(PolicyComparison.DEAD),
                                "If it answers " + ProxyScenario.ERROR_PERCENT + "% of its requests with 503, "
                                        + "the error rate is "
                                        + percent(errorRate(comparison.of(PolicyComparison.FAILING, baseline.policy())))
                                        + " from then on.",
                                advice())
                        : broken.values());
        return lines;
    }

    private String describeHeadroom() {
        String traffic = headroom.peak() == 1
                ? " this traffic"
                : " its peak traffic (which is " + Format.times(headroom.peak()) + " the mean)";
        String dead = headroom.withOneDead() == 0
                ? ", but requests fail with one server dead."
                : broken.containsKey(Assumption.KEYS_CAN_MOVE)
                        ? "."
                        : ", or " + growth(headroom.withOneDead()) + " with one server dead.";
        return "The pool can take " + growth(headroom.withAll()) + traffic + dead
                + fit.served.aboutIdleNodes("This counts on all servers, but no replayed request was logged for");
    }

    private String advice() {
        String best = recommended();
        if (best == null) {
            return "The runs do not show one best policy.";
        }
        boolean needsZone = best.matches("least-connections|two-choices")
                && comparison.input.group().product() == Algorithm.NGINX
                && !comparison.input.group().rules().hasZone();
        Prediction failing = comparison.of(PolicyComparison.FAILING, best);
        boolean attractsErrors = !failing.failsNoMoreThan(comparison.of(PolicyComparison.FAILING, baseline.policy()));
        return weakness(best)
                        .map(own -> "Use " + best + ". " + gain(own, comparison.of(own.condition(), best)))
                        .orElse("Keep " + best + ": it is best or nearly best with working, slow and dead servers.")
                + (attractsErrors
                        ? " However, it sends more requests to a failing server, so that the error rate is "
                                + percent(errorRate(failing)) + "."
                        : "")
                + (needsZone ? " With several nginx workers, the upstream needs a 'zone'." : "");
    }

    /** Returns the first result of the user's policy that is clearly worse than that of another policy. */
    private Optional<Prediction> weakness(String other) {
        return comparison.results.stream()
                .filter(own -> own.policy().equals(baseline.policy())
                        && !own.condition().equals(PolicyComparison.FAILING)
                        && own.isShownWorseThan(comparison.of(own.condition(), other)))
                .findFirst();
    }

    private String gain(Prediction own, Prediction better) {
        return "In the row '" + own.condition() + "', "
                + (own.failsNoMoreThan(better)
                        ? "p99 is then " + better.text(0.99) + " instead of " + own.text(0.99)
                        : "the error rate is then " + percent(errorRate(better)) + " instead of "
                                + percent(errorRate(own)))
                + ".";
    }

    private boolean hasModel() {
        return fit.warnings.isEmpty() && broken.keySet().stream().noneMatch(Assumption::decidesCapacity);
    }

    /** Returns whether a result rests on a broken assumption. The user's baseline only replays the log. */
    private boolean isWithheld(Prediction result) {
        return !result.equals(baseline) && (!hasModel() || broken.containsKey(Assumption.OPEN_ARRIVALS));
    }

    private boolean movesKeys(Prediction result) {
        return broken.containsKey(Assumption.KEYS_CAN_MOVE)
                && !(result.policy().equals(baseline.policy())
                        && List.of(PolicyComparison.BASELINE, PolicyComparison.SLOW)
                                .contains(result.condition()));
    }

    /** Returns the results for the tiles and the chart. */
    List<Prediction> claims() {
        return comparison.results.stream()
                .filter(result -> !isWithheld(result)
                        && !movesKeys(result)
                        && !result.condition().equals(PolicyComparison.FAILING))
                .toList();
    }

    private String text(Prediction result, double rank) {
        return movesKeys(result) && result.overload() != Overload.YES
                ? ">=" + Durations.brief(result.range(rank).getMin())
                : result.text(rank);
    }

    /** Returns the key numbers by their names. */
    Map<String, String> keyNumbers() {
        Map<String, String> numbers = new LinkedHashMap<>();
        numbers.put(
                "capacity / traffic",
                hasHeadroom() ? growth(headroom.withAll()) : comparison.rejected() > 0 ? "no headroom" : "unknown");
        claims().stream()
                .filter(result -> hasModel())
                .forEach(result -> numbers.putIfAbsent("p99, " + result.condition(), result.text(0.99)));
        return numbers;
    }

    private boolean isReliable() {
        return hasModel()
                && (comparison.settings.serviceTime() != null
                        || !comparison.entries.stream().allMatch(pool::hasAssumedWork));
    }

    private boolean hasHeadroom() {
        return isReliable() && comparison.rejected() == 0;
    }

    private String growth(double factor) {
        return (headroom.isBound() ? "at least " : "") + Format.times(factor);
    }

    private @Nullable String recommended() {
        return isReliable() && broken.isEmpty()
                ? comparison
                        .winner()
                        .filter(best ->
                                best.equals(baseline.policy()) || weakness(best).isPresent())
                        .orElse(null)
                : null;
    }

    /** Returns the fraction of the requests that fail while a condition holds. */
    private double errorRate(Prediction result) {
        long errors = result.likely().errors();
        // The requests before a failure have their share of the baseline's errors.
        double before = List.of(PolicyComparison.DEAD, PolicyComparison.FAILING).contains(result.condition())
                ? ProxyScenario.BEFORE_FAILURE
                : 0;
        long usual = comparison
                .of(PolicyComparison.BASELINE, result.policy())
                .likely()
                .errors();
        return Math.min(1, (errors - before * Math.min(errors, usual)) / (1 - before) / comparison.entries.size());
    }

    private String outcome(String condition) {
        Prediction result = comparison.under(condition).get(0);
        String failures =
                result.likely().errors() == 0 ? "" : "the error rate is " + percent(errorRate(result)) + ", and ";
        String lowest = "p99 is at least " + Durations.brief(result.range(0.99).getMin());
        if (result.overload() == Overload.YES) {
            return failures + "a server is overloaded, so its queue keeps growing.";
        }
        if (!pool.knowsCapacity()) {
            return failures + lowest + ". The busiest server then needs "
                    + Format.count(workersNeeded(result), "worker") + " to avoid overload.";
        }
        return failures
                + (result.overload() == Overload.NO
                        ? "p99 is " + result.text(0.99) + "."
                        : lowest + ", and a server may be overloaded.");
    }

    private static long workersNeeded(Prediction result) {
        return 1 + (long) result.likely().busyWorkers();
    }

    /** Returns the basis of the results as lines of text, by subject. */
    public Map<String, List<String>> basis() {
        Map<String, List<String>> lines = new LinkedHashMap<>();
        lines.put(
                "capacity",
                broken.keySet().stream().anyMatch(Assumption::decidesCapacity) ? List.of("unknown") : capacity());
        lines.put("fit", fit.lines);
        lines.put("proxy", List.of(proxy()));
        List<String> conditions = new ArrayList<>();
        conditions.add(comparison.victim(baseline.policy()) + " is " + ProxyScenario.SLOWDOWN
                + " times slower, or refuses connections or answers " + ProxyScenario.ERROR_PERCENT
                + "% with 503 after " + Durations.brief(scenario.failureTime()) + "; or "
                + comparison.added.name() + " is added");
        comparison.under(PolicyComparison.BASELINE).stream()
                .filter(other -> !comparison.victim(other.policy()).equals(comparison.victim(baseline.policy())))
                .forEach(other -> conditions.add("with " + other.policy() + ", the faults hit its busiest server, "
                        + comparison.victim(other.policy())));

        lines.put("conditions", conditions);
        return lines;
    }

    private List<String> capacity() {
        SimulationInput settings = comparison.settings;
        Map<String, List<String>> alike = new LinkedHashMap<>();
        for (Machine server : scenario.servers()) {
            alike.computeIfAbsent(describe(server), text -> new ArrayList<>())
                    .add(server.backend().server().name());
        }
        List<String> lines = new ArrayList<>();
        alike.forEach((text, names) ->
                lines.add((alike.size() == 1 ? "each server" : String.join(", ", names)) + ": " + text));
        if (!pool.knowsCapacity()) {
            lines.add(
                    "the throughput never levelled off, so the capacity is a bound: ranges start at ample workers (--workers)");
        }
        long assumed = comparison.entries.stream().filter(pool::hasAssumedWork).count();
        if (assumed > 0) {
            lines.add("service times of " + Format.count(assumed, "request")
                    + " are assumed to be exponential with a mean of "
                    + Durations.brief(
                            Objects.requireNonNullElse(settings.serviceTime(), PoolModel.DEFAULT_SERVICE_NANOS))
                    + " (--service-time)");
        }
        return lines;
    }

    private String describe(Machine server) {
        ServerModel model = pool.model(server.backend());
        int most = Math.min(model.most().count(), server.backend().limit());
        int fewest = Math.min(model.fewest().count(), server.backend().limit());
        String time = Durations.brief((long) scenario.serviceNanos(server)) + " per request, ";
        if (!pool.knowsCapacity(server.backend())) {
            return time + "at least " + Format.count(fewest, server.workers().isShared() ? "shared core" : "worker");
        }
        return time + (fewest < most ? fewest + " to " : "")
                + Format.count(most, server.workers().isShared() ? "shared core" : "worker") + ", "
                + Format.number(Math.round(10 * scenario.capacity(server)) / 10.0) + " requests/s";
    }

    private String proxy() {
        Map<String, String> options = comparison.input.group().rules().options();
        options.remove("policy");
        options.remove("rules");
        String sentOnce = scenario.options().get("non-idempotent");
        String configured = options.entrySet().stream()
                .map(option -> option.getKey() + " " + option.getValue())
                .collect(Collectors.joining(", "));
        return "one process, " + (options.isEmpty() ? "assumed to time out and retry as nginx does" : configured)
                + (sentOnce == null
                        ? "; every request may be retried"
                        : "; " + sentOnce + "% of the requests, such as POST, are retried only if they were not sent")
                + ", and clients wait up to " + Durations.format(scenario.patience());
    }

    /** Returns the reasons to distrust the results. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(fit.warnings);
        if (pool.isCoarse
                || comparison.entries.stream().allMatch(entry -> entry.logged().duration() < 0)) {
            warnings.add(
                    "this log shows the capacity only roughly or not at all, and even a bound assumes random arrivals within each timestamp."
                            + " A shared bottleneck or waiting clients may go unnoticed."
                            + " Log the server, and times in milliseconds:"
                            + " $upstream_addr, $msec and $request_time in nginx, or option httplog in HAProxy");
        }
        if (comparison.entries.size() < MIN_REQUESTS) {
            warnings.add("p99 is a rough estimate with only " + Format.count(comparison.entries.size(), "request"));
        }
        if (scenario.arrivals().stream().anyMatch(request -> request.key().contains("\uFFFD"))) {
            warnings.add("some keys are not valid UTF-8, so the simulation may hash them to other servers");
        }
        return warnings;
    }

    /** Returns a row for each condition and policy whose result is not withheld. */
    public Table table() {
        return sheet(comparison.results.stream().filter(row -> !isWithheld(row)).toList())
                .table(Integer.MAX_VALUE);
    }

    Sheet<Prediction> sheet() {
        return sheet(comparison.results);
    }

    private Sheet<Prediction> sheet(List<Prediction> rows) {
        return new Sheet<>("simulation", rows)
                .column("condition", "condition", Kind.TEXT, Prediction::condition)
                .column("policy", "policy", Kind.TEXT, Prediction::policy)
                .column("note", "note", Kind.TEXT, row -> row.policy().equals(baseline.policy()) ? "yours" : "")
                .text("p50", row -> text(row, 0.5))
                .text("p99", row -> text(row, 0.99))
                .raw("p50Nanos", row -> row.likely().latency().median())
                .raw("p99Nanos", row -> row.likely().p99())
                .raw("errors", row -> row.likely().errors())
                .column("errorRate", "error rate", Kind.FRACTION, this::errorRate)
                .raw("busiest", row -> row.likely().responses().mostLoaded())
                .column(
                        "maxOverMean",
                        "max/mean",
                        Kind.RATIO,
                        row -> row.likely().responses().maxOverMean())
                .raw("p50LowNanos", row -> row.range(0.5).getMin())
                .raw("p50HighNanos", row -> row.range(0.5).getMax())
                .raw("p99LowNanos", row -> row.range(0.99).getMin())
                .raw("p99HighNanos", row -> row.range(0.99).getMax())
                .raw("lowerBound", row -> !pool.knowsCapacity() || movesKeys(row))
                .raw("overload", row -> row.overload().name().toLowerCase(Locale.ROOT))
                .raw("workersNeeded", SimulationReport::workersNeeded)
                .raw("withheld", this::isWithheld);
    }

    Plot plot() {
        Map<String, List<Double>> millis = new LinkedHashMap<>();
        List<Prediction> claims = claims();
        claims.forEach(result -> millis.computeIfAbsent(result.policy(), policy -> new ArrayList<>())
                .add((pool.knowsCapacity()
                                ? result.likely().p99()
                                : result.range(0.99).getMin())
                        / 1e6));
        List<BarPlot.Group> groups = new ArrayList<>();
        millis.forEach((policy, values) ->
                groups.add(new BarPlot.Group(policy + (groups.isEmpty() ? " (yours)" : ""), values)));
        List<String> conditions = claims.stream()
                .map(Prediction::condition)
                .distinct()
                .map(condition -> condition
                        + (comparison.under(condition).stream()
                                        .anyMatch(result -> result.likely().errors() > 0)
                                ? " (with errors)"
                                : ""))
                .toList();
        DoubleSummaryStatistics range =
                millis.values().stream().flatMap(List::stream).collect(Collectors.summarizingDouble(value -> value));

        boolean isWide = range.getMin() > 0 && range.getMax() > 20 * range.getMin();
        return new BarPlot(
                "simulation",
                (!hasModel()
                                ? "No prediction: p99 of a rejected model,"
                                : pool.knowsCapacity() ? "Predicted p99" : "Lower bound of p99")
                        + " by policy"
                        + (claims.stream().anyMatch(each -> each.overload() == Overload.YES)
                                ? " (in an overload, it keeps growing)"
                                : ""),
                isWide ? Axis.logarithmic("p99 (ms, logarithmic)") : Axis.linear("p99 (ms)"),
                conditions,
                groups);
    }

    String scenario() {
        return scenario.text();
    }

    Map<String, @Nullable Object> json() {

        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("requests", comparison.entries.size());
        json.put(
                "workers",
                scenario.servers().stream().mapToInt(Machine::slots).min().orElseThrow());
        json.put("capacityKnown", pool.knowsCapacity());
        json.put("headroomIsBound", headroom.isBound());
        json.put("headroom", hasHeadroom() ? Sheet.raw(headroom.withAll()) : null);
        json.put(
                "headroomWithOneDead",
                hasHeadroom() && !broken.containsKey(Assumption.KEYS_CAN_MOVE)
                        ? Sheet.raw(headroom.withOneDead())
                        : null);
        json.put("recommendedPolicy", recommended());
        json.put("peakOverMean", Sheet.raw(headroom.peak()));
        json.put(
                "brokenAssumptions",
                broken.keySet().stream().map(Assumption::toString).toList());
        json.put("findings", headlines());
        json.put("basis", basis());
        json.put("fit", fit.json);
        json.put("results", sheet().raw("set", row -> row.likely().set()).json());
        return json;
    }
}
