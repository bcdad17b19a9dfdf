package dev.orrery.reports.index;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.index.RunCollection.Entry;
import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PlainPage;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.document.JsonReader;
import dev.orrery.scenarios.document.ReleasedNames;
import dev.orrery.scenarios.result.Breach;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Overview page of many runs: scenarios with a mark for each seed, failures, sweeps, comparisons and studies. */
public final class IndexPage {
    private static final int MAX_FAILURES = 50;

    private final RunCollection all;
    private final SortedMap<String, List<Entry>> representative;
    private final SortedMap<Path, List<Plot>> charts;
    private final PlainPage page;

    private IndexPage(Path folder, RunCollection all, SortedMap<Path, List<Plot>> charts) {
        this.all = all;
        representative = all.representative();
        this.charts = charts;
        String name = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
        page = new PlainPage("Runs in " + name);
    }

    /**
     * Returns the page as an HTML document with links to the pages of the runs, relative to the folder.
     *
     * @param charts the plots by the folder that they belong to
     */
    public static String of(Path folder, RunCollection all, SortedMap<Path, List<Plot>> charts) {
        IndexPage index = new IndexPage(folder, all, charts);
        index.scenarios();
        index.failures();
        index.sweeps();
        index.coverage();
        index.campaigns();
        index.pictures();
        index.variants();
        index.comparisons();
        index.studies();
        index.notices();
        return index.page.end();
    }

    private void scenarios() {
        if (all.runs().isEmpty()) {
            return;
        }
        page.section("scenarios", "Scenarios");
        new HtmlTable<>(all.runs().entrySet())
                .name("Scenario", Map.Entry::getKey)
                .count("Runs", runs -> runs.getValue().size())
                .column("Seeds", false, (row, runs) -> {
                    row.open("td", "class", "seeds");
                    runs.getValue().forEach(entry -> mark(row, entry));
                    row.close();
                })
                .count(
                        "Operations",
                        runs -> runs.getValue().stream()
                                .mapToLong(entry -> entry.result().operations().ok())
                                .sum())
                .number("Median", runs -> medianLatency(entries(runs.getKey()), false))
                .number("99 %", runs -> medianLatency(entries(runs.getKey()), true))
                .write(page.markup());
        page.note("Each mark is a run, in seed order, and links to its report: ✓ passed or expected"
                + " failure, ✗ unexpected result, ? inconclusive. Latencies are medians over the runs,"
                + " excluding runs that a sweep kept because they failed.");
        page.endSection();
    }

    private static void mark(Markup row, Entry entry) {
        RunResult result = entry.result();
        boolean unknown = result.outcome().verdict() == Verdict.INCONCLUSIVE
                && !result.outcome().expected();
        String sign = RunWording.mark(result);
        String kind = result.outcome().expected() ? "pass" : unknown ? "" : "fail";
        row.element(
                "a",
                sign,
                "href",
                link(entry.folder()),
                "class",
                ("mark " + kind).strip(),
                "title",
                result.source().seed().brief() + ": "
                        + (result.outcome().expected() && result.outcome().verdict() == Verdict.FAIL
                                ? "expected failure"
                                : result.outcome().verdict().word())
                        + (result.notExercised().isEmpty()
                                ? ""
                                : ", " + Format.count(result.notExercised().size(), "check") + " not exercised"));
    }

    private static String medianLatency(List<Entry> entries, boolean late) {
        long[] lengths = entries.stream()
                .flatMap(entry -> entry.result().requests().latency(LatencyFigures.ALL).stream())
                .mapToLong(latency -> late ? latency.p99() : latency.p50())
                .sorted()
                .toArray();
        return lengths.length == 0 ? "" : Format.duration(lengths[lengths.length / 2]);
    }

