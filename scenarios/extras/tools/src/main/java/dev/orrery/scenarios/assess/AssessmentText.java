package dev.orrery.scenarios.assess;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.assess.FailureMode.Evidence;
import dev.orrery.scenarios.assess.Mitigation.Effect;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The cells and sentences that an assessment's terminal output and its HTML report have in common. */
public record AssessmentText(Assessment assessment) {
    /** The headings of a {@link #row}. */
    public static final List<String> COLUMNS =
            List.of("failure mode", "evidence", "unavailable (worst)", "writes-lost", "p99", "answered");

    private static final String UNTIL_THE_END = "until the fault ends";
    private static final String TO = " → ";

    /** The length in nanoseconds below which a gap between responses is just latency. */
    static final double NO_OUTAGE = Outages.MIN_NANOS;

    /** Returns the cells for a failure mode. */
    public List<String> row(Finding finding) {
        return List.of(
                finding.mode().name(),
                evidence(finding).words(),
                outageWithWorst(finding),
                lost(finding),
                p99(finding),
                answered(finding));
    }

    static Evidence evidence(Finding finding) {
        return finding.isInconclusive() ? Evidence.CANNOT_SAY : finding.mode().evidence();
    }

    private static String outage(Finding finding, double nanos, boolean isStuck) {
        return isStuck ? UNTIL_THE_END : nanos < NO_OUTAGE ? "none" : (isOpen(finding) ? ">=" : "") + duration(nanos);
    }

    private static boolean isOpen(Finding finding) {
        return finding.samples().stream().anyMatch(Sample::isOutageOpen);
    }

    private static String meanOutage(Finding finding) {
        return outage(
                finding,
                finding.mean(Sample::outage),
                finding.stuck() == finding.samples().size());
    }

    private static String outageWithWorst(Finding finding) {
        String mean = meanOutage(finding);
        String worst = outage(finding, finding.worst(Sample::outage), finding.stuck() > 0);
        return mean.equals(worst) ? mean : mean + " (" + worst + ")";
    }

    /** Returns the mean. A rare loss is rounded up, so that it does not read as none. */
    private static String lost(Finding finding) {
        double mean = finding.mean(Sample::lost);
        boolean isPartial = finding.samples().stream().anyMatch(sample -> Double.isNaN(sample.lost()));
        if (isPartial && finding.broken().stream().anyMatch(Sample::isLoss)) {
            return "some";
        }
        return isPartial || Double.isNaN(mean) ? "unknown" : Format.count(Math.max(mean > 0 ? 1 : 0, Math.round(mean)));
    }

    private static String p99(Finding finding) {
        return Measured.mean(finding.samples().stream()
                        .flatMap(sample -> Stream.ofNullable(sample.p99()))
                        .toList())
                .map(Measured::text)
                .orElse("-");
    }

    private static String duration(double nanos) {
        return Double.isNaN(nanos) ? "-" : Durations.brief(Math.round(nanos));
    }

    private static String answered(Finding finding) {
        double errors = finding.mean(Sample::errors);
        return Double.isNaN(errors) ? "-" : MetricKind.Unit.PERCENT.rounded(BigDecimal.valueOf(100 - errors));
    }

    /** Describes a change, such as {@code unavailable 1.3s → 620ms}. */
    public String change(Effect effect) {
        Finding without = effect.without();
        Finding with = effect.with();
        String ofRuns = " of " + Format.count(with.samples().size(), "run");
        return switch (effect.metric()) {
            case GUARANTEES ->
                effect.isGain()
                        ? "all guarantees hold"
                        : String.join(
                                ", ",
                                with.broken().stream()
                                        .filter(name -> !without.broken().contains(name))
                                        .toList());
            case WRITES_LOST -> "writes-lost " + lost(without) + TO + lost(with);
            case OUTAGE -> outageChange(without, with, effect.isGain());
            case FAILOVERS -> "a failover in " + without.failovers() + TO + with.failovers() + ofRuns;
            case LATENCY -> "p99 " + p99(without) + TO + p99(with);
            case ERRORS -> "answered " + answered(without) + TO + answered(with);
        };
    }

