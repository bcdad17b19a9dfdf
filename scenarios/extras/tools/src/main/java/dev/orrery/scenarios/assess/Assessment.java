package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The impact of each failure mode on the clients of a cluster, and the settings that reduce it.
 *
 * @param modes the failure modes, including those that were not run
 * @param rejected the settings that were not tried, each with the reason
 * @param isInterrupted whether the user ended the assessment early
 */
public record Assessment(
        Product product,
        Timing timing,
        Finding baseline,
        List<Finding> modes,
        List<Mitigation> mitigations,
        Map<String, String> rejected,
        boolean isInterrupted) {

    /** Returns the failure modes that have results. */
    public List<Finding> tested() {
        return modes.stream().filter(finding -> !finding.samples().isEmpty()).toList();
    }

    /** Returns the baseline and the failure modes. */
    public List<Finding> all() {
        return Stream.concat(Stream.of(baseline), modes.stream()).toList();
    }

    /** Returns the findings in which a check or a threshold failed. */
    public List<Finding> breaches() {
        return all().stream().filter(finding -> !finding.failures().isEmpty()).toList();
    }

    /** Returns whether no write was acknowledged even without faults, so that none could be lost. */
    boolean lacksWrites() {
        return !baseline.samples().isEmpty() && baseline.samples().stream().allMatch(Sample::lacksWrites);
    }

    /** Returns the verdict. A failure mode that was not run does not count towards a pass. */
    public Verdict verdict() {
        if (!breaches().isEmpty()) {
            return Verdict.FAIL;
        }
        return doubt().isEmpty() ? Verdict.PASS : Verdict.INCONCLUSIVE;
    }

    /** Returns the first input that the runs could not honour, with its fix; empty if they honoured all inputs. */
    String notSimulated() {
        return Stream.ofNullable(baseline.mode().subject())
                .flatMap(cluster -> cluster.scenario().notSimulated().stream())
                .findFirst()
                .orElse("");
    }

    /** Returns why an assessment without a failure does not pass; empty if it does. */
    String doubt() {
        if (isInterrupted) {
            return "no violation in the runs so far";
        } else if (!notSimulated().isEmpty()) {
            return "no run failed, but " + notSimulated();
        } else if (!timing.outlastsTimeouts()) {
            return "no run failed, but faults do not outlast timeouts above " + Durations.format(Timing.MAX_TIMEOUT);
        } else if (lacksWrites()) {
            return "no run failed, but no write succeeded, so lost writes were not tested (check workload.mix)";
        }
        if (all().stream().anyMatch(Finding::isInconclusive)) {
            return "no run failed, but some had no verdict";
        }
        List<Sample> samples =
                all().stream().flatMap(finding -> finding.samples().stream()).toList();
        FaultWarnings findings = new FaultWarnings();
        samples.forEach(sample -> findings.add(sample.findings(), sample.seed()));
        return findings.omitted(samples.size()).stream()
                .findFirst()
                .map(omitted -> "no run failed, but " + omitted)
                .orElse("");
    }
}