    private void failures() {
        List<Entry> failed = all.runs().values().stream()
                .flatMap(List::stream)
                .filter(entry -> entry.result().outcome().verdict() == Verdict.FAIL)
                .toList();
        if (failed.isEmpty()) {
            return;
        }
        page.section("failures", "Failures");
        record Row(Path folder, RunResult run, String check, String words) {}
        List<Row> rows = new ArrayList<>();
        for (Entry entry : failed.subList(0, Math.min(MAX_FAILURES, failed.size()))) {
            for (Breach breach : Breach.in(entry.result())) {
                rows.add(new Row(entry.folder(), entry.result(), breach.name(), breach.detail()));
            }
        }
        new HtmlTable<>(rows)
                .name("Scenario", row -> row.run().source().variant())
                .markup(
                        "Seed",
                        (cell, row) ->
                                cell.element("a", row.run().source().seed().brief(), "href", link(row.folder())))
                .name("Check", Row::check)
                .text("Result", Row::words)
                .number("", row -> row.run().outcome().expected() ? "expected failure" : "")
                .write(page.markup());
        if (failed.size() > MAX_FAILURES) {
            page.note("Only the first " + MAX_FAILURES + " of " + Format.count(failed.size())
                    + " failed runs are shown.");
        }
        page.endSection();
    }

    private void sweeps() {
        if (all.sweeps().isEmpty()) {
            return;
        }
        page.section("sweeps", "Sweeps");
        new HtmlTable<>(all.sweeps().values())
                .name("Scenario", SweepPlots::variant)
                .text("Seeds", summary -> text(summary, "range"))
                .number("Passed", summary -> text(summary, "passed"))
                .number("Failed", summary -> text(summary, "failed"))
                .number("Inconclusive", summary -> text(summary, "inconclusive"))
                .markup("Failures by signature", IndexPage::signatures)
                .markup("Not exercised", IndexPage::notExercised)
                .markup("Thresholds", IndexPage::thresholds)
                .text("Goals", IndexPage::goals)
                .write(page.markup());
        page.endSection();
    }

    private static void signatures(Markup cell, Map<?, ?> summary) {
        for (Map<?, ?> signature : JsonReader.objects(summary.get("signatures"))) {
            String count = text(signature, "count");
            String line = ReleasedNames.CHECKS.current(text(signature, "check")) + ": " + count
                    + (count.equals("1") ? " seed" : " seeds") + ", smallest " + text(signature, "smallestSeed");
            cell.element("div", line, "title", text(signature, "message"));
        }
    }

    private static void notExercised(Markup cell, Map<?, ?> summary) {
        if (summary.get("notExercised") instanceof Map<?, ?> untested) {
            untested.forEach(
                    (check, reason) -> cell.element("div", String.valueOf(check), "title", String.valueOf(reason)));
        }
    }

    private static void thresholds(Markup cell, Map<?, ?> summary) {
        for (Map<?, ?> threshold : JsonReader.objects(summary.get("thresholds"))) {
            cell.element(
                    "div",
                    text(threshold, "name") + " " + text(threshold, "limit") + ": missed by "
                            + text(threshold, "missed") + ", median " + text(threshold, "median") + ", worst "
                            + text(threshold, "worst"));
        }
    }

    private static String goals(Map<?, ?> summary) {
        List<String> goals = new ArrayList<>();
        if (summary.get("goals") instanceof Map<?, ?> seen) {
            seen.forEach((goal, count) -> goals.add(goal + " " + count + "×"));
        }
        return String.join(", ", goals);
    }

    private void coverage() {
        List<Map<?, ?>> covered = all.sweeps().values().stream()
                .<Map<?, ?>>map(summary -> summary)
                .filter(summary -> summary.get("coverage") instanceof Map<?, ?>)
                .toList();
        if (!covered.isEmpty()) {
            page.section("coverage", "Sweep coverage");
            covered.forEach(summary -> CoverageSection.add(page, summary));
            page.note("Each number is a count of runs. A stronger colour means more runs.");
            page.endSection();
        }
    }

    private void campaigns() {
        all.campaigns().forEach((folder, campaign) -> {
            boolean correct = campaign.correct();
            page.section("mutants", correct ? "Correct algorithms" : "Planted bugs");
            new HtmlTable<>(JsonReader.objects(campaign.rows()))
                    .name(correct ? "Algorithm" : "Bug", row -> text(row, correct ? "family" : "mutant"))
                    .text(
                            "Found by",
                            row -> Boolean.TRUE.equals(row.get("found"))
                                    ? ReleasedNames.CHECKS.current(text(row, "check"))
                                    : correct ? "nothing found" : "not found")
                    .text("In", row -> text(row, "scenario"))
                    .text("Seed", row -> text(row, "seed"))
                    .number("Runs", row -> row.get("runs") instanceof Long runs ? Format.count(runs) : "")
                    .number("Events", row -> row.get("events") instanceof Long events ? Format.count(events) : "")
                    .write(page.markup());
            page.endSection();
        });
    }

