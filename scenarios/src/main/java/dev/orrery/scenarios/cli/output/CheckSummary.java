package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    static List<String> lines(RunResult result, StatusSymbols symbols, Predicate<String> isListed) {
        CheckSummary summary = new CheckSummary(result, symbols);
        summary.addVerdicts(isListed);
        return summary.lines;
    }

    /** Adds the checks and thresholds, starting with the failures. */
    private void addVerdicts(Predicate<String> isListed) {
        List<CheckVerdict> others = result.checks().stream()
                .filter(check -> check.verdict() == Verdict.PASS
                        && !isListed.test(check.name())
                        && !onlyMeasures(check)
                        && !check.name().equals(result.outcome().expect()))
                .toList();
        List<CheckVerdict> folded = others.size() > 1 ? others : List.of();
        List<CheckVerdict> listed = result.checks().stream()
                .filter(check -> !folded.contains(check))
                .toList();
        for (Verdict verdict : List.of(Verdict.FAIL, Verdict.INCONCLUSIVE, Verdict.PASS)) {
            addChecks(
                    listed.stream().filter(check -> check.verdict() == verdict).toList(), longestName(listed));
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

    private void addChecks(List<CheckVerdict> checks, int width) {
        for (CheckVerdict check : checks) {
            String name = TextLayout.padded(check.name(), width);
            switch (check.verdict()) {
                case PASS -> lines.add(INDENT + symbols.unviolated(name, check.message(), check.notExercised()));
                case INCONCLUSIVE -> lines.add(INDENT + symbols.unknown() + " " + name + "  " + check.message());
                case FAIL -> {
                    lines.add((INDENT + symbols.fail() + " " + name + "  " + place(check)).stripTrailing());
                    check.message().lines().forEach(line -> lines.add(INDENT.repeat(3) + line));
                }
            }
        }
    }

    private static int longestName(List<CheckVerdict> checks) {
        return checks.stream().mapToInt(check -> check.name().length()).max().orElse(0);
    }

    private static String place(CheckVerdict check) {
        String at = check.at() == null ? "" : "at " + Durations.format(check.at());
        String event = check.step() == null ? "" : "step " + check.step();
        if (!at.isEmpty() || !event.isEmpty()) {
            return at.isEmpty() || event.isEmpty() ? at + event : at + ", " + event;
        }
        return check.operations().isEmpty()
                ? ""
                : "operation " + check.operations().get(0);
    }

    private void addThresholds(List<Threshold> thresholds) {
        for (Threshold threshold : thresholds) {
            if (threshold.notExercised() != null) {
                lines.add(INDENT + symbols.unviolated(threshold.name(), "", threshold.notExercised()));
                continue;
            }
            lines.add(INDENT + symbols.of(threshold.verdict()) + " " + threshold.name() + "  "
                    + Durations.brief(threshold.value(), threshold.limit()) + ", limit " + threshold.limit());
            if (threshold.verdict() == Verdict.PASS) {
                caveat(threshold).ifPresent(caveat -> lines.add(INDENT.repeat(3) + caveat));
            }
        }
    }

    /** Returns what a threshold that was met does not cover in this run. */
    private Optional<String> caveat(Threshold threshold) {
        String name = threshold.name();
        if (name.equals(Measure.UNAVAILABLE.word()) && hasLongerPartialOutage(threshold)) {
            return Optional.of(
                    "this limit covers only total outages; some zones, keys or operations were unavailable for longer");
        }
        RequestCounts counts = result.requests().counts();
        boolean toleratesUnknown = name.equals(Measure.FAILED.word())
                || Measure.named(name).filter(Measure::isLatency).isPresent();
        return toleratesUnknown && 100 * counts.unknown() > counts.decided()
                ? Optional.of("unknown outcomes can meet this limit; use 'answered' to limit them")
                : Optional.empty();
    }

    private boolean hasLongerPartialOutage(Threshold threshold) {
        long total = result.outages().stream()
                .filter(Outage::isTotal)
                .mapToLong(Outage::length)
                .max()
                .orElse(0);
        return result.outages().stream()
                        .anyMatch(outage -> outage.length() > Math.max(total, Durations.parse(threshold.value())))
                || result.zones().stream()
                        .anyMatch(zone -> zone.longestOutage() >= total + ZoneFigures.MIN_OUTAGE_NANOS);
    }

    /** Returns whether a check counted violations instead of failing, because the system's options allow them. */
    static boolean onlyMeasures(CheckVerdict check) {
        return check.message().startsWith("not guaranteed");
    }
}
