package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.cli.output.CheckSummary;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.history.CheckedHistory;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The result of checking a history, as text. */
public record HistorySummary(CheckedHistory checked, StatusSymbols symbols) {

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
    public List<String> lines() {
        History history = checked.file().history();
        List<String> lines = new ArrayList<>();
        lines.add(symbols.strong(ControlCharacters.escape(checked.name())) + "  "
                + checked.file().format().text() + ", " + Format.count(history.size(), "operation") + " from "
                + processes()
                + keys());
        lines.add(TextLayout.field(
                "model", checked.model() + (checked.origin().isEmpty() ? "" : ", " + checked.origin())));
        if (history.reading() != null) {
            lines.add(TextLayout.field(
                    "read", ControlCharacters.escape(history.reading().text())));
        }
        checked.usual()
                .ifPresent(level -> lines.add(TextLayout.field(
                        "level",
                        level.name() + ", because " + level.reason() + "; use --level linearizable for a stricter"
                                + " check")));
        checked.results().forEach(check -> lines.addAll(CheckSummary.lines(check, check.name(), "", symbols)));
        lines.add(TextLayout.field("operations", RunWording.outcomes(OperationCounts.of(history), "  ")));
        lines.add(verdictLine());
        return lines;
    }

    /** Returns the last line: the verdict. */
    public String verdictLine() {
        String time = Format.wallTime(checked.nanos());
        List<String> names = checked.results().stream()
                .filter(result -> result.verdict() == checked.verdict() && result.notExercised() == null)
                .map(CheckVerdict::name)
                .toList();
        if (names.isEmpty()) {
            return symbols.verdict(checked.verdict()) + "  the history gave no check anything to examine";
        }
        long untested = checked.results().stream()
                .filter(result -> result.notExercised() != null)
                .count();
        String checks = Counted.listed(names);
        String are = names.size() == 1 ? " is " : " are ";
        String words = switch (checked.verdict()) {
            case PASS -> checks + (untested == 0 ? "" : " (" + untested + " more not exercised)") + ", in " + time;
            case FAIL -> checks + are + "violated, found in " + time;
            case INCONCLUSIVE -> checks + are + "undecided after " + time;
        };
        return symbols.verdict(checked.verdict()) + "  " + words;
    }

    private String processes() {
        long count = checked.file().history().operations().stream()
                .map(operation -> checked.file().history().sessionOf(operation.process()))
                .distinct()
                .count();
        return Format.count(count) + (count == 1 ? " process" : " processes");
    }

    private String keys() {
        long keys = checked.file().history().operations().stream()
                .map(Operation::key)
                .filter(Objects::nonNull)
                .distinct()
                .count();
        return keys == 0 ? "" : " on " + Format.count(keys, "key");
    }
}
