package dev.orrery.junit;

import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** The failed checks of a run, with their explanations. */
final class FailureText {
    /** Explanations of large histories are longer than a test report should be; the page has all of them. */
    private static final int MAX_LINES = 40;

    private FailureText() {}

    /** Returns the error for a run that did not end as expected. Its cause is the exception of the system, if there was one. */
    static AssertionError error(FinishedRun run) {
        SimulationException broken = run.broken();
        AssertionError error = new AssertionError(of(run.result()));
        if (broken != null) {
            error.initCause(broken.getCause() == null ? broken : broken.getCause());
        }
        return error;
    }

    /** Describes the failed checks; if none failed, those that could not decide. */
    private static String of(RunResult result) {
        StringJoiner text = new StringJoiner("\n");
        text.add(result.outcome().reason());
        violations(result).forEach(text::add);
        result.details().overlaps().forEach(overlap -> text.add("  " + overlap.label() + ": " + overlap.description()));
        result.notices().stream()
                .filter(notice -> !text.toString().contains(notice))
                .forEach(notice -> text.add("  note: " + notice));
        result.plan().caveats().forEach(warning -> text.add("  warning: " + warning.text()));
        return text.toString();
    }

    /** Returns the lines for the checks and thresholds that decided the verdict. */
    static List<String> violations(RunResult result) {
        List<String> text = new ArrayList<>();
        for (CheckVerdict check : result.checks()) {
            if (check.verdict() == result.outcome().verdict()) {
                text.add("  " + check.name() + (check.at() == null ? "" : " at " + Durations.format(check.at())) + ":");
                check.message().lines().limit(MAX_LINES).forEach(line -> text.add("    " + line));
                if (check.message().lines().count() > MAX_LINES) {
                    text.add("    …");
                }
            }
        }
        result.thresholds().stream()
                .filter(threshold -> threshold.verdict() != Verdict.PASS)
                .forEach(
                        threshold -> text.add("  " + threshold.name() + "  " + RunWording.measured(result, threshold)));
        return text;
    }
}
