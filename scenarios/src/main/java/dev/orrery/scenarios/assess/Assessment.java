package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.result.Verdict;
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
    public boolean lacksWrites() {
        return !baseline.samples().isEmpty() && baseline.samples().stream().allMatch(Sample::lacksWrites);
    }

    /** Returns the verdict. A failure mode that was not run does not count towards a pass. */
    public Verdict verdict() {
        if (!breaches().isEmpty()) {
            return Verdict.FAIL;
        }
        return isInterrupted
                        || !product.voids().isEmpty()
                        || lacksWrites()
                        || !timing.outlastsTimeouts()
                        || all().stream().anyMatch(Finding::isInconclusive)
                ? Verdict.INCONCLUSIVE
                : Verdict.PASS;
    }
}
