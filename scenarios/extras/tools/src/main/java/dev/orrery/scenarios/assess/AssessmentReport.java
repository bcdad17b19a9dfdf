package dev.orrery.scenarios.assess;

import dev.orrery.reports.document.JsonText;
import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.page.Verdicts;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.assess.Mitigation.Effect;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.time.Durations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An assessment as an HTML report and as JSON.
 *
 * @param reproduce the command that reproduces the assessment
 * @param reproduction returns the command that reproduces a finding's first failure
 * @param notes sentences about the inputs, such as the settings that were taken from configuration files
 */
public record AssessmentReport(
        Assessment assessment,
        Scenario cluster,
        String reproduce,
        Function<Finding, String> reproduction,
        List<String> notes) {
    /** The name of the JSON document. */
    public static final String FILE = "assessment.json";

    private static final double NANOS_PER_SECOND = 1e9;

    /** Writes the JSON document and the HTML report. */
    public void write(Path directory) throws FolderException {
        try (Draft draft = Draft.begin(directory, OutputKind.SUMMARY)) {
            draft.write(FILE, json());
            draft.write(RunFolder.REPORT, page());
            draft.commit();
        }
    }

    private String page() {
        AssessmentText text = new AssessmentText(assessment);
        String conclusion = (assessment.isInterrupted() ? "interrupted: " : "") + text.conclusion();
        PageFrame page = new PageFrame("Assessment", cluster.name());
        page.verdict(assessment.verdict(), assessment.verdict().word());
        page.headline(conclusion.substring(0, 1).toUpperCase(Locale.ROOT) + conclusion.substring(1) + ".");
        page.tile(
                "failure modes tested",
                Format.count(assessment.tested().size()),
                "of " + assessment.modes().size());
        page.tile("with a violation", Format.count(assessment.breaches().size()), "of a check or a threshold");

        page.tile("mitigations", Format.count(assessment.mitigations().size()), "settings that helped");
        List<Finding> run = findingsWithRuns();
        Table modes = new Table(
                "situations",
                "Client impact by failure mode",
                AssessmentText.COLUMNS,
                run.stream().map(text::row).toList());
        HtmlTable.of(modes)
                .markup(
                        "guarantees",
                        (cell, row) -> guarantees(cell, run.get(modes.rows().indexOf(row))))
                .write(page.lead(modes.name(), modes.title()));
        page.note(text.limits());
        addViolations(page);
        Table helps = new Table(
                "helps", "Mitigations", List.of("setting", "effect", "failure mode", "change"), mitigations(text));
        page.remainder(
                plots(run), Stream.of(helps).filter(table -> !table.rows().isEmpty()), settings());
        addSkipped(page);
        for (Mitigation mitigation : assessment.mitigations()) {
            page.command(
                    "Try " + mitigation.remedy().words(),
                    reproduce + " " + mitigation.remedy().options());
        }
        page.command("Reproduce", reproduce);
        return page.html();
    }

    private static void guarantees(Markup cell, Finding finding) {
        if (finding.isInconclusive()) {
            Verdicts.badge(cell, Verdict.INCONCLUSIVE, "unknown");
        } else if (finding.failures().isEmpty()) {
            cell.text("held");
        } else {
            Verdicts.badge(cell, Verdict.FAIL, "violated");
        }
    }

    private void addViolations(PageFrame page) {
        if (!assessment.breaches().isEmpty()) {
            new HtmlTable<>(assessment.breaches())
                    .text("failure mode", breach -> breach.mode().name())
                    .number(
                            "seeds",
                            breach -> breach.failures().size() + " of "
                                    + breach.samples().size())
                    .text("example", breach -> String.join(". ", reasons(breach)))
                    .write(page.lead("broken", "Violated guarantees"));
            assessment
                    .breaches()
                    .forEach(
                            breach -> page.command("Violation: " + breach.mode().name(), reproduction.apply(breach)));
        }
    }

    private void addSkipped(PageFrame page) {
        List<FailureMode> skipped = assessment.modes().stream()
                .map(Finding::mode)
                .filter(mode -> mode.subject() == null)
                .toList();
        if (!skipped.isEmpty()) {
            new HtmlTable<>(skipped)
                    .text("failure mode", FailureMode::name)
                    .text("evidence", mode -> mode.evidence().words())
                    .prose("reason", FailureMode::reason)
                    .write(page.section("skipped", "Failure modes without a result"));
        }
    }

    private static List<String> reasons(Finding breach) {
        return List.copyOf(breach.failures().get(0).violations().values());
    }

    private List<List<String>> mitigations(AssessmentText text) {
        List<List<String>> rows = new ArrayList<>();
        for (Mitigation mitigation : assessment.mitigations()) {
            String setting = mitigation.remedy().words();
            for (boolean gains : List.of(true, false)) {
                mitigation
                        .effects(gains)
                        .forEach(effect -> rows.add(List.of(
                                setting,
                                gains ? "better" : "worse",
                                effect.without().mode().name(),
                                text.change(effect))));
            }
            if (mitigation.effects(false).isEmpty()) {
                rows.add(List.of(setting, "worse", "", text.noCost()));
            }
        }
        assessment.rejected().forEach((setting, why) -> rows.add(List.of(setting, "not advised", "", why)));
        return rows;
    }

    private List<String> settings() {
        List<String> settings = new ArrayList<>();
        if (!cluster.description().isBlank()) {
            settings.add(cluster.description());
        }
        settings.add("The system is " + cluster.system().provider().name() + ", with "
                + Format.count(cluster.system().serverCount(), "server") + ".");
        settings.addAll(notes);
        settings.add("Long faults last " + Durations.format(assessment.timing().fault()) + ".");
        settings.add("Each result is the mean of "
                + Format.count(assessment.baseline().samples().size(), "run") + ", except for the worst outage.");
        settings.add(
                "Unavailable is the longest time in which no request succeeded, or no write. Writes-lost counts the acknowledged"
                        + " writes that the cluster no longer has at the end.");
        return settings;
    }

    /** Returns the charts. They omit outages that last until the fault ends, because their length is arbitrary. */
    private static List<Plot> plots(List<Finding> run) {
        List<Plot> plots = new ArrayList<>();
        addPlot(
                plots,
                "outages",
                "Longest outage, where the cluster recovers by itself",
                "seconds",
                run.stream()
                        .filter(finding ->
                                finding.worst(Sample::outage) >= AssessmentText.NO_OUTAGE && finding.stuck() == 0)
                        .toList(),
                sample -> sample.outage() / NANOS_PER_SECOND);
        addPlot(
                plots,
                "lost",
                "Acknowledged writes that were lost",
                "writes",
                run.stream().filter(finding -> finding.worst(Sample::lost) > 0).toList(),
                Sample::lost);
        return plots;
    }

    private static void addPlot(
            List<Plot> plots,
            String name,
            String title,
            String unit,
            List<Finding> findings,
            ToDoubleFunction<Sample> metric) {
        if (!findings.isEmpty()) {
            plots.add(new BarPlot(
                    name,
                    title,
                    Axis.linear(unit),
                    findings.stream().map(finding -> finding.mode().name()).toList(),
                    List.of(
                            BarPlot.Group.of("mean", findings, finding -> finding.mean(metric)),
                            BarPlot.Group.of("worst", findings, finding -> finding.worst(metric))),
                    null));
        }
    }

    /** Returns the JSON document. Durations are in nanoseconds, and errors in percent. */
    public String json() {
        AssessmentText text = new AssessmentText(assessment);
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-assessment");
        json.put("v", 2);
        json.put("scenario", cluster.name());
        json.put("verdict", assessment.verdict().word());
        json.put("interrupted", assessment.isInterrupted());
        json.put("limits", text.limits());
        json.put("notes", notes);
        json.put("faultNanos", assessment.timing().fault());
        json.put("situations", findingsWithRuns().stream().map(this::situation).toList());
        json.put(
                "skipped",
                assessment.modes().stream()
                        .filter(finding -> finding.mode().subject() == null)
                        .map(finding -> {
                            Map<String, Object> skipped = named(finding);
                            skipped.put("evidence", finding.mode().evidence().words());
                            skipped.put("reason", finding.mode().reason());
                            return skipped;
                        })
                        .toList());
        json.put("breaches", assessment.breaches().stream().map(this::breach).toList());
        json.put("helps", effects(true, text));
        json.put("costs", effects(false, text));
        json.put("notAdvised", assessment.rejected());
        json.put("reproduce", reproduce);
        return JsonText.of(json);
    }

    private static Map<String, Object> named(Finding finding) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("if", finding.mode().name());
        return json;
    }

    private static @Nullable Long nanos(double duration) {
        return Double.isNaN(duration) ? null : (Long) Math.round(duration);
    }

    private static Map<String, Object> withMetrics(Map<String, Object> json, Finding finding) {
        double lost = finding.mean(Sample::lost);
        json.put("unavailableNanos", nanos(finding.mean(Sample::outage)));
        json.put("longestNanos", nanos(finding.worst(Sample::outage)));
        json.put("untilFaultEnds", finding.stuck() > 0);
        json.put("writesLost", Double.isNaN(lost) ? null : (Double) lost);
        json.put("p99Nanos", nanos(finding.mean(Sample::latency)));
        return json;
    }

    private Map<String, Object> situation(Finding finding) {
        Map<String, Object> json = named(finding);
        Subject subject = finding.mode().subject();
        json.put("set", subject == null ? List.of() : subject.overrides().shown());
        json.put("evidence", AssessmentText.evidence(finding).words());
        json.put("runs", finding.samples().size());
        withMetrics(json, finding).put("errors", finding.errorsBeyond(assessment.baseline()));
        json.put("broken", finding.broken());
        return json;
    }

    private Map<String, Object> breach(Finding breach) {
        Map<String, Object> json = named(breach);
        json.put("seeds", breach.failures().size());
        json.put("reasons", reasons(breach));
        json.put("reproduce", reproduction.apply(breach));
        return json;
    }

    /** Returns an object for each mitigation and each failure mode in which it has gains, or costs. */
    private List<Map<String, Object>> effects(boolean gains, AssessmentText text) {
        List<Map<String, Object>> all = new ArrayList<>();
        for (Mitigation mitigation : assessment.mitigations()) {
            mitigation.effects(gains).stream()
                    .collect(Collectors.groupingBy(Effect::with, LinkedHashMap::new, Collectors.toList()))
                    .forEach((with, effects) -> {
                        Map<String, Object> json = named(with);
                        json.put("set", mitigation.remedy().set());
                        json.put("setting", mitigation.remedy().setting());
                        json.put("changes", effects.stream().map(text::change).toList());
                        all.add(withMetrics(json, with));
                    });
        }
        return all;
    }

    private List<Finding> findingsWithRuns() {
        return assessment.all().stream()
                .filter(finding -> !finding.samples().isEmpty())
                .toList();
    }
}
