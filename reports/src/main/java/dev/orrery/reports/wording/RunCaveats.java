package dev.orrery.reports.wording;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.scenarios.run.RunFindings;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.RequestCounts;
import java.util.Optional;

/** The reasons why a run that passed shows less than it seems to. */
public final class RunCaveats {

    private static final String ONLY_TOTAL =
            "this limit covers only total outages; use 'answered' to limit outages of some clients, zones or keys";

    private RunCaveats() {}

    /** Returns a warning if a stored run passed although it ended in an outage. */
    public static Optional<String> ofFinalOutage(RunResult result) {
        boolean endsInOutage = result.outages().stream()
                .anyMatch(outage -> outage.isTotal()
                        && outage.to() == result.extent().virtualNanos()
                        && outage.length() > RunFindings.MIN_FINAL_OUTAGE_NANOS);
        return Optional.of(RunFindings.NO_RECOVERY)
                .filter(warning -> endsInOutage && result.outcome().verdict() == Verdict.PASS);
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
        boolean toleratesUnknown = Metric.kindOf(name)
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
