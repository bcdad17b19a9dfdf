package dev.orrery.scenarios.campaign;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.coverage.Holes.Hole;
import dev.orrery.scenarios.result.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The outcomes for all planted bugs so far, with their verdict and their JSON form. */
public final class MutantResults {
    private final boolean correct;
    private final List<MutantOutcome> outcomes = new ArrayList<>();
    private final List<Map<String, Object>> rows = new ArrayList<>();

    /** Creates empty results. If the algorithms are correct, no run may fail. */
    public MutantResults(boolean correct) {
        this.correct = correct;
    }

    /** Adds the outcome for a bug. */
    public void add(MutantOutcome outcome) {
        outcomes.add(outcome);
        rows.add(outcome.json());
    }

    /** Adds coverage gaps to the last outcome. */
    public void addHoles(List<Hole> holes) {
        rows.get(rows.size() - 1).put("holes", holes.stream().map(Hole::json).toList());
    }

    /** Returns the outcomes in the order of the searches. */
    public List<MutantOutcome> outcomes() {
        return outcomes;
    }

    /** Returns {@code PASS} if each bug was found or, without bugs, no run failed. */
    public Verdict verdict() {
        return outcomes.stream().allMatch(MutantOutcome::isAsExpected) ? Verdict.PASS : Verdict.FAIL;
    }

    /** Returns a JSON list with a row for each bug. */
    public String json() {
        return JsonText.of(rows);
    }

    /** Returns all rows as a JSON document with a header. */
    public String document() {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("format", "orrery-mutants");
        document.put("v", 2);
        document.put("correct", correct);
        document.put("mutants", rows);
        return JsonText.of(document);
    }
}
