package dev.orrery.reports.balance;

import dev.orrery.reports.balance.PolicyComparison.Result;
import dev.orrery.reports.balance.Sheet.Kind;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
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
    private final Result baseline;
    private final LogFit fit;

    /** Presents the results of the runs. */
    public SimulationReport(PolicyComparison comparison) {
        this.comparison = comparison;
        scenario = comparison.scenario;
        baseline = comparison.results.get(0);
        fit = new LogFit(comparison);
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

    /** Returns the main results, with a sentence for a slow server and a sentence for a dead server. */
    public List<String> headlines() {
        Result slow = under(PolicyComparison.SLOW).get(0);
        Result dead = under(PolicyComparison.DEAD).get(0);
        String alternative = under(PolicyComparison.SLOW).stream()
                .filter(other ->
                        other.errors() <= slow.errors() && other.p99() < (1 - PolicyComparison.TOLERANCE) * slow.p99())
                .min(Comparator.comparingLong(Result::p99))
                .map(best -> ", or to " + Durations.brief(best.p99()) + " with " + best.policy())
                .orElse("");
        return List.of(
                "If " + baseline.responses().mostLoaded() + " is " + ProxyScenario.SLOWDOWN + " times slower, "
                        + (slow.errors() == 0 ? "" : failures(slow) + " and ") + "p99 goes from "
                        + Durations.brief(baseline.p99()) + " to " + Durations.brief(slow.p99()) + alternative + ".",
                "If it dies, " + failures(dead) + " and p99 is " + Durations.brief(dead.p99())
                        + ". Both results assume " + Format.count(scenario.workers(), "worker") + " per server.");
    }

    private String failures(Result result) {
        return result.errors() == 0
                ? "no request fails"
                : Format.percent((double) result.errors() / comparison.entries.size()) + " of requests fail";
    }

    private List<Result> under(String condition) {
        return comparison.results.stream()
                .filter(result -> result.condition().equals(condition))
                .toList();
    }

    /** Returns the basis of the results as lines of text, by subject. */
    public Map<String, List<String>> basis() {
        Map<String, List<String>> lines = new LinkedHashMap<>();
        lines.put("capacity", capacity());
        lines.put("fit", fit.lines);
        lines.put("proxy", List.of(proxy()));
        List<String> conditions = new ArrayList<>();
        conditions.add(baseline.responses().mostLoaded() + " is " + ProxyScenario.SLOWDOWN
                + " times slower, or refuses connections after " + Durations.brief(scenario.failureTime()) + "; or "
                + comparison.added.name() + " is added");
        under(PolicyComparison.BASELINE).stream()
                .filter(other -> !comparison.victim(other.policy()).equals(comparison.victim(baseline.policy())))
                .forEach(other -> conditions.add("with " + other.policy() + ", the faults hit its busiest server, "
                        + comparison.victim(other.policy())));
        conditions.add("caches start empty and keep every key, and a miss costs no time");
        lines.put("conditions", conditions);
        return lines;
    }

    private List<String> capacity() {
        SimulationInput settings = comparison.settings;
        boolean weighted = comparison.input.placement().members().list().stream()
                        .map(node -> node.weight())
                        .distinct()
                        .count()
                > 1;
        List<String> lines = new ArrayList<>();
        lines.add(Format.count(scenario.workers(), "worker") + " per server" + (weighted ? ", scaled by weight" : "")
                + (settings.workers() != null
                        ? ""
                        : ": assumed, as the fewest that add at most 10% to p50 and p99 (--workers)"));
        long assumed =
                comparison.entries.stream().filter(comparison::hasAssumedWork).count();
        if (assumed < comparison.entries.size()) {
            lines.add("service times are the logged times, including any queueing (--service-time)");
        }
        if (assumed > 0) {
            lines.add("service times of " + Format.count(assumed, "request")
                    + " are assumed to be exponential with a mean of "
                    + Durations.brief(
                            Objects.requireNonNullElse(settings.serviceTime(), PolicyComparison.DEFAULT_SERVICE_NANOS))
                    + " (--service-time)");
        }
        return lines;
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
        List<String> omitted = new ArrayList<>(comparison.input.group().rules().omitted());
        if (comparison.input.then() != null) {
            omitted.add("--then");
        }
        if (!omitted.isEmpty()) {
            warnings.add("the simulation ignores " + ControlCharacters.escape(String.join(", ", omitted)));
        }
        if (comparison.entries.size() < MIN_REQUESTS) {
            warnings.add("p99 is a rough estimate with only " + Format.count(comparison.entries.size(), "request"));
        }
        if (scenario.arrivals().stream().anyMatch(request -> request.key().contains("\uFFFD"))) {
            warnings.add("some keys are not valid UTF-8, so the simulation may hash them to other servers");
        }
        return warnings;
    }

    /** Returns a row for each condition and policy. */
    public Table table() {
        return sheet().table(Integer.MAX_VALUE);
    }

    Sheet<Result> sheet() {
        return new Sheet<>("simulation", comparison.results)
                .column("condition", "condition", Kind.TEXT, Result::condition)
                .column("policy", "policy", Kind.TEXT, Result::policy)
                .column("note", "note", Kind.TEXT, result -> result.policy().equals(baseline.policy()) ? "yours" : "")
                .column(
                        "p50Nanos",
                        "p50",
                        Kind.DURATION,
                        result -> result.latency().median())
                .column("p99Nanos", "p99", Kind.DURATION, Result::p99)
                .column("errors", "errors", Kind.COUNT, Result::errors)
                .column("hitRate", "cache hits", Kind.FRACTION, Result::hitRate)
                .column(
                        "busiest",
                        "busiest server",
                        Kind.TEXT,
                        result -> result.responses().mostLoaded())
                .column(
                        "maxOverMean",
                        "its load",
                        Kind.RATIO,
                        result -> result.responses().maxOverMean());
    }

    Plot plot() {
        Map<String, List<Double>> millis = new LinkedHashMap<>();
        comparison.results.forEach(result -> millis.computeIfAbsent(result.policy(), policy -> new ArrayList<>())
                .add(result.p99() / 1e6));
        List<BarPlot.Group> groups = new ArrayList<>();
        millis.forEach((policy, values) ->
                groups.add(new BarPlot.Group(policy + (groups.isEmpty() ? " (yours)" : ""), values)));
        List<String> conditions = comparison.results.stream()
                .map(Result::condition)
                .distinct()
                .map(condition -> condition
                        + (under(condition).stream().anyMatch(result -> result.errors() > 0) ? " (with errors)" : ""))
                .toList();
        LongSummaryStatistics range =
                comparison.results.stream().mapToLong(Result::p99).summaryStatistics();
        boolean isWide = range.getMin() > 0 && range.getMax() > 20 * range.getMin();
        return new BarPlot(
                "simulation",
                "Simulated p99 latency by policy",
                isWide ? Axis.logarithmic("p99 (ms, logarithmic)") : Axis.linear("p99 (ms)"),
                conditions,
                groups);
    }

    String scenario() {
        return scenario.text();
    }

    Map<String, Object> json() {
        List<Map<String, @Nullable Object>> results = sheet().json();
        for (int i = 0; i < results.size(); i++) {
            results.get(i).put("set", comparison.results.get(i).set());
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("requests", comparison.entries.size());
        json.put("workers", scenario.workers());
        json.put("basis", basis());
        json.put("fit", fit.json);
        json.put("results", results);
        return json;
    }
}
