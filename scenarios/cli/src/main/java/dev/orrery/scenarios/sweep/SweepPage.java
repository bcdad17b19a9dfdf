package dev.orrery.scenarios.sweep;

import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Style;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.sweep.SeedSpread.Sample;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The HTML report of a sweep. Apart from its links, it depends only on the summary, so local, merged and Spark sweeps have the same report. */
final class SweepPage {
    private static final int MAX_GROUPS = 20;

    private final Summary summary;
    private final SweepImpact impact;
    private final List<String> arguments;
    private final List<Group> stored;
    private final List<Long> worstSeeds;
    private final PageFrame page;

    /** The thresholds that the page has not stated yet. */
    private final List<Summary.Threshold> unstated;

    SweepPage(Summary summary) {
        this(summary, List.of(), List.of());
    }

    /** Creates a report that links to the run directories of some groups, and of the worst seeds, which are beside it. */
    SweepPage(Summary summary, List<Group> stored, List<Long> worstSeeds) {
        this.worstSeeds = worstSeeds;
        this.stored = stored;
        this.summary = summary;
        impact = summary.tally().impact;
        unstated = new ArrayList<>(summary.thresholds());
        SweepPlan plan = summary.plan();
        Overrides values = new Overrides(plan.overrides());
        // The last directory is named after the overrides.
        String name = values.isEmpty() ? plan.scenario() : plan.scenario().replaceFirst("/[^/]*$", "");
        arguments = new ArrayList<>(summary.tally().arguments);
        if (arguments.isEmpty()) {
            arguments.add(Library.has(name) ? name : name + ".yaml");
            arguments.addAll(ScenarioArgument.options(new Overrides(values.shown())));
        }
        page = new PageFrame("Sweep of seeds " + plan.range(), values.title(name));
    }

    String html() {
        verdict();
        groups("failures", "Failures", summary.failures(), Verdict.FAIL);
        groups("doubts", "Inconclusive runs", summary.doubts(), Verdict.INCONCLUSIVE);
        nextCommands();
        thresholds();
        worstRuns();
        kinds();
        Optional.ofNullable(summary.tally().scenario).ifPresent(scenario -> scenario.write(page));
        spreads();
        CoverageSection.write(page, summary);
        page.folded("origin", "Provenance");
        page.paragraph("Orrery " + summary.plan().inputs().version() + ", scenario SHA-256 "
                + summary.plan().inputs().sha256());
        return page.html();
    }

    private void verdict() {
        boolean passed = summary.verdict() == Verdict.PASS;
        page.verdict(
                summary.verdict(),
                passed && summary.shown() > 0
                        ? "expected failure"
                        : summary.verdict().word());
        String success = summary.shown() > 0 ? summary.expectedFailures() : "Passed " + summary.passedSeeds();
        String ending = summary.ending().words();
        page.headline((passed ? success : String.join("; ", summary.reasons()))
                + (ending.isEmpty() ? "" : "; " + ending) + ".");
        summary.warnings().forEach(page::warning);
        page.tile(
                "seeds passed",
                Format.count(summary.passed()) + " of " + Format.count(summary.seeds()),
                summary.failed() + " failed, " + summary.inconclusive() + " inconclusive"
                        + (summary.seedsWithoutFaults() == 0
                                ? ""
                                : "; " + summary.seedsWithoutFaults() + " passed without an effective fault"));
    }

    private void nextCommands() {
        SeedSpread outages = impact.spreads.get(SweepImpact.OUTAGE);
        if (!summary.failures().isEmpty() || !summary.doubts().isEmpty()) {
            page.commandsFor("All seeds");
        }
        if (summary.failures().isEmpty()) {
            if (outages != null && outages.worst().get(0).nanos() > 0) {
                page.command(
                        "Worst outage",
                        command("explain", outages.worst().get(0).seed()));
            } else {
                page.command(
                        "More seeds", command("sweep", "--seeds", Long.toString(10 * Math.max(1, summary.seeds()))));
            }
        }
        page.command(
                "Reproduce", command("sweep", "--seeds", summary.plan().range().toString()));
    }

    private void groups(String id, String heading, List<Group> groups, Verdict verdict) {
        if (!groups.isEmpty()) {
            page.lead(id, heading);
        }
        for (Group group : groups.stream().limit(MAX_GROUPS).toList()) {
            String title = group.signature().check() + " in " + Format.count(group.count(), "seed");
            List<Summary.Threshold> missed = unstated.stream()
                    .filter(row -> row.verdict() == verdict
                            && row.name().equals(group.signature().check()))
                    .toList();
            unstated.removeAll(missed);
            page.markup().element("h3", title);
            missed.forEach(row -> page.check(verdict, row.words()));
            if (missed.isEmpty()) {
                page.check(verdict, TextLayout.headline(group.message()));
            }
            page.markup().element("p", "Seeds: " + group.listed(Integer.MAX_VALUE), "class", "seeds");
            links(group);
            page.commandsFor(title);
            page.command("Reproduce", command("run", group.smallest()));
            if (verdict == Verdict.FAIL) {
                page.command("Shrink", command("shrink", group.shortest()));
                page.command("Explain", command("explain", group.shortest()));
            }
        }
        if (groups.stream().anyMatch(stored::contains)) {
            page.note(
                    "The links need the run directories, which are two levels above this report. Without them, use the Reproduce command.");
        }
        if (groups.size() > MAX_GROUPS) {
            page.note("summary.json lists " + Format.count(groups.size() - MAX_GROUPS, "more kind") + ".");
        }
    }

