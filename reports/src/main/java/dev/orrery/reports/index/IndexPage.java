package dev.orrery.reports.index;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.index.RunCollection.Entry;
import dev.orrery.reports.page.PlainPage;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.document.ReleasedNames;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.time.Durations;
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
        page.table("Scenario", "Runs#", "Seeds", "Operations#", "Median#", "99 %#");
        all.runs().forEach((name, entries) -> {
            Markup row = page.row();
            row.open("td").element("code", name).close();
            page.number(Format.count(entries.size()));
            row.open("td", "class", "seeds");
            entries.forEach(entry -> mark(row, entry));
            row.close();
            page.number(Format.count(entries.stream()
                    .mapToLong(entry -> entry.result().operations().ok())
                    .sum()));
            page.number(medianLatency(entries(name), false));
            page.number(medianLatency(entries(name), true));
            page.endRow();
        });
        page.endTable();
        page.note("Each mark is a run, in seed order, and links to its report: ✓ passed or expected"
                + " failure, ✗ unexpected result, ? inconclusive. Latencies are medians over the runs,"
                + " excluding runs that a sweep kept because they failed.");
        page.endSection();
    }

    private static void mark(Markup row, Entry entry) {
        RunResult result = entry.result();
        boolean unknown = result.outcome().verdict() == Verdict.INCONCLUSIVE
                && !result.outcome().expected();
        String sign = result.outcome().expected() ? "✓" : unknown ? "?" : "✗";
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
                .flatMap(entry -> entry.result().requests().latency().stream())
                .filter(latency -> latency.f().equals("all"))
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
        page.table("Scenario", "Seed", "Check", "Result", "");
        for (Entry entry : failed.subList(0, Math.min(MAX_FAILURES, failed.size()))) {
            for (CheckVerdict check : entry.result().checks()) {
                if (check.verdict() == Verdict.FAIL) {
                    failure(entry, check.name(), check.brief());
                }
            }
            for (Threshold threshold : entry.result().thresholds()) {
                if (threshold.verdict() == Verdict.FAIL) {
                    failure(
                            entry,
                            threshold.name(),
                            Durations.brief(threshold.value(), threshold.limit()) + ", not " + threshold.limit());
                }
            }
        }
        page.endTable();
        if (failed.size() > MAX_FAILURES) {
            page.note("Only the first " + MAX_FAILURES + " of " + Format.count(failed.size())
                    + " failed runs are shown.");
        }
        page.endSection();
    }

    private void failure(Entry entry, String check, String words) {
        Markup row = page.row();
        row.open("td").element("code", entry.result().source().variant()).close();
        row.open("td")
                .element("a", entry.result().source().seed().brief(), "href", link(entry.folder()))
                .close();
        row.open("td").element("code", check).close();
        page.cell(words);
        page.number(entry.result().outcome().expected() ? "expected failure" : "");
        page.endRow();
    }

    private void sweeps() {
        if (all.sweeps().isEmpty()) {
            return;
        }
        page.section("sweeps", "Sweeps");
        page.table(
                "Scenario",
                "Seeds",
                "Passed#",
                "Failed#",
                "Inconclusive#",
                "Failures by signature",
                "Not exercised",
                "Thresholds",
                "Goals");
        all.sweeps().forEach((folder, summary) -> {
            Markup row = page.row();
            row.open("td").element("code", SweepPlots.variant(summary)).close();
            page.cell(text(summary, "range"));
            page.number(text(summary, "passed"));
            page.number(text(summary, "failed"));
            page.number(text(summary, "inconclusive"));
            row.open("td");
            if (summary.get("signatures") instanceof List<?> signatures) {
                for (Object each : signatures) {
                    if (each instanceof Map<?, ?> signature) {
                        String count = text(signature, "count");
                        String line = ReleasedNames.CHECKS.current(text(signature, "check")) + ": " + count
                                + (count.equals("1") ? " seed" : " seeds") + ", smallest "
                                + text(signature, "smallestSeed");
                        row.element("div", line, "title", text(signature, "message"));
                    }
                }
            }
            row.close();
            row.open("td");
            if (summary.get("notExercised") instanceof Map<?, ?> untested) {
                untested.forEach(
                        (check, reason) -> row.element("div", String.valueOf(check), "title", String.valueOf(reason)));
            }
            row.close();
            row.open("td");
            if (summary.get("thresholds") instanceof List<?> thresholds) {
                for (Object each : thresholds) {
                    if (each instanceof Map<?, ?> threshold) {
                        row.element(
                                "div",
                                text(threshold, "name") + " " + text(threshold, "limit") + ": missed by "
                                        + text(threshold, "missed") + ", median " + text(threshold, "median")
                                        + ", worst " + text(threshold, "worst"));
                    }
                }
            }
            row.close();
            List<String> goals = new ArrayList<>();
            if (summary.get("goals") instanceof Map<?, ?> seen) {
                seen.forEach((goal, count) -> goals.add(goal + " " + count + "×"));
            }
            page.cell(String.join(", ", goals));
            page.endRow();
        });
        page.endTable();
        page.endSection();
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
            page.table(correct ? "Algorithm" : "Bug", "Found by", "In", "Seed", "Runs#", "Events#");
            for (Object each : campaign.rows()) {
                if (each instanceof Map<?, ?> mutant) {
                    Markup row = page.row();
                    row.open("td")
                            .element("code", text(mutant, correct ? "family" : "mutant"))
                            .close();
                    boolean found = Boolean.TRUE.equals(mutant.get("found"));
                    page.cell(
                            found
                                    ? ReleasedNames.CHECKS.current(text(mutant, "check"))
                                    : correct ? "nothing found" : "not found");
                    page.cell(text(mutant, "scenario"));
                    page.cell(text(mutant, "seed"));
                    page.number(mutant.get("runs") instanceof Long runs ? Format.count(runs) : "");
                    page.number(mutant.get("events") instanceof Long events ? Format.count(events) : "");
                    page.endRow();
                }
            }
            page.endTable();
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
        page.table("Scenario", "Variant", "Result", "Compared with", "Seeds#");
        all.comparisons().forEach((folder, comparison) -> {
            if (comparison.get("variants") instanceof List<?> variants) {
                for (Object each : variants) {
                    if (each instanceof Map<?, ?> variant) {
                        Markup row = page.row();
                        row.open("td")
                                .element("code", text(comparison, "scenario"))
                                .close();
                        row.open("td").element("code", text(variant, "name")).close();
                        row.open("td")
                                .element("a", text(variant, "result"), "href", link(folder))
                                .close();
                        row.open("td")
                                .element("code", text(comparison, "baseline"))
                                .close();
                        page.number(text(comparison, "seeds"));
                        page.endRow();
                    }
                }
            }
        });
        page.endTable();
        page.endSection();
    }

    /** Compares related scenarios that were run with the same seeds. */
    private void comparisons() {
        List<String> names = List.copyOf(all.runs().keySet());
        boolean begun = false;
        for (int i = 0; i < names.size(); i++) {
            for (int j = i + 1; j < names.size(); j++) {
                List<RatioComparison> found = RatioComparison.of(entries(names.get(i)), entries(names.get(j)));
                if (related(names.get(i), names.get(j)) && !found.isEmpty()) {
                    if (!begun) {
                        page.section("comparisons", "Comparisons with the same seeds");
                        page.table("Scenario", "Compared with", "Seeds#", "Metric", "Ratio#", "95 % interval#");
                        begun = true;
                    }
                    rows(names.get(j), names.get(i), found);
                }
            }
        }
        if (begun) {
            page.endTable();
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

    private void rows(String name, String beside, List<RatioComparison> found) {
        for (RatioComparison comparison : found) {
            Markup row = page.row();
            row.open("td").element("code", name).close();
            row.open("td").element("code", beside).close();
            page.number(Integer.toString(comparison.seeds()));
            page.cell(comparison.what());
            page.number(Format.twoDecimals(comparison.ratio()));
            page.number(Format.twoDecimals(comparison.low()) + " – " + Format.twoDecimals(comparison.high()));
            page.endRow();
        }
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
