package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.document.JsonText;
import dev.orrery.scenarios.history.DefaultLevel;
import dev.orrery.scenarios.history.HistoryFile;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Reading;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A history with the results of its checks, as text and as JSON.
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
        List<CheckResult> results,
        long nanos) {
    private static final String FORMAT = "orrery-check";
    private static final int VERSION = 1;
    private static final String INDENT = TextLayout.INDENT;

    /** Keeps a copy of the list. */
    public CheckedHistory {
        results = List.copyOf(results);
    }

    /**
     * Returns the lines for people.
     *
     * <pre>
     * etcd_002.log  jepsen-log, 42 operations of 12 processes
     *   model       cas-register, detected from cas, read, write
     *   ✗ linearizable
     *       the one object: operation 12 …
     *   operations  40 ok  2 unknown
     * FAILED  linearizable is violated, found in 0.01s
     * </pre>
     */
    public List<String> lines(StatusSymbols symbols) {
        History history = file.history();
        List<String> lines = new ArrayList<>();
        lines.add(symbols.strong(ControlCharacters.escape(name)) + "  "
                + file.format().text() + ", " + Format.count(history.size(), "operation") + " from " + processes()
                + keys());
        lines.add(TextLayout.field("model", model + (origin.isEmpty() ? "" : ", " + origin)));
        if (history.reading() != null) {
            lines.add(TextLayout.field(
                    "read", ControlCharacters.escape(history.reading().text())));
        }
        usual.ifPresent(level -> lines.add(TextLayout.field(
                "level",
                level.name() + ", because " + level.reason() + "; use --level linearizable for a stricter"
                        + " check")));
        for (CheckResult result : results) {
            switch (result.outcome()) {
                case PASS ->
                    lines.add(INDENT + symbols.unviolated(result.name(), result.message(), result.notExercised()));
                case INCONCLUSIVE ->
                    lines.add(INDENT + symbols.unknown() + " " + result.name() + "  " + result.message());
                case FAIL -> {
                    lines.add(INDENT + symbols.fail() + " " + result.name());
                    result.message().lines().forEach(line -> lines.add(INDENT.repeat(3) + line));
                }
            }
        }
        OperationCounts counts = OperationCounts.of(history);
        lines.add(TextLayout.field(
                "operations",
                Format.count(counts.ok()) + " ok" + countIfAny(counts.fail(), "failed")
                        + countIfAny(counts.info() + counts.open(), "unknown")));
        lines.add(verdictLine(symbols));
        return lines;
    }

    /**
     * Returns the verdict of all checks together: fail if one of them failed, otherwise inconclusive if one of them is.
     */
    public Verdict verdict() {
        List<Verdict> verdicts =
                results.stream().map(result -> Verdict.of(result.outcome())).toList();
        return verdicts.contains(Verdict.FAIL)
                ? Verdict.FAIL
                : verdicts.contains(Verdict.INCONCLUSIVE) ? Verdict.INCONCLUSIVE : Verdict.PASS;
    }

    /** Returns the last line: the verdict. */
    public String verdictLine(StatusSymbols symbols) {
        String time = Format.wallTime(nanos);
        List<String> names = results.stream()
                .filter(result -> Verdict.of(result.outcome()) == verdict() && result.notExercised() == null)
                .map(CheckResult::name)
                .toList();
        if (names.isEmpty()) {
            return symbols.success("PASSED") + "  but no check was exercised, in " + time;
        }
        long untested =
                results.stream().filter(result -> result.notExercised() != null).count();
        int last = names.size() - 1;
        String checks =
                last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
        String are = last == 0 ? " is " : " are ";
        return switch (verdict()) {
            case PASS ->
                symbols.success("PASSED") + "  " + checks
                        + (untested == 0 ? "" : " (" + untested + " more not exercised)") + ", in " + time;
            case FAIL -> symbols.failure("FAILED") + "  " + checks + are + "violated, found in " + time;
            case INCONCLUSIVE -> symbols.uncertain("INCONCLUSIVE") + "  " + checks + are + "undecided after " + time;
        };
    }

    /**
     * Returns the results as a JSON document; the elements of {@code checks} are those of a run's {@code result.json}.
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
        document.put("checks", results.stream().map(CheckedHistory::json).toList());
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

    private static Object json(CheckResult result) {
        return ResultJson.CHECK.json(new CheckVerdict(
                result.name(),
                Verdict.of(result.outcome()),
                result.message(),
                null,
                null,
                result.operations(),
                result.certificate(),
                result.notExercised()));
    }

    private String processes() {
        long count = file.history().operations().stream()
                .map(operation -> file.history().sessionOf(operation.process()))
                .distinct()
                .count();
        return Format.count(count) + (count == 1 ? " process" : " processes");
    }

    private String keys() {
        long keys = file.history().operations().stream()
                .map(Operation::key)
                .filter(Objects::nonNull)
                .distinct()
                .count();
        return keys == 0 ? "" : " on " + Format.count(keys, "key");
    }

    /** Returns a number and a word after two spaces, to continue a line; empty if the number is 0. */
    private static String countIfAny(long count, String word) {
        return count == 0 ? "" : "  " + Format.count(count) + " " + word;
    }
}
