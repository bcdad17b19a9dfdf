package dev.orrery.scenarios.compare;

import dev.orrery.reports.document.JsonText;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestCounts;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of a scenario on several systems, with the same seed. */
public record SystemComparison(Scenario scenario, Seed seed, List<SystemResult> results) {
    private static final List<String> HEADING = List.of(
            "system", "verdict", "ok", "failed", "unknown", "unavailable", "p50", "p99", "p99.9", "messages/op");

    /** Keeps a copy of the list. */
    public SystemComparison {
        results = List.copyOf(results);
    }

    /** Returns the lines of a table with a row for each system. */
    public List<String> table() {
        return TextLayout.table(HEADING, rows(), 2);
    }

    private List<List<String>> rows() {
        return results.stream().map(SystemComparison::row).toList();
    }

    private static List<String> row(SystemResult result) {
        RunResult run = result.run();
        LatencyFigures latency = run.requests().latency(LatencyFigures.ALL).orElse(null);
        RequestCounts counts = run.requests().counts();
        Double messages = result.messagesPerCommit();
        return List.of(
                run.system().name(),
                run.outcome().verdict().word(),
                Format.count(counts.ok()),
                Format.count(counts.failedOrLate()),
                Format.count(counts.unknown()),
                run.impact().outage(result.unavailable()).text(),
                latency == null
                        ? "-"
                        : run.impact().latency(latency.f(), latency.p50()).text(),
                latency == null
                        ? "-"
                        : run.impact().latency(latency.f(), latency.p99()).text(),
                latency == null
                        ? "-"
                        : run.impact().latency(latency.f(), latency.p999()).text(),
                messages == null ? "-" : String.format(Locale.ROOT, "%.2f", messages));
    }

    /** Writes the HTML report to a run directory with the given name, and returns its path. */
    public Path write(Path base, String name, String reproduce) throws FolderException {
        try (RunFolder folder = RunFolder.begin(base, name, seed)) {
            folder.write(RunFolder.REPORT, out -> out.append(page(reproduce)));
            folder.finish();
            return folder.path().resolve(RunFolder.REPORT);
        }
    }

    /**
     * Returns a page with the table, and with throughput and latency of all systems in one chart each.
     *
     * @param reproduce the command that repeats the comparison
     */
    private String page(String reproduce) {
        String systems =
                results.stream().map(each -> each.run().system().name()).collect(Collectors.joining(" and "));
        PageFrame page = new PageFrame("Comparison", scenario.name() + " on " + systems);
        List<Verdict> verdicts = results.stream()
                .map(result -> result.run().outcome().againstExpectation())
                .toList();
        int passed = Collections.frequency(verdicts, Verdict.PASS);
        Verdict verdict = Verdict.worst(verdicts.stream());
        page.verdict(verdict, verdict.word());
        page.headline(passed + " of " + Format.count(results.size(), "system")
                + (scenario.expectedFailure().isPresent() ? " failed as expected" : " passed") + " with seed "
                + seed.brief() + ".");
        page.note(scenario.description());
        page.command("Reproduce", reproduce);
        page.lead(new Table("systems", "Comparison", HEADING, rows()));
        page.remainder(
                plots(),
                Stream.of(),
                List.of(
                        "The scenario and the seed are the same: clients send the same requests at the same"
                                + " times, and faults that target a role hit the node that has the role.",
                        "messages/op counts the messages between servers per completed operation, including"
                                + " heartbeats and elections."));
        return page.html();
    }

    private List<Plot> plots() {
        return List.of(
                new LinePlot(
                        "answered",
                        "Completed operations",
                        Axis.linear("time (s)"),
                        Axis.linear("operations per second"),
                        results.stream().map(SystemResult::throughput).toList(),
                        results.stream().map(SystemResult::faults).toList()),
                VariantCurves.latencyPlot(
                        results.stream().map(SystemResult::latencies).toList()));
    }

    /** Returns the results as a JSON document. */
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-comparison");
        json.put("v", 1);
        json.put("scenario", scenario.name());
        json.put("seed", seed.toString());
        json.put("runs", results.stream().map(SystemComparison::json).toList());
        return JsonText.of(json);
    }

    private static Map<String, Object> json(SystemResult result) {
        RunResult run = result.run();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("system", run.system().name());
        json.put("verdict", run.outcome().verdict().word());
        json.put("ok", run.operations().ok());
        json.put("fail", run.operations().fail());
        json.put("unknown", run.operations().info() + run.operations().open());
        json.put("unavailableNanos", result.unavailable());
        for (LatencyFigures latency : run.latency()) {
            if (latency.f().equals(LatencyFigures.ALL)) {
                Map<String, Object> percentiles = new LinkedHashMap<>();
                percentiles.put("p50", latency.p50());
                percentiles.put("p99", latency.p99());
                percentiles.put("p999", latency.p999());
                json.put("latencyNanos", percentiles);
            }
        }
        json.put("messages", result.messages());
        json.put("messagesPerCommit", result.messagesPerCommit());
        json.put("requests", ResultJson.REQUESTS.json(run.requests()));
        return json;
    }
}
