package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.JobRuns;
import java.util.Comparator;

/** Verdicts as words and symbols. */
final class Verdicts {
    private Verdicts() {}

    /** Returns a symbol, so that colour is not the only sign. */
    static String mark(Verdict verdict) {
        return switch (verdict) {
            case PASS -> "✓";
            case FAIL -> "✗";
            case INCONCLUSIVE -> "?";
        };
    }

    static String word(Verdict verdict) {
        return switch (verdict) {
            case PASS -> "pass";
            case FAIL -> "fail";
            case INCONCLUSIVE -> "inconclusive";
        };
    }

    /** Writes the verdict as a badge. */
    static void badge(Markup page, Verdict verdict) {
        page.open("span", "class", "badge " + word(verdict));
        page.element("span", mark(verdict), "aria-hidden", "true")
                .text(" " + word(verdict))
                .close();
    }

    /** Returns the result of the run in one sentence. */
    static String headline(RunResult result) {
        if (!result.outcome().expected()) {
            return result.reason() + ".";
        }
        if (!result.outcome().expect().equals("pass")) {
            return result.outcome().expect() + " failed, as the scenario expects.";
        }
        String checks = passedChecks(result);
        if (result.lock() instanceof JobRuns job && job.missed() > 0) {
            return checks + ", but the job missed " + Format.count(job.missed(), "period") + ".";
        }
        String backlog = result.requests().backlogCaveat();
        return result.outages().stream()
                .max(Comparator.comparingLong(Outage::length))
                .map(outage -> checks + ", but clients got no response for up to " + Format.duration(outage.length())
                        + (outage.scope().isEmpty() ? "." : " (" + outage.scope() + ")."))
                .orElse(checks + (backlog.isEmpty() ? unsuccessful(result.operations()) : backlog) + ".");
    }

    private static String passedChecks(RunResult result) {
        int untested = result.notExercised().size();
        int passed = result.checks().size() - untested;
        if (untested == 0) {
            return passed == 1 ? "The only check passes" : "All " + Format.count(passed, "check") + " pass";
        }
        return passed == 0
                ? "No check was exercised"
                : Format.count(passed, "check") + (passed == 1 ? " passes (" : " pass (") + untested
                        + " more not exercised)";
    }

    /** Returns a clause about operations without success if there are few in all: a check may pass since something did not happen. */
    private static String unsuccessful(OperationCounts operations) {
        return operations.ok() == operations.all() || operations.all() > LoadSection.MAX_LISTED
                ? ""
                : ", but only " + operations.ok() + " of " + operations.all() + " operations succeeded";
    }
}