    private void pictures() {
        page.markup().line().open("div", "class", "side-by-side");
        charts.values().forEach(plots -> page.pictures(plots, Figure.HALF_WIDTH));
        page.markup().close().line();
    }

    /** Lists the results of {@code orrery compare}. */
    private void variants() {
        if (all.comparisons().isEmpty()) {
            return;
        }
        page.section("variants", "Variant comparisons");
        record Row(Path folder, Map<?, ?> comparison, Map<?, ?> variant) {}
        List<Row> rows = new ArrayList<>();
        all.comparisons()
                .forEach((folder, comparison) -> JsonReader.objects(comparison.get("variants"))
                        .forEach(variant -> rows.add(new Row(folder, comparison, variant))));
        new HtmlTable<>(rows)
                .name("Scenario", row -> text(row.comparison(), "scenario"))
                .name("Variant", row -> text(row.variant(), "name"))
                .markup(
                        "Result",
                        (cell, row) -> cell.element("a", text(row.variant(), "result"), "href", link(row.folder())))
                .name("Compared with", row -> text(row.comparison(), "baseline"))
                .number("Seeds", row -> text(row.comparison(), "seeds"))
                .write(page.markup());
        page.endSection();
    }

    /** Compares related scenarios that were run with the same seeds. */
    private void comparisons() {
        List<String> names = List.copyOf(all.runs().keySet());
        record Row(String name, String baseline, RatioComparison found) {}
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String baseline = names.get(i);
            for (String name : names.subList(i + 1, names.size())) {
                if (related(baseline, name)) {
                    RatioComparison.of(entries(baseline), entries(name))
                            .forEach(found -> rows.add(new Row(name, baseline, found)));
                }
            }
        }
        if (!rows.isEmpty()) {
            page.section("comparisons", "Comparisons with the same seeds");
            new HtmlTable<>(rows)
                    .name("Scenario", Row::name)
                    .name("Compared with", Row::baseline)
                    .number("Seeds", row -> Integer.toString(row.found().seeds()))
                    .text("Metric", row -> row.found().what())
                    .number("Ratio", row -> Format.twoDecimals(row.found().ratio()))
                    .number(
                            "95 % interval",
                            row -> Format.twoDecimals(row.found().low()) + " – "
                                    + Format.twoDecimals(row.found().high()))
                    .write(page.markup());
            page.note("The ratio is the geometric mean over all seeds. An interval that includes 1 shows no significant"
                    + " difference.");
            page.endSection();
        }
    }

    /** Returns whether two scenarios are variants of one, by their names. */
    private static boolean related(String one, String other) {
        return one.startsWith(other) || other.startsWith(one) || root(one).equals(root(other));
    }

    private static String root(String name) {
        return name.replaceFirst("(-on-| with ).*", "");
    }

    private List<Entry> entries(String name) {
        return representative.getOrDefault(name, List.of());
    }

    private void studies() {
        if (!all.studies().isEmpty()) {
            page.section("studies", "Studies");
            Markup list = page.markup().open("ul");
            for (Path study : all.studies()) {
                list.open("li")
                        .element("a", study.toString().replace('\\', '/'), "href", link(study))
                        .close();
            }
            list.close();
            page.endSection();
        }
    }

    private void notices() {
        if (!all.notices().isEmpty()) {
            page.section("notices", "Notices");
            all.notices().forEach(page::note);
            page.endSection();
        }
    }

    private static String text(Map<?, ?> keys, String key) {
        Object value = keys.get(key);
        return value == null ? "" : value.toString();
    }

    private static String link(Path folder) {
        return folder.toString().replace('\\', '/') + "/report.html";
    }
}
