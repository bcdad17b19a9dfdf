package dev.orrery.reports.wording;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.corpus.CaseReplay;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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

    /** Returns an addition to the verdict, so that a run with an outage does not look like one without. */
    public static String longestOutage(RunResult result) {
        if (result.lock() instanceof JobRuns job && job.missed() > 0) {
            return ", " + Format.count(job.missed(), "missed period");
        }
        List<Outage> all = Stream.concat(
                        result.outages().stream(),
                        result.zones().stream().flatMap(zone -> ZoneOutages.in(result, zone.zone())))
                .toList();

        String outage = all.stream()
                .max(Comparator.comparingLong(Outage::length))
                .map(longest -> ", unavailable for "
                        + (longest.to() == result.extent().virtualNanos()
                                        || result.impact()
                                                .outage(longest.length())
                                                .atLeast()
                                ? "at least "
                                : "up to ")
                        + Durations.brief(longest.length())
                        + (longest.isTotal() ? "" : " (" + longest.scope() + ")"))
                .orElse("");
        // The list omits a short wait for the first leader, but the metric does not.
        for (RunResult.Threshold limit : result.thresholds()) {
            if (!outage.isEmpty()
                    && limit.name().equals(MetricKind.UNAVAILABLE.word())
                    && all.stream()
                            .allMatch(each -> each.length()
                                    < result.details().measured(limit).nanos())) {
                outage = ", unavailable for " + result.details().valueOf(limit);
            }
        }
        return outage
                + unrecovered(result).map(words -> ", but " + words).orElse("")
                + result.requests().backlogCaveat();
    }

    /** Names the clients and keys that never succeeded again; empty if all recovered. */
    public static Optional<String> unrecovered(RunResult result) {
        return Optional.of(result.details().unrecovered())
                .filter(scopes -> !scopes.isEmpty())
                .map(scopes -> (scopes.stream().anyMatch(scope -> scope.startsWith("key ")) ? "at least " : "")
                        + Counted.first(3, scopes) + " never succeeded again");
    }

    /** Returns where a check failed, such as {@code at 12.25ms, step 4812}; empty if that is unknown. */
    public static String place(CheckVerdict check) {
        String at = check.at() == null ? "" : "at " + Durations.format(check.at());
        String event = check.step() == null ? "" : "step " + check.step();
        if (!at.isEmpty() || !event.isEmpty()) {
            return at.isEmpty() || event.isEmpty() ? at + event : at + ", " + event;
        }
        return check.operations().isEmpty()
                ? ""
                : "operation " + check.operations().get(0);
    }

    /** Returns a threshold's value and its limit. */
    public static String measured(RunResult result, RunResult.Threshold threshold) {
        return result.details().valueOf(threshold) + ", limit " + threshold.limit();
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

    /** Returns the state of a saved case in which a check failed. */
    public static String savedCase(CaseReplay.Outcome outcome, String check) {
        return switch (outcome) {
            case STILL_FAILS -> "still fails " + check + ", with the same digest";
            case STILL_FAILS_WITH_OTHER_EVENTS -> "still fails " + check + ", but some events are different";
            case STILL_FAILS_IN_A_SIMILAR_RUN -> "still fails " + check + " in a similar run";
            case FAILS_DIFFERENTLY -> "still fails";
            case FIXED -> "no longer fails " + check;
            case WEAK_EVIDENCE -> "passes " + check + ", but the evidence of a fix is weak";
            case NO_LONGER_APPLIES -> "no longer applies";
        };
    }

    /** Returns a table of what the clients of each zone experienced. */
    public static Table zones(RunResult result) {
        ImpactTable impact = result.impact();
        List<String> outcomes = new ArrayList<>(List.of("ok", "late", "failed", "unknown", "never sent"));
        for (String rare : List.of("late", "never sent")) {
            if (result.requests().counts().byOutcome().getOrDefault(rare, 0L) == 0) {
                outcomes.remove(rare);
            }
        }
        List<List<String>> rows = new ArrayList<>();
        for (ZoneFigures zone : result.zones()) {
            LatencyFigures latency = zone.requests().latency(impact.operation()).orElse(null);
            Map<String, Long> counts = zone.requests().counts().byOutcome();
            List<String> row = new ArrayList<>(List.of(
                    zone.zone(),
                    Format.count(zone.clients()),
                    latency == null
                            ? "-"
                            : impact.latency(latency.f(), latency.p50()).text(),
                    latency == null
                            ? "-"
                            : impact.latency(latency.f(), latency.p99()).text()));
            outcomes.forEach(outcome -> row.add(Format.count(counts.getOrDefault(outcome, 0L))));
            row.add(
                    zone.longestOutage() == 0
                            ? "-"
                            : impact.outage(zone.longestOutage()).text());
            rows.add(row);
        }
        List<String> heading =
                new ArrayList<>(List.of("zone", "clients", impact.heading("p50"), impact.heading("p99")));
        heading.addAll(outcomes);
        heading.add("unavailable");
        if (result.lock() instanceof Leadership) {
            // The latencies and outages would be the time as a standby.
            Stream.concat(Stream.of(heading), rows.stream()).forEach(row -> {
                row.remove(row.size() - 1);
                row.subList(2, 4).clear();
            });
        }
        return new Table("zones", "By client zone", heading, rows);
    }

    /** Returns a suffix that says which requests were measured; empty if all were. */
    public static String measuredPeriod(RunResult result) {
        return result.hasServices()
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
