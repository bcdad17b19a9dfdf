package dev.orrery.scenarios.language;

import dev.orrery.sim.check.Counted;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The report of all problems for users: each with its place, its line and a mark below it, and at the end their number.
 *
 * <pre>
 * error[S014]: unknown key 'protocl'
 *  --&gt; raft.yaml:3:1
 *   |
 * 3 | protocl: raft
 *   | ^^^^^^^ did you mean 'protocol'?
 * 1 error, nothing was run. More: orrery explain S014
 * </pre>
 *
 * @param sources the files with the problems
 * @param problems sorted by place
 */
public record ProblemReport(List<SourceText> sources, List<Problem> problems) {

    /** The maximum number of characters of an excerpt, so that a file of one line does not fill the screen. */
    private static final int MAX_EXCERPT_WIDTH = 120;

    private static final int EXCERPT_BEFORE_PLACE = 40;

    /** The maximum number of problems shown; the rest is only counted, as very many usually have one cause. */
    private static final int MAX_SHOWN = 20;

    public ProblemReport {
        sources = List.copyOf(sources);
        problems = problems.stream().sorted(Problem.BY_PLACE).toList();
    }

    /** Returns the report, in lines that each end in LF; empty if there are no problems. */
    public String text() {
        if (problems.isEmpty()) {
            return "";
        }
        StringBuilder report = new StringBuilder();
        Problem before = problems.get(0);
        int[] line = line(before);
        for (Problem problem : problems.subList(0, Math.min(MAX_SHOWN, problems.size()))) {
            // A file may be one long line with many errors, so each line is split only once.
            boolean sameLine = problem.line() == before.line() && problem.file().equals(before.file());
            line = sameLine ? line : line(problem);
            append(report, problem, excerpt(problem, line));
            before = problem;
        }
        if (problems.size() > MAX_SHOWN) {
            report.append("… and ").append(problems.size() - MAX_SHOWN).append(" more\n");
        }
        return report.append(counted()).append('\n').toString();
    }

    /** Returns the last line: {@code 2 errors and 1 warning, nothing was run. More: orrery explain S014}. */
    private String counted() {
        long warnings =
                problems.stream().filter(problem -> problem.code().isWarning()).count();
        long errors = problems.size() - warnings;
        String counts = Stream.of(count(errors, "error"), count(warnings, "warning"))
                .filter(count -> !count.isEmpty())
                .collect(Collectors.joining(" and "));
        ProblemCode first = problems.stream()
                .map(Problem::code)
                .min(Comparator.comparing(ProblemCode::isWarning))
                .orElseThrow();
        return counts + (errors > 0 ? ", nothing was run" : "") + ". More: orrery explain " + first.id();
    }

    private static String count(long number, String what) {
        return number == 0 ? "" : Counted.of(number, what);
    }

    private static void append(StringBuilder report, Problem problem, Excerpt excerpt) {
        String number = Integer.toString(problem.line());
        String margin = " ".repeat(number.length());
        report.append(problem.code().isWarning() ? "warning[" : "error[")
                .append(problem.code().id())
                .append("]: ")
                .append(problem.message());
        report.append('\n').append(margin).append("--> ").append(problem.file());
        report.append(':').append(number).append(':').append(problem.column());
        if (!excerpt.line().isBlank()) {
            report.append('\n').append(margin).append(" |");
            report.append('\n').append(number).append(" | ").append(excerpt.line());
            report.append('\n').append(margin).append(" | ").append(excerpt.mark());
        }
        if (problem.suggestion() != null) {
            report.append(" did you mean ")
                    .append(Problem.quoted(problem.suggestion()))
                    .append('?');
        }
        report.append('\n');
    }

    private record Excerpt(String line, String mark) {}

    private static Excerpt excerpt(Problem problem, int[] line) {
        int column = problem.column() - 1;
        int start = line.length <= MAX_EXCERPT_WIDTH ? 0 : Math.max(0, column - EXCERPT_BEFORE_PLACE);
        int end = Math.min(line.length, start + MAX_EXCERPT_WIDTH);
        StringBuilder shown = new StringBuilder(start > 0 ? "…" : "");
        for (int i = start; i < end; i++) {
            shown.append(Problem.shown(line[i]));
        }
        int blank = shown.codePointCount(0, shown.length()) - (end - start) + column - start;
        int marked = Math.max(1, Math.min(problem.length(), end - column));
        return new Excerpt(
                shown.append(end < line.length ? "…" : "").toString(), " ".repeat(blank) + "^".repeat(marked));
    }

    private int[] line(Problem problem) {
        return sources.stream()
                .filter(source -> source.name().equals(problem.file()))
                .findFirst()
                .map(source -> source.withoutSecrets(problem.line(), source.line(problem.line())))
                .orElse("")
                .codePoints()
                .toArray();
    }
}
