package dev.orrery.scenarios.regression;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.system.LockStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The meaning of a run for the check that a saved case failed. A system that stops working violates no safety check, but is not fixed. */
enum Evidence {
    PASSED("passed"),
    FAILED("failed"),
    OTHER_FAILURE("failed another check"),
    INCONCLUSIVE("inconclusive"),
    INVALID("invalid"),
    UNTESTED("did not exercise the check"),
    STALLED("ended with operations that no longer succeed");

    /** The number of consecutive failures of an operation, and their nanoseconds, from which it no longer works. */
    private static final int MIN_FAILURES = 3;

    private static final long MIN_STALL_NANOS = 1_000_000_000;

    final String description;

    Evidence(String description) {
        this.description = description;
    }

    static Evidence of(FinishedRun run, String check) {
        RunResult result = run.result();
        if (Signature.of(result).isPresent()) {
            return Signature.fails(result, check) ? FAILED : OTHER_FAILURE;
        } else if (result.amongSeeds() != Verdict.PASS) {
            boolean isOnlyStalled = result.operations().ok() > 0
                    && result.checks().stream()
                            .filter(each -> each.verdict() == Verdict.INCONCLUSIVE && each.notExercised() == null)
                            .map(CheckVerdict::name)
                            .toList()
                            .equals(List.of(StandingCheck.WORKS_AT_THE_END.text()));
            return isOnlyStalled ? STALLED : INCONCLUSIVE;
        } else if (result.thresholds().stream()
                .anyMatch(limit -> limit.name().equals(check) && limit.notExercised() == null)) {
            // A threshold itself says which outages are acceptable.
            return PASSED;
        }
        return !isExercised(result, check) ? UNTESTED : isStalled(run.measured().requests()) ? STALLED : PASSED;
    }

    private static boolean isExercised(RunResult result, String check) {
        boolean isListedOnlyOnFailure = List.of(
                        "", Signature.CRASH, StandingCheck.NO_EXCEPTION.text(), StandingCheck.PROGRAMS_RUN.text())
                .contains(check);
        return isListedOnlyOnFailure
                || result.checks().stream().anyMatch(each -> each.name().equals(check) && each.isPassed());
    }

    private static boolean isStalled(MeasuredRequests requests) {
        Map<String, List<Request>> sinceLastSuccess = new TreeMap<>();
        for (Request request : requests.waiting()) {
            if (request.succeeded()) {
                sinceLastSuccess.remove(request.name());
            } else if (request.missed() && requests.lockStep(request.name()) != LockStep.TRY) {
                // A try on a busy lock fails by design.
                sinceLastSuccess
                        .computeIfAbsent(request.name(), first -> new ArrayList<>())
                        .add(request);
            }
        }
        long end = requests.ledger().until();
        long start = end - Math.min(MIN_STALL_NANOS, end / 2);
        return sinceLastSuccess.values().stream()
                .anyMatch(failures -> failures.get(0).sentAt() <= start
                        && (failures.size() >= MIN_FAILURES || failures.get(0).timedOut()));
    }
}
