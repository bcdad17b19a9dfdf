package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.page.StudyPage;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.scenarios.assess.Assessment;
import dev.orrery.scenarios.assess.Assessment.Finding;
import dev.orrery.scenarios.assess.Assessment.Help;
import dev.orrery.scenarios.assess.Breach;
import dev.orrery.scenarios.assess.Remedy;
import dev.orrery.scenarios.document.JsonText;
import dev.orrery.scenarios.document.ReleasedNames;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The assessment of a cluster as text, as a page and as JSON.
 *
 * @param reproduction returns the command that shows a broken promise
 */
public record AssessmentSummary(Assessment assessment, Function<Breach, String> reproduction, StatusSymbols symbols) {
    private static final List<String> FINDINGS =
            List.of("failure mode", "mean outage", "worst outage", "p99", "errors");
    private static final List<String> HELPS = List.of("failure mode", "mitigation", "mean outage", "p99");
    private static final String PROMISES = "guarantees";
    private static final double NANOS_PER_SECOND = 1e9;
    private static final String TO = " → ";

    /** Returns the table, the broken promises, and the changes that help. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(TextLayout.table(FINDINGS, rows(), 1));
        for (Breach breach : assessment.breaches()) {
            lines.add("");
            lines.add(TextLayout.INDENT + symbols.fail() + " " + when(breach) + ", in " + share(breach) + " seeds");
            breach.reasons().forEach(reason -> lines.add(TextLayout.field("", reason)));
            lines.add(TextLayout.field("reproduce", reproduction.apply(breach)));
        }
        Map<Remedy, List<Help>> helps = assessment.helps().stream()
                .collect(Collectors.groupingBy(Help::remedy, LinkedHashMap::new, Collectors.toList()));
        helps.forEach((remedy, all) -> {
            lines.add("");
            lines.add(TextLayout.field("mitigation", remedy.words()));
            all.forEach(help -> lines.add(TextLayout.field("", sentence(help))));
            if (!remedy.setting().isEmpty()) {
                lines.add(TextLayout.field("", "to try it: " + Overrides.OPTION + " " + remedy.set()));
            }
        });
        return lines;
    }

    private String when(Breach breach) {
        boolean isUsual =
                breach.failure().variant().equals(assessment.findings().get(0).variant());
        return (isUsual ? "in the " : "if ") + breach.situation();
    }

    private String share(Breach breach) {
        return breach.failure().seeds() + " of " + assessment.seeds();
    }

    /** Returns the last line: the verdict, and the worst that clients notice. */
    public String verdict(Verdict verdict) {
        String words = words(verdict);
        return switch (verdict) {
                    case PASS -> symbols.success("PASSED");
                    case FAIL -> symbols.failure("FAILED");
                    case INCONCLUSIVE -> symbols.uncertain("INCONCLUSIVE");
                }
                + "  " + words;
    }

    private String words(Verdict verdict) {
        List<Finding> situations =
                assessment.findings().subList(1, assessment.findings().size());
        Finding worst = situations.stream()
                .max(Comparator.comparingDouble(Finding::longest))
                .orElseThrow();
        String outage = "; worst outage " + duration(worst.longest()) + ", if "
                + worst.variant().name();
        String count = Numbers.count(situations.size(), "failure mode");
        return switch (verdict) {
                    case PASS -> "all guarantees held in " + count;
                    case FAIL -> broken();
                    case INCONCLUSIVE -> "no run failed, but some had no verdict";
                }
                + outage;
    }

    /** Returns the first situation in which promises were broken, which may be the usual state. */
    private String broken() {
        int others = assessment.breaches().size() - 1;
        return "guarantees violated " + when(assessment.breaches().get(0))
                + (others == 0 ? "" : ", and in " + Numbers.count(others, "more failure mode"));
    }

    private static String sentence(Help help) {
        List<String> row = row(help);
        return row.get(0) + ": " + (help.keepsPromises() ? "all guarantees hold; " : "") + row.get(2)
                + " mean outage, p99 " + row.get(3);
    }

    private List<List<String>> rows() {
        return assessment.findings().stream().map(AssessmentSummary::row).toList();
    }

    private static List<String> row(Finding finding) {
        return List.of(
                finding.variant().name(),
                duration(finding.unavailable()),
                duration(finding.longest()),
                duration(finding.latency()),
                percent(finding.errors()));
    }

    private static List<String> row(Help help) {
        Finding without = help.without();
        Finding with = help.with();
        return List.of(
                without.variant().name(),
                help.remedy().words(),
                duration(without.unavailable()) + TO + duration(with.unavailable()),
                duration(without.latency()) + TO + duration(with.latency()));
    }