    private static String outageChange(Finding without, Finding with, boolean isGain) {
        if (without.stuck() == without.samples().size()
                && with.stuck() == with.samples().size()) {
            double change = with.mean(Sample::outage) - without.mean(Sample::outage);
            return "unavailable " + duration(Math.abs(change)) + (change < 0 ? " shorter" : " longer") + ", and still "
                    + UNTIL_THE_END;
        }
        return "unavailable "
                + (isGain
                        ? meanOutage(without) + TO + meanOutage(with)
                        : outageWithWorst(without) + TO + outageWithWorst(with));
    }

    /** Returns the words for a mitigation without a cost. They include the number of seeds, because few seeds can miss a rare cost. */
    public String noCost() {
        return "nothing in " + Format.count(assessment.tested().size(), "failure mode") + " with "
                + Format.count(assessment.baseline().samples().size(), "seed") + " each";
    }

    /** Returns a clause such as {@code if the leader loses power}. */
    public String when(Finding finding) {
        Subject subject = finding.mode().subject();
        String word = subject == null || subject.scenario().faults().hasFaults() ? "if " : "with ";
        return (finding.equals(assessment.baseline()) ? "in the " : word)
                + finding.mode().name();
    }

    /** Returns the words after the verdict. */
    public String conclusion() {
        List<Finding> known = assessment.tested().stream()
                .filter(finding -> evidence(finding) != Evidence.CANNOT_SAY)
                .toList();
        List<String> parts = new ArrayList<>();
        List<Finding> breaches = assessment.breaches();
        if (!breaches.isEmpty()) {
            int others = breaches.size() - 1;
            parts.add("guarantees violated " + when(breaches.get(0))
                    + (others == 0 ? "" : ", and in " + Format.count(others, "more failure mode")));
            if (!assessment.notSimulated().isEmpty()) {
                parts.add(assessment.notSimulated());
            }
        } else if (!assessment.doubt().isEmpty()) {
            parts.add(assessment.doubt());
        } else {
            long validated = count(Evidence.VALIDATED);
            parts.add("all guarantees held in " + Format.count(known.size(), "failure mode")
                    + (count(Evidence.MODELLED) > 0
                            ? " (" + (validated == 0 ? "none" : validated) + " validated)"
                            : ""));
        }
        if (count(Evidence.CANNOT_SAY) > 0) {
            parts.add("cannot say for " + Format.count(count(Evidence.CANNOT_SAY), "failure mode"));
        }
        known.stream()
                .filter(finding -> breaches.isEmpty() && finding.worst(Sample::lost) > 0)
                .findFirst()
                .ifPresent(finding -> parts.add("writes are lost " + when(finding) + ", which your checks allow"));
        known.stream()
                .filter(finding -> finding.worst(Sample::outage) >= NO_OUTAGE)
                .filter(finding -> finding.stuck() == 0)
                .max(Comparator.comparingDouble(finding -> finding.worst(Sample::outage)))
                .ifPresent(finding -> parts.add((isOpen(finding) ? "outages of at least " : "outages of up to ")
                        + duration(finding.worst(Sample::outage)) + " " + when(finding)));
        List<Finding> stuck =
                known.stream().filter(finding -> finding.stuck() > 0).toList();
        if (!stuck.isEmpty()) {
            parts.add("no recovery " + UNTIL_THE_END + " " + when(stuck.get(0))
                    + (stuck.size() == 1 ? "" : ", and in " + (stuck.size() - 1) + " more"));
        }
        return String.join("; ", parts);
    }

    private long count(Evidence evidence) {
        return assessment.modes().stream()
                .filter(finding -> evidence(finding) == evidence)
                .count();
    }

    /** Returns what the results rest on, and what they omit. */
    public String limits() {
        Product product = assessment.product();
        if (assessment.baseline().mode().evidence() == Evidence.REAL) {
            return "The installed servers ran with a simulated network, disks and clocks. Their CPU time is not measured.";
        } else if (product.name().isEmpty()) {
            return "The system is Orrery's own implementation, and stands for no specific product.";
        }
        return product.name()
                + (product.validated().isEmpty()
                        ? " is unvalidated: it has not been shown to agree with the real product. "
                        : " is a model. In validated failure modes, it agreed with the real product within 30% or 1 s. ")
                + (product.assumption().isEmpty() ? "" : product.assumption() + " ")
                + product.omissions();
    }
}
