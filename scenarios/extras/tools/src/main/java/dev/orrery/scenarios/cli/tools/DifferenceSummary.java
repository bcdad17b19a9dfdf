package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.cli.output.MessageFormatter;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.diff.ComparedEvent;
import dev.orrery.scenarios.diff.ComparedRun.Latency;
import dev.orrery.scenarios.diff.RunDifference;
import dev.orrery.scenarios.diff.RunDifference.EventDifference;
import dev.orrery.scenarios.diff.RunDifference.Pair;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The differences between two runs, a and b, as text, with notes about where the compared events came from. */
public record DifferenceSummary(RunDifference difference, List<String> notes) {

    private static final String MISSING = "(none)";

    /** Returns the lines for people; if quiet, only the verdict and the notes. */
    public List<String> lines(StatusSymbols symbols, boolean quiet) {
        List<String> lines = new ArrayList<>(differences(symbols, quiet));
        notes.forEach(note -> lines.add(TextLayout.field("note", note)));
        return lines;
    }

    private List<String> differences(StatusSymbols symbols, boolean quiet) {
        if (difference.isNone()) {
            return List.of(symbols.success("SAME") + "  " + Format.count(difference.same(), "traced event"));
        }
        List<String> lines = new ArrayList<>();
        if (!quiet) {
            EventDifference first = difference.first();
            if (first != null) {
                lines.add(symbols.strong("First different event") + cause(first));
                lines.addAll(describe(first));
            }
            EventDifference message = difference.firstMessage();
            if (message != null && !message.equals(first)) {
                lines.add(symbols.strong("First different message"));
                lines.addAll(describe(message));
            }
            if (!difference.byNode().isEmpty()) {
                lines.add(symbols.strong("First different event of each node"));
                difference.byNode().forEach((node, event) -> lines.add("  " + node + "  " + describeInOneLine(event)));
            }
            lines.addAll(pairs(symbols.strong("Checks"), difference.checks(), text -> text));
            lines.addAll(pairs(symbols.strong("Faults"), difference.faults(), text -> text));
            lines.addAll(pairs(symbols.strong("Latency"), difference.latency(), DifferenceSummary::latency));
        }
        lines.add(symbols.failure("DIFFERENT") + "  " + Format.count(difference.same(), "identical event") + ", "
                + Format.count(difference.later()) + " at different times, " + Format.count(difference.changed())
                + " with different contents, " + Format.count(difference.onlyFirst()) + " only in a, "
                + Format.count(difference.onlySecond()) + " only in b");
        return lines;
    }

    private static List<String> describe(EventDifference event) {
        return List.of("  a  " + text(event.first()), "  b  " + text(event.second()));
    }

    /** Returns the event that the node was handling, in the run in which the difference occurs first. */
    private static String cause(EventDifference event) {
        ComparedEvent shown = event.earlier();
        return shown == null || shown.during().isEmpty() ? "" : ", while " + MessageFormatter.plain(shown.during());
    }

    private static String text(@Nullable ComparedEvent event) {
        return event == null ? MISSING : MessageFormatter.plain(event.words());
    }

    private static String describeInOneLine(EventDifference event) {
        ComparedEvent first = event.first();
        ComparedEvent second = event.second();
        if (second == null) {
            return text(first) + "; only in a";
        }
        if (first == null) {
            return text(second) + "; only in b";
        }
        return text(first)
                + (first.content().equals(second.content())
                        ? "; in b at " + Durations.format(second.at())
                        : "; in b " + (second.at() == first.at() ? "" : "at " + Durations.format(second.at()) + " ")
                                + MessageFormatter.plain(second.content()));
    }

    private static <T> List<String> pairs(String heading, List<Pair<T>> pairs, Function<T, String> text) {
        List<String> lines = new ArrayList<>();
        for (Pair<T> pair : pairs) {
            T first = pair.first();
            T second = pair.second();
            lines.add("  " + pair.name());
            lines.add("    a  " + (first == null ? MISSING : text.apply(first)));
            lines.add("    b  " + (second == null ? MISSING : text.apply(second)));
        }
        if (!lines.isEmpty()) {
            lines.add(0, heading);
        }
        return lines;
    }

    private static String latency(Latency latency) {
        return "p50 " + latency.p50().text() + "  p99 " + latency.p99().text();
    }
}
