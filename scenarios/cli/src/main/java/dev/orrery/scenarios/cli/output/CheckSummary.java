package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The lines of a run's summary for its checks and thresholds. */
public final class CheckSummary {
    private static final String INDENT = TextLayout.INDENT;

    private final RunResult result;
    private final StatusSymbols symbols;
    private final List<String> lines = new ArrayList<>();

    private CheckSummary(RunResult result, StatusSymbols symbols) {
        this.result = result;
        this.symbols = symbols;
    }

    /** Returns the failures, and then the checks that the scenario lists. Other passed checks are counted, as are all beside a violation. */
    public static List<String> lines(Scenario scenario, RunResult result, StatusSymbols symbols, boolean verbose) {
        List<CheckVerdict> checks = verbose ? result.checks() : result.countedChecks();
        boolean hasViolation = checks.stream().anyMatch(check -> check.verdict() == Verdict.FAIL);
        Predicate<CheckVerdict> isListed = check -> verbose
                || check.verdict() == Verdict.FAIL
                || check.name().equals(result.outcome().expect())
                || (!hasViolation && isNotable(check, scenario, result));
        CheckSummary summary = new CheckSummary(result, symbols);
        summary.addListed(checks.stream().filter(isListed).toList());
        summary.addOthers(
                checks.stream().filter(isListed.negate()).toList(),
                checks.stream().anyMatch(isListed));
        if (!scenario.thresholds().isEmpty() && result.thresholds().isEmpty()) {
            summary.lines.add(INDENT + symbols.notExercised() + " thresholds  " + RunWording.skippedThresholds(result));
        }
        return summary.lines;
    }

    private static boolean isNotable(CheckVerdict check, Scenario scenario, RunResult result) {
        return check.verdict() == Verdict.INCONCLUSIVE
                || !scenario.system().hasBuiltInClients()
                || scenario.listedChecks().contains(check.name())
                || result.details().notGuaranteed().containsKey(check.name());
    }

    /** Returns the lines of one check. The place is shown only for a failure. */
    public static List<String> lines(CheckVerdict check, String name, String place, StatusSymbols symbols) {
        List<String> lines = new ArrayList<>();
        switch (check.verdict()) {
            case PASS -> lines.add(INDENT + symbols.unviolated(name, check.message(), check.notExercised()));
            case INCONCLUSIVE ->
                lines.add(INDENT + symbols.unknown() + " " + name + "  "
                        + check.message().replace("\n", "\n" + INDENT.repeat(3)));
            case FAIL -> {
                lines.add((INDENT + symbols.fail() + " " + name + "  " + place).stripTrailing());
                check.message().lines().forEach(line -> lines.add(INDENT.repeat(3) + line));
            }
        }
        return lines;
    }

    /** Adds checks and all thresholds, starting with the failures. */
    private void addListed(List<CheckVerdict> checks) {
        int width = Stream.concat(
                        checks.stream().map(CheckVerdict::name),
                        result.thresholds().stream().map(Threshold::name))
                .mapToInt(String::length)
                .max()
                .orElse(0);
        for (Verdict verdict : List.of(Verdict.FAIL, Verdict.INCONCLUSIVE, Verdict.PASS)) {
            checks.stream()
                    .filter(check -> check.verdict() == verdict)
                    .forEach(check -> add(check, TextLayout.padded(check.name(), width)));
            result.thresholds().stream()
                    .filter(threshold -> threshold.verdict() == verdict)
                    .forEach(threshold ->
                            lines.add(INDENT + symbols.of(verdict) + " " + TextLayout.padded(threshold.name(), width)
                                    + "  " + RunWording.measured(result, threshold)));
        }
    }

    private void add(CheckVerdict check, String name) {
        // Such a check has examined the run, but only counts its violations.
        if (check.verdict() == Verdict.PASS && result.details().notGuaranteed().containsKey(check.name())) {
            lines.add(INDENT + symbols.notExercised() + " " + name + "  " + check.notExercised());
        } else {
            lines.addAll(lines(check, name, RunWording.place(check), symbols));
        }
    }

    private void addOthers(List<CheckVerdict> checks, boolean areAnyListed) {
        long passed = checks.stream().filter(CheckVerdict::isPassed).count();
        if (passed > 0) {
            lines.add(INDENT + symbols.pass() + " " + Format.count(passed, areAnyListed ? "other check" : "check"));
        } else if (!areAnyListed && !checks.isEmpty()) {
            lines.add(INDENT + symbols.notExercised() + " " + Format.count(checks.size(), "check") + " not exercised");
        }
    }
}
