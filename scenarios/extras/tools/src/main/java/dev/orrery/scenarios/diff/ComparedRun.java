package dev.orrery.scenarios.diff;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The parts of a run's result that are compared.
 *
 * @param checks the verdict and the message of each check and threshold, by its name
 * @param verdicts the checks without their messages. A check that was not exercised has passed
 * @param faults the description of each executed fault, by its id
 * @param latency the latency of each kind of operation, by its name
 *
 * @param version the version of Orrery that wrote the result
 */
public record ComparedRun(
        Map<String, String> checks,
        Map<String, String> verdicts,
        Map<String, String> faults,
        Map<String, Latency> latency,
        String version) {

    /** The median and the 99th percentile of a latency, in nanoseconds. */
    public record Latency(Measured p50, Measured p99) {}

    /** Returns these parts together with what distinguishes the stored run from its rerun, so that the comparison includes it. */
    public ComparedRun withStored(String difference) {
        Map<String, String> all = new LinkedHashMap<>(checks);
        all.put("stored run, where it differs from its rerun", difference);
        return new ComparedRun(all, verdicts, faults, latency, version);
    }

    /** Returns this run with only the verdicts of its checks, for a comparison with another version, whose messages may be worded differently. */
    public ComparedRun withoutMessages() {
        Map<String, String> all = new LinkedHashMap<>(checks);
        all.putAll(verdicts);
        return new ComparedRun(all, verdicts, faults, latency, version);
    }

    /** Returns the parts of a result. */
    public static ComparedRun of(RunResult result) {
        Map<String, String> checks = new LinkedHashMap<>();
        Map<String, String> verdicts = new LinkedHashMap<>();
        for (CheckVerdict check : result.checks()) {
            String reason = check.notExercised();
            String verdict = check.verdict().word();
            verdicts.put(check.name(), verdict);
            checks.put(check.name(), reason == null ? verdict + ": " + check.message() : "not exercised: " + reason);
        }
        result.thresholds()
                .forEach(threshold -> checks.put(
                        threshold.name() + " " + threshold.limit(),
                        threshold.verdict().word() + ": "
                                + (threshold.verdict() == Verdict.INCONCLUSIVE
                                        ? threshold.value()
                                        : result.details().measured(threshold).marked(threshold.value()))));
        Map<String, String> faults = new LinkedHashMap<>();
        result.plan().steps().forEach(fault -> faults.put(fault.id(), fault.what()));
        Map<String, Latency> latency = new LinkedHashMap<>();
        result.requests()
                .latency()
                .forEach(each -> latency.put(
                        each.f(),
                        new Latency(
                                result.impact().latency(each.f(), each.p50()),
                                result.impact().latency(each.f(), each.p99()))));
        return new ComparedRun(
                checks, verdicts, faults, latency, result.source().version());
    }
}