    private static String duration(double nanos) {
        return Double.isNaN(nanos) ? "-" : Durations.brief(Math.round(nanos));
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, share == 0 || share >= 1 ? "%.0f%%" : "%.2f%%", share);
    }

    /**
     * Returns the page.
     *
     * @param cluster the name of the cluster
     * @param reproduce the command that repeats the assessment
     */
    public String page(String cluster, String description, Verdict verdict, String reproduce, List<String> settings) {
        List<Table> tables = new ArrayList<>();
        tables.add(new Table(
                "situations",
                "Client impact by failure mode",
                with(FINDINGS, PROMISES),
                assessment.findings().stream()
                        .map(finding -> with(row(finding), promises(finding)))
                        .toList()));
        if (!assessment.helps().isEmpty()) {
            List<List<String>> helps = assessment.helps().stream()
                    .map(help -> with(row(help), promises(help.without()) + TO + promises(help.with())))
                    .toList();
            tables.add(new Table("helps", "Mitigations", with(HELPS, PROMISES), helps));
        }
        if (!assessment.breaches().isEmpty()) {
            List<List<String>> rows = assessment.breaches().stream()
                    .map(breach -> List.of(
                            breach.situation(),
                            share(breach),
                            String.join(". ", breach.reasons()),
                            reproduction.apply(breach)))
                    .toList();
            tables.add(new Table(
                    "broken", "Violated guarantees", List.of("failure mode", "seeds", "example", "reproduce"), rows));
        }
        String words = words(verdict);
        String answer = words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + ". ";
        return new StudyPage(cluster, answer + description, reproduce, settings, tables, List.of(outages())).html();
    }

    private static List<String> with(List<String> row, String last) {
        return Stream.concat(row.stream(), Stream.of(last)).toList();
    }

    private static String promises(Finding finding) {
        return finding.broken().isEmpty() ? "held" : "violated";
    }

    private Plot outages() {
        List<Finding> findings = assessment.findings();
        return new BarPlot(
                "outages",
                "Longest outage",
                Axis.linear("seconds"),
                findings.stream().map(finding -> finding.variant().name()).toList(),
                List.of(
                        group("mean", findings.stream().map(Finding::unavailable)),
                        group("worst", findings.stream().map(Finding::longest))),
                null);
    }

    private static BarPlot.Group group(String name, Stream<Double> nanos) {
        return new BarPlot.Group(
                name, nanos.map(each -> each / NANOS_PER_SECOND).toList());
    }

    /** Returns a JSON document. Durations are in nanoseconds, shares in percent. */
    public String json(String cluster, String reproduce) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-assessment");
        json.put("v", 1);
        json.put("scenario", cluster);
        json.put(
                "situations",
                assessment.findings().stream().map(AssessmentSummary::json).toList());
        json.put("breaches", assessment.breaches().stream().map(this::json).toList());
        json.put(
                "helps",
                assessment.helps().stream().map(AssessmentSummary::json).toList());
        json.put("reproduce", reproduce);
        return JsonText.of(json);
    }

    private static @Nullable Long nanos(double duration) {
        return Double.isNaN(duration) ? null : (Long) Math.round(duration);
    }

    private static Map<String, Object> json(Finding finding) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("if", ReleasedNames.FAILURE_MODES.released(finding.variant().name()));
        json.put("set", finding.variant().subject().overrides().arguments());
        json.put("unavailableNanos", nanos(finding.unavailable()));
        json.put("longestNanos", nanos(finding.longest()));
        json.put("p99Nanos", nanos(finding.latency()));
        json.put("errors", finding.errors());
        json.put(
                "broken",
                finding.broken().stream().map(ReleasedNames.CHECKS::released).toList());
        return json;
    }

    private Map<String, Object> json(Breach breach) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("if", ReleasedNames.FAILURE_MODES.released(breach.situation()));
        json.put("seeds", breach.failure().seeds());
        json.put("reasons", breach.reasons());
        json.put("reproduce", reproduction.apply(breach));
        return json;
    }

    private static Map<String, Object> json(Help help) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(
                "if",
                ReleasedNames.FAILURE_MODES.released(help.without().variant().name()));
        json.put("set", help.remedy().set());
        json.put("setting", help.remedy().setting());
        json.put("unavailableNanos", nanos(help.with().unavailable()));
        json.put("p99Nanos", nanos(help.with().latency()));
        return json;
    }
}
