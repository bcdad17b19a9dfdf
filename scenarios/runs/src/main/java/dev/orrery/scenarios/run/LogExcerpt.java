package dev.orrery.scenarios.run;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.NodeLog.Line;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The lines of a merged log that show how a run came to fail: the faults, the first reactions to them, and the last output. */
public final class LogExcerpt {
    private static final int MAX_LAST_LINES = 16;
    private static final int MAX_EARLIER_LINES = 30;
    private static final int MAX_REACTIONS = 4;
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final int MAX_LINE_LENGTH = 200;

    private LogExcerpt() {}

    /** Returns whether a run's own programs are the reason why it did not pass, so that their output explains it. */
    public static boolean explains(RunResult result) {
        boolean hasOverlapped = result.system().isTestedByCommands()
                && result.thresholds().stream()
                        .anyMatch(each ->
                                each.verdict() == Verdict.FAIL && each.name().startsWith("several-"));
        return !result.outcome().interrupted()
                && (hasOverlapped
                        || result.checks().stream()
                                .anyMatch(check -> check.verdict() != Verdict.PASS
                                        && (check.name().equals(StandingCheck.PROGRAMS_RUN.text())
                                                || (result.system().isTestedByCommands()
                                                        && check.verdict() == Verdict.FAIL))));
    }

    /** Returns the formatted excerpt, which ends with the failure. The lines before an ellipsis are a selection. */
    public static List<String> of(List<Line> whole) {
        List<Line> log = condensed(untilFailure(whole));
        int ending = Math.max(0, log.size() - MAX_LAST_LINES);
        List<Line> earlier = landmarks(log.subList(0, ending));
        if (earlier.size() > MAX_EARLIER_LINES) {
            earlier.removeIf(line ->
                    line.source().equals(ProgramOutput.FAULT) && line.text().matches("f\\d+ \\S+ ends"));
        }
        if (earlier.size() > MAX_EARLIER_LINES) {
            earlier.removeIf(line ->
                    !line.source().equals(ProgramOutput.FAULT) && !line.source().equals(ProgramOutput.ORRERY));
        }
        earlier.subList(0, Math.max(0, earlier.size() - MAX_EARLIER_LINES)).clear();
        int width = NodeLog.width(log);
        List<String> lines = new ArrayList<>();
        earlier.forEach(line -> lines.add(shortened(line.format(width))));
        if (earlier.size() < ending) {
            lines.add("…");
        }
        log.subList(ending, log.size()).forEach(line -> lines.add(shortened(line.format(width))));
        return lines;
    }

    private static String shortened(String text) {
        return text.length() > MAX_LINE_LENGTH ? text.substring(0, MAX_LINE_LENGTH) + "…" : text;
    }

    private static List<Line> untilFailure(List<Line> log) {
        return log.subList(
                0,
                IntStream.rangeClosed(1, log.size())
                        .filter(end -> log.get(end - 1).source().equals(ProgramOutput.FAILED))
                        .max()
                        .orElse(log.size()));
    }

    /** Returns Orrery's own lines, and after each fault the first line of a new kind and the lines that follow it. */
    private static List<Line> landmarks(List<Line> log) {
        List<Line> landmarks = new ArrayList<>();
        Set<String> kinds = new TreeSet<>();
        int reactions = MAX_REACTIONS;
        for (Line line : log) {
            boolean isNew = kinds.add(NUMBER.matcher(line.text()).replaceAll(""));
            if (line.source().equals(ProgramOutput.FAULT)) {
                // A fault's end belongs to a reaction that has just started.
                reactions = reactions < MAX_REACTIONS ? reactions : 0;
                landmarks.add(line);
            } else if (line.source().equals(ProgramOutput.ORRERY)
                    || (isNew && line.text().startsWith(ProgramOutput.REMARK))) {
                landmarks.add(line);
            } else if (reactions < MAX_REACTIONS && (isNew || reactions > 0)) {
                reactions++;
                landmarks.add(line);
            }
        }
        return landmarks;
    }

    /** Omits stack frames, and shows only the first of several equal lines in a row. */
    private static List<Line> condensed(List<Line> log) {
        List<Line> all = log.stream()
                .filter(line ->
                        !line.text().matches("\\s*at (\\S+\\(.*|.*node:internal.*)|\\s*[~^]+|\\.\\.\\. \\d+ .*"))
                .toList();
        List<Line> lines = new ArrayList<>();
        for (int first = 0, next; first < all.size(); first = next) {
            Line line = all.get(first);
            next = first + 1;
            while (next < all.size()
                    && all.get(next).source().equals(line.source())
                    && all.get(next).text().equals(line.text())) {
                next++;
            }
            String times = next - first > 1 ? "(" + Counted.times(next - first) + ") " : "";
            lines.add(new Line(line.at(), line.source(), times + line.text()));
        }
        return lines;
    }
}
