package dev.orrery.services;

import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.service.ServiceHost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The choice of the line that says why a program failed. It labels and groups failures, and never decides a verdict. */
final class FailureLine {
    private static final int MAX_LENGTH = 300;
    private static final int MAX_LINES = 400;
    private static final int MAX_STATEMENTS = 3;

    /** The lines that interpreters and test runners print after the reason: stack frames, details and totals. */
    private static final Pattern TRAILER = Pattern.compile(
            "\\s++(?!\\d{4}[-/]\\d\\d).*|[}\\])]+|=+ .* =+|\\d+ (failed|errors?).* in .*|FAILED \\(.*|FAIL(\\s.*)?|exit status \\d+|Node\\.js v.*|# .*|(DETAIL|HINT|CONTEXT): .*|npm (ERR!|error).*|Ran all test.*"
                    + "|#\\d+ .*|(?i:stack (back)?trace(back)?:)|note: run with .*|\\[ +\\d+ .*]");

    /** Lines with the reason, from the most to the least specific. */
    private static final List<Pattern> REASONS = List.of(
            Pattern.compile("E +[\\w.]*[A-Z]\\w*: .*"),
            Pattern.compile("E +assert .*"),
            Pattern.compile(" +error: '.+'"),
            Pattern.compile("(Exception in thread \"main\"| +=>) \\S+: .+"),
            Pattern.compile("(panic|fatal error): .*|\\s+\\w+_test\\.go:\\d+: .+|\\s*not ok \\d.*"),
            Pattern.compile(
                    "\\s*([\\w.]*(Error|Exception)|[\\w.]+\\.errors\\.\\w+)( \\[\\w+])?(: .*)?|(psql:.*: )?ERROR:  .*"));

    /** The line at whose end Python's unittest prints the message of an assertion that compares collections or strings. */
    private static final Pattern END_OF_DIFF = Pattern.compile("(?:[-+? ] .*|Diff is .*)? : (.+)");

    private FailureLine() {}

    /** Returns the line as the end of a message, after a colon; empty if the program printed nothing. */
    static String suffix(List<String> output) {
        if (output.isEmpty()) {
            return "";
        }
        String last = output.get(output.size() - 1);
        if (last.startsWith(ServiceHost.FAILED_COMMAND)) {
            return suffix(output.subList(0, output.size() - 1)) + "\n" + last.substring(ProgramOutput.REMARK.length());
        }
        List<String> latestFirst =
                new ArrayList<>(output.subList(Math.max(0, output.size() - MAX_LINES), output.size()));
        Collections.reverse(latestFirst);
        String line = latestFirst.get(0);
        if (TRAILER.matcher(line).matches()) {
            line = REASONS.stream()
                    .flatMap(reason -> latestFirst.stream()
                            .filter(each -> reason.matcher(each).matches()))
                    .findFirst()
                    .orElseGet(() -> lastStatements(output));
        }
        if (last.startsWith("FAILED (")) {
            line = latestFirst.subList(0, Math.max(0, latestFirst.indexOf(line))).stream()
                    .map(END_OF_DIFF::matcher)
                    .filter(Matcher::matches)
                    .map(diff -> "AssertionError: " + diff.group(1))
                    .findFirst()
                    .orElse(line);
        }
        if (line.equals("AssertionError")) {
            // Python shows an assertion without a message only in its traceback.
            line = latestFirst.stream()
                    .filter(each -> each.strip().startsWith("assert "))
                    .findFirst()
                    .orElse(line);
        }
        line = line.replaceFirst("^(E +|Exception in thread \"main\"| +=>)", "")
                .replaceFirst("^ +error: '(.+)'$", "$1")
                .strip();
        return ": " + (line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "…" : line);
    }

    /** Returns the last lines that are not stack frames, for output in an unknown format. */
    private static String lastStatements(List<String> output) {
        List<String> lines =
                output.stream().filter(TRAILER.asMatchPredicate().negate()).toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - MAX_STATEMENTS))
                .reduce((first, next) -> first.length() + next.length() > MAX_LENGTH ? next : first + " / " + next)
                .orElse(output.get(output.size() - 1));
    }
}
