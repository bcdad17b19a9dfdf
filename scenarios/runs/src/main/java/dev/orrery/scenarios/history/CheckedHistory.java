package dev.orrery.scenarios.history;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.history.Reading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A history with the results of its checks.
 *
 * @param name the name of the history in the output
 * @param model the data model
 * @param origin the way in which the model was found; empty if the command line names it
 * @param usual the level, if it is not the strongest one but the usual one for such a history
 * @param results the results, at least one
 * @param nanos the duration of the checks on this machine
 */
public record CheckedHistory(
        String name,
        HistoryFile file,
        String model,
        String origin,
        Optional<DefaultLevel> usual,
        List<CheckVerdict> results,
        long nanos) {
    private static final String FORMAT = "orrery-check";
    private static final int VERSION = 2;

    /** Keeps a copy of the list. */
    public CheckedHistory {
        results = List.copyOf(results);
    }

    /** Returns the verdict of all checks together. It is no pass unless some check examined something. */
    public Verdict verdict() {
        return Verdict.worst(results.stream().map(CheckVerdict::verdict))
                .inDoubtIf(results.stream().noneMatch(CheckVerdict::isPassed));
    }

    /**
     * Returns the results as a JSON document; the elements of {@code checks} are as in a run's {@code result.json}.
     *
     * @param isGuessed whether the command line names no model
     */
    public String json(boolean isGuessed) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("format", FORMAT);
        document.put("v", VERSION);
        document.put("orrery", Version.current().stamp());
        document.put("history", name);
        document.put("historyFormat", file.format().text());
        Reading reading = file.history().reading();
        if (reading != null) {
            document.put("fields", fields(reading));
        }
        document.put("model", model);
        document.put("modelGuessed", isGuessed);
        document.put("verdict", verdict().word());
        document.put("checks", results.stream().map(ResultJson.CHECK::json).toList());
        document.put("operations", ResultJson.OPERATIONS.json(OperationCounts.of(file.history())));
        document.put("wallNanos", nanos);
        return JsonText.lines(document);
    }

    private static Map<String, Object> fields(Reading reading) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("order", reading.order());
        fields.put("time", reading.time());
        fields.put("timeUnit", reading.unit());
        fields.put("process", reading.process());
        fields.put("operation", reading.operation());
        fields.put("answer", reading.answer());
        fields.put("ignored", reading.ignored());
        return fields;
    }
}
