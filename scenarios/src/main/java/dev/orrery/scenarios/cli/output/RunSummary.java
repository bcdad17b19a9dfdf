package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Load.Closed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The result of a run, as text: the scenario, each check with its evidence, figures, and the verdict.
 *
 * <pre>
 * raft-leader-isolated  raft-kv, 5 nodes, 8 clients, 60s virtual, seed 0x2A
 *   ✗ leader-completeness  at 12.25ms, step 4812
 *       n4 leads term 3 without entry 7, which was committed in term 2
 *   ✓ 12 other checks passed, 3 not exercised (-v lists them)
 *   requests    4,000 due: 3,871 ok (96.78%), 52 failed, 77 unknown
 *   latency     p50 8.6ms  p99 1s  p99.9 1.02s  max 1.02s
 *   faults      3 partition, 5 kill
 *   60s virtual in 0.42s (143x), 184,211 events, digest 0x9F3C21AA00000000
 * FAILED  leader-completeness failed
 * </pre>
 */
final class RunSummary {
    /** The duration from which an outage at the end of a run gets a warning, whatever the timeout. */
    private static final long MIN_FINAL_OUTAGE_NANOS = 1_000_000_000;

    /** Matches the notice about exits, unless each program only finished once. */
    private static final Pattern CRASH =
            Pattern.compile(" exited at \\S+ with status [1-9]|; before that, it had exited");

    private RunSummary() {}

    /** Returns the first line, which is known before the run. */
    static String heading(Subject subject, Seed seed, StatusSymbols symbols) {
        return heading(subject, "seed " + seed.brief(), symbols);
    }

    /** Returns the first line for several seeds. */
    static String heading(Subject subject, String seeds, StatusSymbols symbols) {
        Scenario scenario = subject.scenario();
        Overrides overrides = subject.overrides();
        List<String> profiles = Profile.namedIn(subject.text());
        return symbols.strong(scenario.name())
                + (overrides.isEmpty() ? "" : " with " + String.join(", ", overrides.arguments())) + "  "
                + scenario.system().provider().name()
                + (profiles.isEmpty() ? "" : " like " + String.join(", ", profiles)) + ", "
                + scenario.system().describeNodes() + ", "
                + (scenario.system().hasServices()
                        ? ""
                        : Format.count(scenario.workload().load().clients(), "client")
                                + pairedRate(scenario.workload().load()) + ", ")
                + Durations.format(scenario.duration()) + " virtual, " + seeds;
    }

    /**
     * Returns the lines between the first one and the verdict.
     *
     * @param isListed selects, by name, the checks that get their own line even if they found no violation
     */
    static List<String> body(RunResult result, StatusSymbols symbols, Predicate<String> isListed) {
        List<String> lines = new ArrayList<>(CheckSummary.lines(result, symbols, isListed));
        lines.addAll(MetricSummary.lines(result, symbols));
        return lines;
    }

    /** Returns a line if the scenario has thresholds and the run stopped before they were evaluated. */
    static List<String> skippedThresholds(Scenario scenario, RunResult result) {
        if (scenario.thresholds().isEmpty() || !result.thresholds().isEmpty()) {
            return List.of();
        }
        boolean stoppedAtViolation = result.outcome().verdict() == Verdict.FAIL
                && !result.outcome().interrupted()
                && !result.source().keepGoing();
        return List.of(TextLayout.field(
                "thresholds",
                "not evaluated, because the run "
                        + (stoppedAtViolation ? "stopped at a violation (see --keep-going)" : "ended early")));
    }

