package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;

import dev.orrery.reports.balance.Prediction.Overload;
import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The results of {@code balance --simulate} as sentences. */
public final class SimulationText {
    /** With fewer requests, fewer than ten of them decide p99. */
    private static final int MIN_REQUESTS = 1_000;

    private final KnownResults known;
    private final PolicyComparison comparison;
    private final ProxyScenario scenario;
    private final Prediction baseline;
    private final PoolModel pool;
    private final PolicyAdvice advice;
    private final Headroom headroom;

    SimulationText(KnownResults known, PolicyAdvice advice, Headroom headroom) {
        this.known = known;
        this.advice = advice;
        this.headroom = headroom;
        comparison = known.comparison();
        scenario = comparison.scenarios.getFirst();
        baseline = comparison.baseline();
        pool = comparison.pool;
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

    /** Returns the main results that the {@linkplain SimulationTables#whatIf table of changes} does not show. */
    public List<String> conclusion() {
        return sentences(List.of());
    }

    private List<String> sentences(List<String> effects) {
        List<String> lines = new ArrayList<>();
        if (comparison.rejected() > 0) {
            lines.add("The pool has no headroom: the proxy already rejected " + Format.count(comparison.rejected())
                    + " of " + Format.count(comparison.replayed.size(), "request") + ".");
        }
        if (!known.hasModel()) {
            known.broken().keySet().stream()
                    .filter(assumption -> assumption != Assumption.KEYS_CAN_MOVE)
                    .forEach(assumption -> lines.add(known.broken().get(assumption)));
            lines.add((known.fit().warnings.isEmpty() ? "Therefore, the" : "The model does not fit this log, so the")
                    + (comparison.rejected() > 0 ? "" : " headroom and the") + " effects of changes are unknown.");
            return lines;
        }
        if (comparison.rejected() == 0) {
            lines.add(known.isReliable() ? describeHeadroom() : "The headroom is unknown.");
        }
        lines.addAll(effects);
        originAfterFailure().ifPresent(lines::add);
        comparison.under(PolicyComparison.PLANNED).stream()
                .filter(_ -> known.broken().isEmpty())
                .map(this::describePlan)
                .forEach(lines::add);
        lines.addAll(
                !known.broken().isEmpty()
                        ? known.broken().values()
                        : List.of(
                                known.isReliable()
                                        ? advice.text()
                                        : "The log has no durations, so the runs do not show one best policy."));
        return lines;
    }

    private List<String> effects() {
        List<String> lines = new ArrayList<>();
        if (!known.broken().containsKey(Assumption.OPEN_ARRIVALS)) {
            lines.add("If " + victim() + " is " + ProxyScenario.SLOWDOWN + " times slower, "
                    + outcome(PolicyComparison.SLOW));
        }
        if (known.broken().isEmpty()) {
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
                known.isWithheld(dead) || comparison.errorRate(dead) > 0.5 ? List.of() : comparison.originLoad(dead);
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
                : known.broken().containsKey(Assumption.KEYS_CAN_MOVE)
                        ? "."
                        : ", or " + growth(headroom.withOneDead()) + " with one server dead.";
        return "The pool can take " + growth(headroom.withAll()) + traffic + dead
                + known.fit()
                        .served
                        .aboutIdleNodes("This counts on all servers, but no replayed request was logged for");
    }

    /** Returns the key numbers by their names. */
    Map<String, String> keyNumbers() {
        Map<String, String> numbers = new LinkedHashMap<>();
        numbers.put(
                "capacity / traffic",
                known.hasHeadroom()
                        ? growth(headroom.withAll())
                        : comparison.rejected() > 0 ? "no headroom" : "unknown");
        if (comparison.caches != null) {
            numbers.put("hit rate", baseline.hits().text());
        }
        known.claims().stream()
                .filter(result -> known.hasModel() && comparison.isOwn(result))
                .forEach(result -> numbers.putIfAbsent("p99, " + result.condition(), result.text(Run::p99)));
        return numbers;
    }

    private String growth(double factor) {
        return (headroom.isBound() ? "at least " : "") + Format.times(factor);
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
                    + Format.count(result.workersNeeded(), "worker") + " to avoid overload.";
        }
        return failures
                + (result.overload() == Overload.NO
                        ? "p99 is " + known.text(result, Run::p99) + "."
                        : lowest + ", and a server may be overloaded.");
    }

    /** Returns the basis of the results as lines of text, by subject. */
    public Map<String, List<String>> basis() {
        SimulationBasis basis = new SimulationBasis(comparison);
        Map<String, List<String>> lines = new LinkedHashMap<>();
        lines.put(
                "capacity",
                known.broken().keySet().stream().anyMatch(Assumption::decidesCapacity)
                        ? List.of("unknown")
                        : basis.capacity());
        lines.put("caches", basis.caches());
        lines.put("fit", known.fit().lines);
        lines.put("proxy", List.of(basis.proxy()));
        lines.put("conditions", basis.conditions());
        lines.values().removeIf(List::isEmpty);
        return lines;
    }

    /** Returns the reasons to distrust the results. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(known.fit().warnings);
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
}
