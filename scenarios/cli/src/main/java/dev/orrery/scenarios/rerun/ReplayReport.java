package dev.orrery.scenarios.rerun;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.regression.CaseReplay;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.sweep.JUnitReport;
import dev.orrery.scenarios.sweep.JUnitReport.TestCase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The results of repeated runs and saved cases, for other programs. */
public final class ReplayReport {
    private final List<Item> items = new ArrayList<>();

    /** A repeated run or case, with its outcome in a word such as {@code fixed}. */
    private record Item(String name, Verdict verdict, String outcome, String message) {}

    /**
     * Adds a run or a case.
     *
     * @param outcome the outcome as a constant, which the report writes in lower case with hyphens
     * @param message details; may be empty
     */
    public void add(String name, Verdict verdict, Enum<?> outcome, String message) {
        items.add(new Item(name, verdict, word(outcome), message));
    }

    private static String word(Enum<?> outcome) {
        return outcome.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the number of cases with an outcome. */
    public long count(CaseReplay.Outcome outcome) {
        return items.stream()
                .filter(item -> item.outcome().equals(word(outcome)))
                .count();
    }

    /** Returns the number of runs and cases with a verdict. */
    public long count(Verdict verdict) {
        return items.stream().filter(item -> item.verdict() == verdict).count();
    }

    /** Returns the verdict on all of them. */
    public Verdict verdict() {
        return Verdict.worst(items.stream().map(Item::verdict));
    }

    /** Returns the report as a JSON document. */
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-replay");
        json.put("v", 1);
        json.put("verdict", verdict().word());
        json.put("replays", items.stream().map(ReplayReport::json).toList());
        return JsonText.line(json);
    }

    private static Map<String, Object> json(Item item) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", item.name());
        json.put("verdict", item.verdict().word());
        json.put("outcome", item.outcome());
        json.put("message", item.message());
        return json;
    }

    /** Returns the report as JUnit XML with a test case for each run or case. It omits the differing lines, which may quote private input. */
    public String junit() {
        return JUnitReport.of(
                "orrery replay",
                items.stream()
                        .map(item -> new TestCase(
                                item.name(),
                                item.verdict(),
                                item.outcome()
                                        + item.message()
                                                .lines()
                                                .findFirst()
                                                .map(line -> ": " + line)
                                                .orElse("")))
                        .toList());
    }
}
