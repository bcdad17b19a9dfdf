package dev.orrery.scenarios.run;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.scenarios.run.observe.RoleOverlap;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.node.ProcessExit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The log of a finished run, which merges the {@link ProgramOutput} with the faults and the failures. */
public final class NodeLog {
    private static final Pattern WRITTEN = Pattern.compile(" *(\\d{1,9})\\.(\\d{3})s (\\S+)(.*)");

    /**
     * A line of the log.
     *
     * @param at the time in nanoseconds
     * @param source the node that printed it, or a word such as {@code fault}
     */
    public record Line(long at, String source, String text) {
        /** Returns the line with its time, and with its source in a column of this width. */
        public String format(int width) {
            return String.format(
                    Locale.ROOT,
                    "%3d.%03ds %-" + width + "s  %s",
                    at / 1_000_000_000,
                    at / 1_000_000 % 1000,
                    source,
                    ControlCharacters.escape(text));
        }
    }

    private NodeLog() {}

    /** Returns recorded lines as lines of a log. */
    public static List<Line> of(List<ProgramOutput.Entry> recorded) {
        return recorded.stream()
                .map(entry -> new Line(entry.at(), entry.source(), entry.text()))
                .toList();
    }

    /** Returns the programs' output merged with the faults and the failures of a run that has ended. */
    static List<Line> merged(
            ProgramOutput output,
            List<ExecutedFault> faults,
            List<ProcessExit> exits,
            RunResult result,
            List<RoleOverlap.Overlap> overlaps) {
        List<Line> all = new ArrayList<>();
        for (ExecutedFault fault : faults) {
            String name = fault.id() + " " + fault.planned().fault().kind();
            all.add(new Line(fault.at(), ProgramOutput.FAULT, name + ": " + fault.what()));
            if (fault.until() > fault.at()) {
                all.add(new Line(fault.until(), ProgramOutput.FAULT, name + " ends"));
            }
        }
        all.addAll(of(output.lines()));
        // A kill at a crash point takes effect some time after its fault starts.
        of(output.downs().stream()
                        .map(down -> new ProgramOutput.Entry(down.at(), ProgramOutput.FAULT, down.node() + " is down"))
                        .toList())
                .stream()
                .filter(down -> faults.stream().noneMatch(fault -> fault.at() == down.at())
                        && exits.stream().noneMatch(exit -> exit.at() == down.at()))
                .forEach(all::add);
        result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .forEach(check -> all.add(new Line(
                        Objects.requireNonNullElse(check.at(), result.extent().virtualNanos()),
                        ProgramOutput.FAILED,
                        check.brief())));
        for (RoleOverlap.Overlap overlap : overlaps) {
            if (overlap.misses(result.thresholds())) {
                all.add(new Line(overlap.from(), ProgramOutput.ORRERY, "several nodes are " + overlap.role()));
                all.add(new Line(overlap.to(), ProgramOutput.FAILED, overlap.describe()));
            }
        }
        all.sort(Comparator.comparingLong(Line::at));
        return all;
    }

    /** Reads the content of a log file, and skips lines in another format. */
    public static List<Line> parse(String text) {
        List<Matcher> rows =
                text.lines().map(WRITTEN::matcher).filter(Matcher::matches).toList();
        int width = rows.stream().mapToInt(row -> row.group(3).length()).max().orElse(0);
        return rows.stream()
                .map(row -> new Line(
                        Long.parseLong(row.group(1) + row.group(2)) * 1_000_000,
                        row.group(3),
                        row.group(4)
                                .substring(Math.min(
                                        row.group(4).length(),
                                        width + 2 - row.group(3).length()))))
                .toList();
    }

    /** Returns the length of the longest source. */
    public static int width(List<Line> lines) {
        return lines.stream().mapToInt(line -> line.source().length()).max().orElse(1);
    }

    /** Returns the content of a log file. */
    public static String text(List<Line> lines) {
        int width = width(lines);
        return lines.stream().map(line -> line.format(width) + "\n").collect(Collectors.joining());
    }
}
