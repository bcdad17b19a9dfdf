package dev.orrery.reports.wording;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The phrases for a run's result. */
public final class RunWording {

    private RunWording() {}

    /** Returns the words that follow "passed", such as {@code 12 checks (3 more not exercised)}. */
    public static String passedChecks(List<CheckVerdict> checks) {
        long passed = checks.stream().filter(CheckVerdict::isPassed).count();
        long untested = checks.size() - passed;
        return Format.count(passed, "check") + (untested == 0 ? "" : " (" + untested + " more not exercised)");
    }

    /** Returns the words that follow "passed" where the table is not shown, so that a run with harm does not look like one without. */
    public static String passed(RunResult result) {
        RequestCounts requests = result.requests().counts();
        return passedChecks(result.countedChecks())
                + unavailable(result)
                        .map(longest -> ", unavailable " + longest.text())
                        .orElse("")
                + MetricKind.ANSWERED
                        .of(requests)
                        .filter(percent -> requests.missed() > 0)
                        .map(percent -> ", answered " + MetricKind.Unit.PERCENT.rounded(percent))
                        .orElse("")
                + (result.lock() instanceof JobRuns job && job.missed() > 0
                        ? ", missed-periods " + Format.count(job.missed())
                        : "");
    }

    /** Returns the longest outage. A threshold has the exact metric, which also covers a short wait for the first leader. */
    private static Optional<Measured> unavailable(RunResult result) {
        return Stream.concat(
                        result.outages().stream(), result.zones().stream().flatMap(zone -> zone.outages().stream()))
                .map(Outage::length)
                .max(Long::compare)
                .map(longest -> result.thresholds().stream()
                        .filter(limit -> limit.name().equals(MetricKind.UNAVAILABLE.word())
                                && limit.verdict() != Verdict.INCONCLUSIVE)
                        .map(result.details()::measured)
                        .findFirst()
                        .orElse(result.impact().outage(longest)));
    }

    /** Names the clients and keys that never succeeded again; empty if all recovered. */
    public static Optional<String> unrecovered(RunResult result) {
        return Optional.of(result.details().unrecovered())
                .filter(scopes -> !scopes.isEmpty())
                .map(scopes -> Counted.first(3, scopes) + " never succeeded again");
    }

    /** Returns where a check failed, such as {@code at 12.3ms, step 4812}; empty if that is unknown. */
    public static String place(CheckVerdict check) {
        String at = check.at() == null ? "" : "at " + Durations.brief(check.at());
        String event = check.step() == null ? "" : "step " + check.step();
        if (!at.isEmpty() || !event.isEmpty()) {
            return at.isEmpty() || event.isEmpty() ? at + event : at + ", " + event;
        }
        return check.operations().isEmpty()
                ? ""
                : "operation " + check.operations().get(0);
    }

    /** Returns a threshold's value and its limit, or its limit and the reason why it is inconclusive. */
    public static String measured(RunResult result, RunResult.Threshold threshold) {
        String value = result.details().valueOf(threshold);
        return threshold.verdict() == Verdict.INCONCLUSIVE
                ? "limit " + threshold.limit() + ", but " + value
                : value + ", limit " + threshold.limit();
    }

    /** Returns the reason why the thresholds have no values. */
    public static String skippedThresholds(RunResult result) {
        boolean stoppedAtViolation = result.outcome().verdict() == Verdict.FAIL
                && !result.outcome().interrupted()
                && !result.source().keepGoing();
        return "not evaluated, because the run "
                + (stoppedAtViolation ? "stopped at a violation (see --keep-going)" : "ended early");
    }

    /** Returns the share of the requests that a partial outage cost, and its time. */
    public static String partial(Outage outage) {
        return outage.scope() + " from " + Durations.brief(outage.from()) + " to "
                + (outage.end().isEmpty() ? Durations.brief(outage.to()) : "the end") + " did not succeed in time";
    }

    /** Returns the number of attempts, and how many were retries. */
    public static String attempts(AttemptFigures attempts) {
        int worst = attempts.worstWindow();
        return Format.count(attempts.operations() + attempts.retries()) + ", of which " + attempts.retryPercent()
                + "% were retries, peaking at " + attempts.retryPercent(worst) + "% around "
                + Durations.brief(worst * attempts.windowNanos()) + "; up to "
                + Format.count(attempts.most()) + " per operation";
    }

    /** Returns the numbers of successful, failed and unknown operations. The last two are omitted if they are 0. */
    public static String outcomes(OperationCounts counts, String separator) {
        long unknown = counts.info() + counts.open();
        return Format.count(counts.ok()) + " ok"
                + (counts.fail() > 0 ? separator + Format.count(counts.fail()) + " failed" : "")
                + (unknown > 0 ? separator + Format.count(unknown) + " unknown" : "");
    }

    /** Returns a suffix that says which requests were measured; empty if all were. */
    public static String measuredPeriod(RunResult result) {
        return result.system().isTestedByCommands()
                ? " during the test's run"
                : result.requests().from() > 0 ? " after the warm-up" : "";
    }

    /** Describes a fault with its start and its end. */
    public static String fault(ExecutedPlan.Step fault) {
        Long until = fault.until();
        return Durations.brief(fault.at()) + " " + fault.kind() + ": " + fault.what()
                + (until == null || until <= fault.at() ? "" : ", until " + Durations.brief(until));
    }
}
