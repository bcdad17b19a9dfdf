package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;

import dev.orrery.reports.balance.Prediction.Overload;
import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.balance.Sheet.Kind;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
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

    private final PolicyAdvice advice;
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
        baseline = comparison.baseline();
        advice = new PolicyAdvice(comparison);
        fit = new LogFit(comparison);
        broken = Assumption.brokenIn(comparison, uncertainties);
    }

    /** Returns the policy and the simulated traffic, in one line. */
    public String subject() {
        int requests = comparison.replayed.size();
        long total = comparison.settings.window().total();
        return (baseline.policy().equals("hash") ? comparison.input.description() : baseline.policy()) + ", "
                + Format.count(comparison.input.placement().members().size(), "server") + ", "
                + Format.count(requests, "request") + " in "
                + Durations.brief(scenario.span())
                + (requests == total
                        ? ""
                        : (comparison.caches == null ? " (the busiest" : " (a") + " part of " + Format.count(total)
                                + ")");
    }

    /** Returns the main results: the headroom, the effect of each change, and the best policy, or why they are unknown. */
    public List<String> headlines() {
        return sentences(effects());
    }

    /** Returns the main results that the {@linkplain #whatIfTable table of changes} does not show. */
    public List<String> conclusion() {
        return sentences(List.of());
    }

    private List<String> sentences(List<String> effects) {
        List<String> lines = new ArrayList<>();
        if (comparison.rejected() > 0) {
            lines.add("The pool has no headroom: the proxy already rejected " + Format.count(comparison.rejected())
                    + " of " + Format.count(comparison.replayed.size(), "request") + ".");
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
        lines.addAll(effects);
        originAfterFailure().ifPresent(lines::add);
        comparison.under(PolicyComparison.PLANNED).stream()
                .filter(_ -> broken.isEmpty())
                .map(this::describePlan)
                .forEach(lines::add);
        lines.addAll(
                !broken.isEmpty()
                        ? broken.values()
                        : List.of(
                                isReliable()
                                        ? advice.text()
                                        : "The log has no durations, so the runs do not show one best policy."));
        return lines;
    }

    private List<String> effects() {
        List<String> lines = new ArrayList<>();
        if (!broken.containsKey(Assumption.OPEN_ARRIVALS)) {
            lines.add("If " + victim() + " is " + ProxyScenario.SLOWDOWN + " times slower, "
                    + outcome(PolicyComparison.SLOW));
        }
        if (broken.isEmpty()) {
            lines.add("If it dies, " + outcome(PolicyComparison.DEAD));
            lines.add("If it answers " + ProxyScenario.ERROR_PERCENT + "% of its requests with 503, the error rate is "
                    + percent(comparison.errorRate(comparison.of(PolicyComparison.FAILING, baseline.policy())))
                    + " from then on.");
        }
        return lines;
    }

    private String victim() {
        return comparison.victim(baseline.policy());
    }

    private String describePlan(Prediction planned) {
        List<OriginRequests.Point> curve = comparison.originLoad(planned);
        return "After the planned change, "
                + (curve.isEmpty()
                        ? outcome(PolicyComparison.PLANNED)
                        : "the hit rate is " + planned.hits().text() + " instead of "
                                + baseline.hits().text() + ", and " + describeStart(curve) + ".");
    }

    private static String describeStart(List<OriginRequests.Point> curve) {
        return "the origin load is " + Format.times(curve.getFirst().load()) + " over the first "
                + Durations.brief(curve.getFirst().nanos());
    }

    private Optional<String> originAfterFailure() {
        Prediction dead = comparison.of(PolicyComparison.DEAD, baseline.policy());
        // In an outage, few requests reach the origin.
        List<OriginRequests.Point> curve =
                isWithheld(dead) || comparison.errorRate(dead) > 0.5 ? List.of() : comparison.originLoad(dead);
        return curve.size() < 2
                ? Optional.empty()
                : Optional.of("If " + victim() + " dies, " + describeStart(curve) + ", and "
                        + Format.times(curve.getLast().load()) + " over "
                        + Durations.brief(curve.getLast().nanos()) + ".");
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

    boolean hasModel() {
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

    /** Returns whether a result has more hits than the log, whose hits and misses cannot be told apart, so that the gain in latency is understated. */
    private boolean isUpperBound(Prediction result) {
        return comparison.caches != null
                && !comparison.caches.knowsServers()
                && result.hits().hitRate()
                        > comparison
                                        .of(
                                                PolicyComparison.BASELINE,
                                                comparison.logged().name())
                                        .hits()
                                        .hitRate()
                                + HitRateReport.CLEAR_GAIN;
    }

    private String text(Prediction result, ToLongFunction<Run> latency) {
        if (isUpperBound(result) && result.overload() == Overload.NO) {
            return "<=" + Durations.brief(result.range(latency).getMax());
        }
        return movesKeys(result) && result.overload() != Overload.YES
                ? ">=" + Durations.brief(result.range(latency).getMin())
                : result.text(latency);
    }

    /** Returns the key numbers by their names. */
    Map<String, String> keyNumbers() {
        Map<String, String> numbers = new LinkedHashMap<>();
        numbers.put(
                "capacity / traffic",
                hasHeadroom() ? growth(headroom.withAll()) : comparison.rejected() > 0 ? "no headroom" : "unknown");
        if (comparison.caches != null) {
            numbers.put("hit rate", baseline.hits().text());
        }
        claims().stream()
                .filter(result -> hasModel() && isOwn(result))
                .forEach(result -> numbers.putIfAbsent("p99, " + result.condition(), result.text(Run::p99)));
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
        return isReliable() && broken.isEmpty() ? advice.best().orElse(null) : null;
    }

    /** Returns the present hit rate and the hit rate after a planned change, each by the words for its time. */
    Map<String, CacheReplay.Result> hitRates() {
        Map<String, CacheReplay.Result> results = new LinkedHashMap<>();
        if (comparison.caches != null) {
            results.put("", baseline.hits());
            comparison
                    .under(PolicyComparison.PLANNED)
                    .forEach(planned -> results.put(" after the change", planned.hits()));
        }
        return results;
    }

    /** Returns the reason why no simulated result can decide a threshold, if there is one. */
    Optional<String> doubt() {
        return comparison.results.stream().anyMatch(this::isWithheld)
                ? Optional.of("the hit rate of a bounded load needs a simulation, whose prediction is withheld")
                : Optional.empty();
    }

    private String outcome(String condition) {
        Prediction result = comparison.under(condition).get(0);
        String failures = result.likely().errors() == 0
                ? ""
                : "the error rate is " + percent(comparison.errorRate(result)) + ", and ";
        String lowest =
                "p99 is at least " + Durations.brief(result.range(Run::p99).getMin());
        if (result.overload() == Overload.YES) {
            return failures + "a server is overloaded, so its queue keeps growing.";
        }
        if (!pool.knowsCapacity()) {
            return failures + lowest + ". The busiest server then needs "
                    + Format.count(workersNeeded(result), "worker") + " to avoid overload.";
        }
        return failures
                + (result.overload() == Overload.NO
                        ? "p99 is " + text(result, Run::p99) + "."
                        : lowest + ", and a server may be overloaded.");
    }

    private static long workersNeeded(Prediction result) {
        return 1 + (long) result.likely().busyWorkers();
    }

    /** Returns the basis of the results as lines of text, by subject. */
    public Map<String, List<String>> basis() {
        SimulationBasis basis = new SimulationBasis(comparison);
        Map<String, List<String>> lines = new LinkedHashMap<>();
        lines.put(
                "capacity",
                broken.keySet().stream().anyMatch(Assumption::decidesCapacity) ? List.of("unknown") : basis.capacity());
        lines.put("caches", basis.caches());
        lines.put("fit", fit.lines);
        lines.put("proxy", List.of(basis.proxy()));
        lines.put("conditions", basis.conditions());
        lines.values().removeIf(List::isEmpty);
        return lines;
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
        if (comparison.replayed.size() < MIN_REQUESTS) {
            warnings.add("p99 is a rough estimate with only " + Format.count(comparison.replayed.size(), "request"));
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

    /** Returns the user's policy under each condition, a planned change, and the other policies, as far as they are not withheld. */
    List<Prediction> whatIfs() {
        Stream<Prediction> changes = comparison.results.stream()
                .filter(row -> row.policy().equals(baseline.policy())
                        || row.condition().equals(PolicyComparison.PLANNED));
        return Stream.concat(
                        changes,
                        comparison.under(PolicyComparison.BASELINE).stream().skip(1))
                .filter(row -> !isWithheld(row))
                .toList();
    }

    /** Returns the change that one of the {@link #whatIfs} stands for. */
    String name(Prediction row) {
        return switch (row.condition()) {
            case PolicyComparison.SLOW -> victim() + " is " + ProxyScenario.SLOWDOWN + "x slower";
            case PolicyComparison.DEAD -> victim() + " dies";
            case PolicyComparison.FAILING -> victim() + " fails " + ProxyScenario.ERROR_PERCENT + "%";
            case PolicyComparison.ADDED -> comparison.added.name() + " joins";
            case PolicyComparison.PLANNED -> row.condition();
            default -> row.equals(baseline) ? "no change" : comparison.describe(row.policy());
        };
    }

    /** Returns a row for each single change: a fault, another server, the planned change, or another policy. */
    public Table whatIfTable() {
        return withResults(new Sheet<>("what-if", whatIfs()).text("what if", this::name))
                .table(Integer.MAX_VALUE);
    }

    /** Adds the columns that people read. */
    private Sheet<Prediction> withResults(Sheet<Prediction> sheet) {
        sheet.column(
                "maxOverMean",
                "max/mean",
                Kind.RATIO,
                row -> row.likely().responses().maxOverMean());
        if (comparison.caches != null) {
            sheet.text("hit rate", row -> row.hits().text())
                    .raw("hitRate", row -> row.hits().hitRate())
                    .raw("coldMisses", Prediction::cold)
                    .column("originLoad", "origin load", Kind.RATIO, this::originLoad);
        }
        return sheet.text("mean", row -> text(row, Run::mean))
                .text("p50", row -> text(row, Run::p50))
                .text("p99", row -> text(row, Run::p99))
                .column("errorRate", "error rate", Kind.FRACTION, comparison::errorRate);
    }

    private @Nullable Double originLoad(Prediction row) {
        List<OriginRequests.Point> curve = comparison.originLoad(row);
        return curve.isEmpty() ? null : (Double) curve.getLast().load();
    }

    private Sheet<Prediction> sheet(List<Prediction> rows) {
        Sheet<Prediction> sheet = new Sheet<>("simulation", rows)
                .column("condition", "condition", Kind.TEXT, Prediction::condition)
                .column("policy", "policy", Kind.TEXT, Prediction::policy)
                .column("note", "note", Kind.TEXT, row -> isOwn(row) ? "yours" : "")
                .raw("p50Nanos", row -> row.likely().p50())
                .raw("p99Nanos", row -> row.likely().p99())
                .raw("errors", row -> row.likely().errors())
                .raw("errorRate", comparison::errorRate)
                .raw("busiest", row -> row.likely().responses().mostLoaded())
                .raw("maxOverMean", row -> row.likely().responses().maxOverMean())
                .raw("p50LowNanos", row -> row.range(Run::p50).getMin())
                .raw("p50HighNanos", row -> row.range(Run::p50).getMax())
                .raw("p99LowNanos", row -> row.range(Run::p99).getMin())
                .raw("p99HighNanos", row -> row.range(Run::p99).getMax())
                .raw("lowerBound", row -> !pool.knowsCapacity() || movesKeys(row))
                .raw("overload", row -> row.overload().name().toLowerCase(Locale.ROOT))
                .raw("workersNeeded", SimulationReport::workersNeeded)
                .raw("withheld", this::isWithheld)
                .raw("upperBound", this::isUpperBound)
                .raw("meanNanos", row -> row.likely().mean())
                .raw("meanLowNanos", row -> row.range(Run::mean).getMin())
                .raw("meanHighNanos", row -> row.range(Run::mean).getMax());
        return withResults(sheet);
    }

    private boolean isOwn(Prediction row) {
        return row.policy().equals(baseline.policy()) && !row.condition().equals(PolicyComparison.PLANNED);
    }

    SimulationPlots plots() {
        return new SimulationPlots(comparison, this);
    }

    String scenario() {
        return comparison.scenarioText();
    }

    Map<String, @Nullable Object> json() {

        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("requests", comparison.replayed.size());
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
        json.put(
                "results",
                sheet().raw("set", this::set)
                        .raw("originLoadOverTime", this::curve)
                        .json());
        return json;
    }

    /** Returns the values that make the written scenario reproduce a row; null if it lacks the row's keys or warm caches. */
    private @Nullable List<String> set(Prediction row) {
        return comparison.caches != null || row.condition().equals(PolicyComparison.PLANNED)
                ? null
                : row.likely().set();
    }

    private List<Map<String, @Nullable Object>> curve(Prediction row) {
        return new Sheet<>("origin-load", comparison.originLoad(row))
                .raw("nanos", OriginRequests.Point::nanos)
                .raw("originLoad", OriginRequests.Point::load)
                .json();
    }
}