    private void links(Group group) {
        if (stored.contains(group)) {
            page.markup()
                    .open("p")
                    .text(
                            group.count() > group.examples().size()
                                    ? "The runs of some examples are stored. Open the run of seed"
                                    : "Open the run of seed");
            group.examples().stream()
                    .map(seed -> new Seed(seed).brief())
                    .forEach(seed -> page.markup()
                            .text(" ")
                            .element(
                                    "a",
                                    seed,
                                    "href",
                                    PageFrame.failureLink(
                                            "../../" + seed + "/" + RunFolder.REPORT,
                                            summary.plan().inputs().sha256())));
            page.markup().close();
        }
    }

    private void kinds() {
        if (impact.kinds.keySet().stream().allMatch(ImpactPeriod.NO_FAULT::equals)) {
            return;
        }
        List<Map.Entry<String, SweepImpact.Kind>> rows = new ArrayList<>(impact.kinds.entrySet());
        rows.sort(Comparator.comparing(row -> !row.getKey().equals(ImpactPeriod.NO_FAULT)));
        var table = new HtmlTable<>(rows)
                .text("fault", Map.Entry::getKey)
                .count("periods", row -> row.getValue().periods())
                .number(
                        "answered",
                        row -> RequestFigures.answered(row.getValue().requests()));
        if (rows.stream().anyMatch(row -> row.getValue().p99().nanos() > 0)) {
            table.number("worst p99 (seed)", row -> row.getValue().p99().withSeed());
        }
        table.number("worst unavailable (seed)", row -> row.getValue().outage().withSeed())
                .write(page.lead("impact", "Impact by kind of fault"));
        page.note(
                "A period is a time in which no fault starts or ends. The time after a fault has its own row only if requests failed or were slow in it.");
    }

    private void thresholds() {
        if (unstated.isEmpty() && summary.plan().goals().isEmpty()) {
            return;
        }
        page.lead("goals", "Goals and thresholds");
        for (Summary.Threshold row : unstated) {
            page.check(row.verdict(), row.name() + ": " + row.words());
        }
        new HtmlTable<>(summary.plan().goals())
                .name("goal", goal -> goal)
                .count("seeds that reached it", goal -> summary.goal(goal).runs())
                .writeIfAny(page.markup());
    }

    private void worstRuns() {
        if (!worstSeeds.isEmpty()) {
            page.lead("worst", worstSeeds.size() == 1 ? "Worst seed" : "Worst seeds");
        }
        for (long worst : worstSeeds) {
            String seed = new Seed(worst).brief();
            List<String> limits = summary.thresholds().stream()
                    .filter(row -> row.worstSeed() == worst && row.doubt() == null)
                    .map(Summary.Threshold::name)
                    .distinct()
                    .toList();
            page.markup()
                    .open("p")
                    .element("a", "Open the run of seed " + seed, "href", seed + "/" + RunFolder.REPORT)
                    .text(limits.isEmpty() ? "" : ", the worst for " + Counted.listed(limits))
                    .close()
                    .line();
        }
    }

    private void spreads() {
        if (impact.spreads.isEmpty()) {
            return;
        }
        page.section("seeds", "Results over the seeds");
        List<Line> latencies = new ArrayList<>();
        List<Plot> plots = new ArrayList<>();
        Axis seeds = Axis.percent("seeds at or below (%)");
        impact.spreads.forEach((name, spread) -> {
            Sample worst = spread.worst().get(0);
            page.tile(
                    name,
                    worst.text(),
                    worst.nanos() == 0
                            ? ""
                            : "in the worst seed, " + new Seed(worst.seed()).brief() + "; median "
                                    + spread.percentile(50));
            // The p99 has the same style as in the other charts of percentiles.
            Style style =
                    name.startsWith("p99") ? new Style.Pen(Hue.GREEN, Style.Dashes.DOTTED, Style.Mark.NONE) : null;
            Line line = new Line(name, LinePlot.Stroke.STEPS, spread.curve(), style);
            if (!name.equals(SweepImpact.OUTAGE)) {
                latencies.add(line);
            } else if (worst.nanos() > 0) {
                plots.add(new LinePlot(
                        "outages", "Longest outage by seed", Axis.close("outage (ms)"), seeds, List.of(line)));
            }
        });
        plots.add(new LinePlot("latencies", "Latency by seed", Axis.duration("latency"), seeds, latencies));
        page.charts(plots);
        new HtmlTable<>(impact.spreads.entrySet())
                .text("metric", Map.Entry::getKey)
                .count("seeds", row -> row.getValue().seeds())
                .number("median", row -> row.getValue().percentile(50))
                .number("90% of seeds", row -> row.getValue().percentile(90))
                .text(
                        "worst seeds",
                        row -> row.getValue().worst().stream()
                                .map(Sample::withSeed)
                                .distinct()
                                .collect(Collectors.joining(", ")))
                .write(page.markup());
        page.note("A run that stopped at a violation counts until then. Values with >= are lower bounds.");
    }

    private String command(String name, long seed) {
        return command(name, "--seed", new Seed(seed).brief());
    }

    private String command(String name, String option, String value) {
        return Reproduction.command(name, arguments, option, value);
    }
}
