package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.hunt.HuntScope;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.sweep.FaultTable;
import dev.orrery.scenarios.sweep.Group;
import dev.orrery.scenarios.sweep.Outlook;
import dev.orrery.scenarios.sweep.Summary;
import dev.orrery.scenarios.sweep.Tally;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The summary of a sweep, as text. The same seeds give the same lines. */
public final class SweepSummary {

    private static final String INDENT = TextLayout.INDENT;
    private static final String DEEP = INDENT.repeat(3);

    private static final int MAX_SEEDS = 8;

    /** The maximum number of groups and of pairs of faults; the others are in the summary's file. */
    private static final int MAX_SHOWN = 10;

    private final Summary summary;

    private final List<String> lines = new ArrayList<>();

    private SweepSummary(Summary summary) {
        this.summary = summary;
    }

    /** Returns the lines before the verdict. */
    public static List<String> body(Summary summary, StatusSymbols symbols, boolean verbose) {
        SweepSummary text = new SweepSummary(summary);
        text.addGroups(summary.failures(), symbols.fail());
        text.addGroups(summary.doubts(), symbols.unknown());
        text.addThresholds(symbols);
        text.addPassed(symbols);
        text.addUntested();
        text.addGoals();
        if (verbose) {
            text.addNotExercised(symbols);
            text.addCounts();
            text.addFaults();
            text.addScope();
            Outlook.sentences(summary).forEach(sentence -> text.addField("estimate", sentence));
        }
        return text.lines;
    }

    /** Returns the last line: the verdict. */
    public static String verdict(Summary summary, StatusSymbols symbols) {
        String words = String.join("\n" + INDENT.repeat(2), summary.reasons());
        String ending = summary.ending().words().isEmpty()
                ? ""
                : "; " + summary.ending().words();
        return summary.verdict() == Verdict.PASS
                ? passed(summary, symbols) + ending
                : symbols.verdict(summary.verdict()) + INDENT + words + ending;
    }

    private static String passed(Summary summary, StatusSymbols symbols) {
        if (summary.shown() > 0) {
            return symbols.expectedFailure(summary.expectedFailures());
        }
        return symbols.success("PASSED") + INDENT + summary.passedSeeds();
    }

    private void addCounts() {
        addField(
                "seeds",
                Format.count(summary.seeds()) + " run: " + Format.count(summary.passed()) + " passed, "
                        + Format.count(summary.failed()) + " failed, " + Format.count(summary.inconclusive())
                        + " inconclusive");
        addField(
                "requests",
                Format.count(summary.requests().due()) + " due: " + RequestFigures.describe(summary.requests()));
    }

    /** Adds what the verdict does not cover. */
    private void addUntested() {
        if (!summary.sometimesOmitted().isEmpty()) {
            addField("untested", String.join(", ", summary.sometimesOmitted()));
        }

        List<String> operations = summary.coverage().neverSucceeded();
        if (!operations.isEmpty()) {
            addField("operations", "never successful: " + String.join(", ", operations));
        }
    }

    /** Adds the failures or doubts of checks. Each threshold has its own line. */
    private void addGroups(List<Group> all, String mark) {
        List<Group> groups = all.stream()
                .filter(group -> !isThreshold(group.signature().check()))
                .toList();
        for (Group group : groups.subList(0, Math.min(MAX_SHOWN, groups.size()))) {
            lines.add(INDENT + mark + " " + group.signature().check() + INDENT + Format.count(group.count(), "seed")
                    + ": " + group.listed(MAX_SEEDS));
            String example = TextLayout.headline(group.message());
            lines.add(DEEP
                    + (group.count() == 1 || example.equals(group.signature().words())
                            ? ""
                            : text(group.smallest()) + ": ")
                    + example);
            if (group.signature().check().equals(StandingCheck.PROGRAMS_RUN.text())) {
                // A seed in which nothing starts gets no run directory with a log.
                group.message().lines().skip(1).forEach(line -> lines.add(DEEP + line));
            }
        }
        if (groups.size() > MAX_SHOWN) {
            lines.add(INDENT + mark + " " + Format.count(groups.size() - MAX_SHOWN, "more signature"));
        }
    }

    private boolean isThreshold(String name) {
        return summary.thresholds().stream()
                .anyMatch(threshold -> threshold.name().equals(name));
    }

    /** Counts the checks if all held. A run is filed under its first failure only, so nothing is known about the others if one did not. */
    private void addPassed(StatusSymbols symbols) {
        long checks =
                summary.exercised().stream().filter(name -> !isThreshold(name)).count();
        boolean allHeld = Stream.concat(summary.failures().stream(), summary.doubts().stream())
                .allMatch(group -> isThreshold(group.signature().check()));
        if (allHeld && checks > 0) {
            lines.add(INDENT + symbols.pass() + " " + Format.count(checks, "check"));
        }
    }

    private void addNotExercised(StatusSymbols symbols) {
        int width = summary.notExercised().keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        summary.notExercised()
                .forEach((check, reason) -> lines.add(INDENT + symbols.notExercised() + " "
                        + TextLayout.padded(check, width) + INDENT + "not exercised in any seed: " + reason));
    }

    private void addThresholds(StatusSymbols symbols) {
        for (Summary.Threshold threshold : summary.thresholds()) {
            lines.add(INDENT + symbols.of(threshold.verdict()) + " " + threshold.name() + INDENT + threshold.words());
        }
    }

    private void addGoals() {
        if (!summary.plan().goals().isEmpty()) {
            addField("goals", summary.plan().goals().stream().map(this::goal).collect(Collectors.joining(", ")));
        }
    }

    private String goal(String name) {
        Tally.Goal goal = summary.goal(name);
        return goal.times() == 0
                ? name + " not seen"
                : name + " " + Format.count(goal.times()) + "x in " + Format.count(goal.runs(), "seed");
    }

    private void addFaults() {
        List<FaultTable.Row> rows = summary.faults();
        if (rows.isEmpty()) {
            return;
        }
        addField(
                "faults",
                rows.stream()
                        .filter(row -> !row.isPair())
                        .sorted(Comparator.comparingLong(FaultTable.Row::runs).reversed())
                        .map(row -> row.kind() + " " + seeds(row))
                        .collect(Collectors.joining(", ")));
        List<FaultTable.Row> pairs =
                rows.stream().filter(row -> row.isPair() && row.failed() > 0).toList();
        if (!pairs.isEmpty()) {
            addField(
                    "fault pairs",
                    pairs.stream()
                            .sorted(Comparator.comparingLong(FaultTable.Row::failed)
                                    .reversed())
                            .limit(MAX_SHOWN)
                            .map(row -> row.kind() + " and " + row.other() + " " + seeds(row))
                            .collect(Collectors.joining(", ")));
        }
    }

    private static String seeds(FaultTable.Row row) {
        return "in " + Format.count(row.runs(), "seed")
                + (row.failed() == 0 ? "" : " (" + Format.count(row.failed()) + " failed)");
    }

    private void addScope() {
        HuntScope hunt = summary.hunt();
        if (hunt != null) {
            addNames("not varied", hunt.set(), "set by the scenario");
            addNames("not varied", hunt.fixed(), "no other value is declared safe");
        }
    }

    private void addNames(String field, List<String> names, String reason) {
        if (!names.isEmpty()) {
            addField(field, String.join(", ", names) + " (" + reason + ")");
        }
    }

    private void addField(String name, String value) {
        lines.add(TextLayout.field(name, value));
    }

    private static String text(long seed) {
        return new Seed(seed).brief();
    }
}
