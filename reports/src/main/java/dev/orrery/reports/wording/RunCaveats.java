package dev.orrery.reports.wording;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.RequestCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The reasons why a run that passed shows less than it seems to. */
public final class RunCaveats {
    /** The duration from which an outage at the end of a run gets a warning, whatever the timeout. */
    private static final long MIN_FINAL_OUTAGE_NANOS = 1_000_000_000;

    private static final String ONLY_TOTAL =
            "this limit covers only total outages; use 'answered' to limit outages of some clients, zones or keys";

    private RunCaveats() {}

    /** Returns warnings about what the run did not test. */
    public static List<String> warnings(Scenario scenario, FinishedRun run) {
        RunResult result = run.result();
        List<String> warnings = new ArrayList<>();
        result.plan().caveats().forEach(warning -> warnings.add(warning.text()));

        if (result.outcome().verdict() == Verdict.PASS && scenario.system().isNative() && !result.hasServices()) {
            run.crashes().ifPresent(exits -> warnings.add("a program crashed after a fault: " + exits));
        }
        if (result.outcome().verdict() == Verdict.FAIL
                && !result.outcome().expected()
                && !result.source().keepGoing()
                && run.broken() == null
                && result.extent().virtualNanos() < scenario.duration()
                && !scenario.faults().faults().isEmpty()
                && run.faults().isEmpty()) {
            warnings.add("the run failed before its first fault: to see the faults too, use --keep-going");
        }
        ofFinalOutage(result, scenario.workload().timeout()).ifPresent(warnings::add);
        return warnings;
    }

    /**
     * Returns a warning if a run passed although it ended in an outage.
     *
     * @param timeoutNanos the clients' timeout; {@code Long.MAX_VALUE} if it is unknown
     */
    public static Optional<String> ofFinalOutage(RunResult result, long timeoutNanos) {
        boolean endsInOutage = result.outages().stream()
                .anyMatch(outage -> outage.isTotal()
                        && outage.to() == result.extent().virtualNanos()
                        && outage.length() > Math.min(timeoutNanos, MIN_FINAL_OUTAGE_NANOS));
        return endsInOutage && result.outcome().verdict() == Verdict.PASS
                ? Optional.of(
                        "the system did not recover, so no later request could show a violation: to require a recovery, add 'heal' or a threshold on 'unavailable'")
                : Optional.empty();
    }

    /** Returns what a threshold that was met does not cover in this run. */
    public static Optional<String> ofThreshold(RunResult result, Threshold threshold) {
        String name = threshold.name();
        if (name.equals(MetricKind.UNAVAILABLE.word()) && hasPartialOutage(result)) {
            return Optional.of(ONLY_TOTAL);
        }
        long listed = result.outages().stream().mapToLong(Outage::length).max().orElse(Outages.MIN_NANOS);
        if (name.equals(MetricKind.UNAVAILABLE.word())
                && threshold.verdict() == Verdict.PASS
                && result.details().measured(threshold).nanos() > 1.01 * listed) {
            return Optional.of("this wait is not listed as an outage, because it was the startup or ordinary latency");
        }
        return ofUnknownOutcomes(name, result.requests().counts());
    }

    /** Returns what a threshold that all seeds met does not cover. A sweep does not record partial outages, so it cannot rule them out. */
    public static Optional<String> ofSweptThreshold(String name, RequestCounts counts) {
        return name.equals(MetricKind.UNAVAILABLE.word()) ? Optional.of(ONLY_TOTAL) : ofUnknownOutcomes(name, counts);
    }

    private static Optional<String> ofUnknownOutcomes(String name, RequestCounts counts) {
        boolean toleratesUnknown = Metric.measureOf(name)
                .filter(measure -> measure == MetricKind.FAILED || measure.isLatency())
                .isPresent();
        return toleratesUnknown && 100 * counts.unknown() > counts.decided()
                ? Optional.of("unknown outcomes can meet this limit; use 'answered' to limit them")
                : Optional.empty();
    }

    /** Returns whether some clients may have been without service while others were not. */
    private static boolean hasPartialOutage(RunResult result) {
        RequestCounts counts = result.requests().counts();
        return counts.ok() < counts.decided()
                || !ZoneOutages.andOverall(result).stream().allMatch(Outage::isTotal);
    }
}
