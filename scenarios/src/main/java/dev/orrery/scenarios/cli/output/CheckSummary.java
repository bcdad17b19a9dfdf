package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunCaveats;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The lines of a run's summary for its checks and thresholds. */
final class CheckSummary {
    private static final String INDENT = TextLayout.INDENT;

    private final RunResult result;
    private final StatusSymbols symbols;
    private final List<String> lines = new ArrayList<>();

    private CheckSummary(RunResult result, StatusSymbols symbols) {
        this.result = result;
        this.symbols = symbols;
    }

    static List<String> lines(
            RunResult result, List<CheckVerdict> checks, StatusSymbols symbols, Predicate<String> isListed) {
        CheckSummary summary = new CheckSummary(result, symbols);
        summary.addVerdicts(checks, isListed);
        return summary.lines;
    }

    /** Returns the lines of one check. The place is shown only for a failure. */
    static List<String> lines(CheckVerdict check, String name, String place, StatusSymbols symbols) {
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

    /** Adds the checks and thresholds, starting with the failures. */
    private void addVerdicts(List<CheckVerdict> checks, Predicate<String> isListed) {
        List<CheckVerdict> others = checks.stream()
                .filter(check -> check.verdict() == Verdict.PASS
                        && !isListed.test(check.name())
                        && !result.details().notGuaranteed().containsKey(check.name())
                        && !check.name().equals(result.outcome().expect()))
                .toList();
        List<CheckVerdict> folded = others.size() > 1 ? others : List.of();
        List<CheckVerdict> listed =
                checks.stream().filter(check -> !folded.contains(check)).toList();
        int width =
                listed.stream().mapToInt(check -> check.name().length()).max().orElse(0);
        for (Verdict verdict : List.of(Verdict.FAIL, Verdict.INCONCLUSIVE, Verdict.PASS)) {
            for (CheckVerdict check : listed) {
                if (check.verdict() == verdict) {
                    lines.addAll(
                            lines(check, TextLayout.padded(check.name(), width), RunWording.place(check), symbols));
                }
            }
            addThresholds(result.thresholds().stream()
                    .filter(threshold -> threshold.verdict() == verdict)
                    .toList());
        }
        if (!folded.isEmpty()) {
            long passed = folded.stream().filter(CheckVerdict::isPassed).count();
            long untested = folded.size() - passed;
            String noun = listed.isEmpty() ? "check" : "other check";
            String counts = passed == 0
                    ? symbols.notExercised() + " " + Format.count(untested, noun) + " not exercised"
                    : symbols.pass() + " " + Format.count(passed, noun) + " passed"
                            + (untested == 0 ? "" : ", " + untested + " not exercised");
            lines.add(INDENT + counts + " (-v lists them)");
        }
    }

    private void addThresholds(List<Threshold> thresholds) {
        for (Threshold threshold : thresholds) {
            if (threshold.verdict() == Verdict.PASS && threshold.notExercised() != null) {
                lines.add(INDENT + symbols.unviolated(threshold.name(), "", threshold.notExercised()));
                continue;
            }
            lines.add(INDENT + symbols.of(threshold.verdict()) + " " + threshold.name() + "  "
                    + RunWording.measured(result, threshold));
            if (threshold.verdict() == Verdict.PASS) {
                RunCaveats.ofThreshold(threshold.name(), result.requests().counts())
                        .ifPresent(caveat -> lines.add(INDENT.repeat(3) + caveat));
            }
        }
    }
}