    /** Returns the lines directly above the verdict: what the run did not test. */
    static List<String> warnings(Scenario scenario, RunResult result, StatusSymbols symbols) {
        List<String> warnings = new ArrayList<>();
        result.plan().warnings().forEach(warning -> warnings.add(warning.text()));
        boolean countsRequests = scenario.thresholds().stream()
                .anyMatch(threshold -> threshold.measure() == Measure.PERCENTILE
                        || threshold.measure() == Measure.MEAN
                        || threshold.measure().isShare());
        if (countsRequests
                && result.outcome().verdict() == Verdict.PASS
                && !result.outages().isEmpty()
                && scenario.workload().load() instanceof Closed) {
            warnings.add(
                    "with 'think', clients send nothing while they wait, so percentages and percentiles understate an outage:"
                            + " use 'rate', or a threshold on 'unavailable'");
        }
        if (result.outcome().verdict() == Verdict.PASS) {
            if (scenario.system().isNative()) {
                result.notices().stream()
                        .filter(notice -> CRASH.matcher(notice).find())
                        .forEach(notice -> warnings.add("a program crashed after a fault: " + notice));
            }
            if (result.checks().stream().anyMatch(CheckSummary::onlyMeasures)) {
                warnings.add(
                        "these quorums allow stale reads: to fail on them, list read-your-writes and monotonic-reads under 'checks'");
            }
            if (result.outages().stream()
                    .anyMatch(outage -> outage.isTotal()
                            && outage.to() == scenario.duration()
                            && outage.length() > Math.min(scenario.workload().timeout(), MIN_FINAL_OUTAGE_NANOS))) {
                warnings.add(
                        "the system did not recover, so no later request could show a violation: to require a recovery, add 'heal' or a threshold on 'unavailable'");
            }
        }
        return symbols.warnings(warnings);
    }

    /** Returns the last line: the verdict. */
    static String verdict(RunResult result, StatusSymbols symbols) {
        RunOutcome outcome = result.outcome();
        if (outcome.interrupted()) {
            return symbols.uncertain("INTERRUPTED") + "  at "
                    + Durations.brief(result.extent().virtualNanos())
                    + (outcome.verdict() == Verdict.FAIL ? ", after " + outcome.reason() : "");
        }
        if (outcome.expected()) {
            return outcome.expect().equals(RunOutcome.PASS)
                    ? symbols.success("PASSED") + "  " + passedChecks(result) + longestOutage(result)
                    : symbols.expectedFailure(outcome.expect() + " failed");
        }
        if (outcome.verdict() == Verdict.INCONCLUSIVE) {
            return symbols.uncertain("INCONCLUSIVE") + "  " + result.reason();
        }
        return symbols.failure("FAILED") + "  " + result.reason();
    }

    private static String passedChecks(RunResult result) {
        int untested = result.notExercised().size();
        int passed = result.checks().size() - untested;
        return passed == 0
                ? "but no check was exercised"
                : Format.count(passed, "check") + (untested == 0 ? "" : " (" + untested + " more not exercised)");
    }

    /** Returns an addition to the verdict, so that a run with an outage does not look like one without. */
    private static String longestOutage(RunResult result) {
        if (result.lock() instanceof JobRuns job && job.missed() > 0) {
            return ", " + Format.count(job.missed(), "missed period");
        }
        Optional<Outage> longest = result.outages().stream().max(Comparator.comparingLong(Outage::length));
        String words = longest.map(outage -> ", unavailable for up to " + Durations.brief(outage.length())
                        + (outage.isTotal() ? "" : " (" + outage.scope() + ")"))
                .orElse("");
        long nanos = longest.map(Outage::length).orElse(0L);
        return result.zones().stream()
                .max(Comparator.comparingLong(ZoneFigures::longestOutage))
                .filter(zone -> zone.longestOutage() >= nanos + ZoneFigures.MIN_OUTAGE_NANOS)
                .map(zone -> (words.isEmpty() ? ", unavailable" : words + ",") + " in zone " + zone.zone()
                        + " for up to " + Durations.brief(zone.longestOutage()))
                .orElse(words.isEmpty() ? result.requests().backlogCaveat() : words);
    }

    /** Returns the rate of a lock's default load, which the scenario does not state; otherwise an empty string. */
    private static String pairedRate(Load load) {
        return load instanceof Load.Open open && open.inPairs() && open.stages().size() == 1
                ? " at " + open.stages().get(0).rate()
                : "";
    }
}
