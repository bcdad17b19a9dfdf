package dev.orrery.scenarios.result;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of a scenario's runs with several seeds, from which a sweep and a JUnit test get their verdict.
 *
 * @param expect the check that the scenario expects to fail, or {@link RunOutcome#PASS}
 * @param failed the runs with an unexpected failure
 * @param shown the runs with only the expected failure
 * @param brokenChecks the inconclusive runs in which a check threw an exception
 * @param omitted the faults, checks and thresholds that took place in no run
 * @param tested the passed runs in which the faults took place
 */
public record SeedCounts(
        String expect,
        boolean isHunt,
        long seeds,
        long failed,
        long shown,
        long inconclusive,
        long brokenChecks,
        long tested,
        List<String> unreachedGoals,
        List<String> neverSucceeded,
        List<String> omitted) {
    /** The end of the reason if the expected failure did not occur. */
    public static final String PASSED_IN_ALL_RUNS = "passed in all runs";

    /** A verdict, with the reasons why it is not a pass. */
    public record Judgement(Verdict verdict, List<String> reasons) {}

    /** Returns whether an operation had its effect. A rejection, as of a compare-and-set, is only a response. */
    public static boolean isSuccess(Operation operation) {
        return operation.outcome() == Operation.Outcome.OK && !Boolean.FALSE.equals(operation.output());
    }

    /** Describes the goals and the expected failure that at least one run must show, but none did. */
    public List<String> missing() {
        List<String> missing = new ArrayList<>();
        if (lacksExpectedFailure() && inconclusive == 0 && failed == 0 && seeds > 0) {
            missing.add(expect + " was expected to fail, but " + PASSED_IN_ALL_RUNS);
        }
        unreachedGoals.forEach(goal -> missing.add("no run reached the goal " + goal));
        return missing;
    }

    /**
     * Decides the verdict.
     *
     * @param ifMissing the verdict if something is {@link #missing}, which is a failure only if no further seeds could show it
     */
    public Judgement judge(Verdict ifMissing) {
        if (failed + shown == 0 && doubt().isEmpty() && ifMissing != Verdict.PASS && !omitted.isEmpty()) {
            return new Judgement(Verdict.INCONCLUSIVE, omitted);
        }
        List<String> reasons = new ArrayList<>();
        if (failed > 0) {
            reasons.add(Counted.grouped(failed) + " of " + Counted.of(seeds, "seed") + " failed"
                    + (expect.equals(RunOutcome.PASS) ? "" : " a check or threshold other than " + expect));
        }
        if (ifMissing != Verdict.PASS) {
            reasons.addAll(missing());
        }
        if (!reasons.isEmpty()) {
            return new Judgement(failed > 0 ? Verdict.FAIL : ifMissing, reasons);
        }
        return doubt().isEmpty()
                ? new Judgement(Verdict.PASS, List.of())
                : new Judgement(Verdict.INCONCLUSIVE, List.of(doubt()));
    }

    private boolean lacksExpectedFailure() {
        return !expect.equals(RunOutcome.PASS) && shown == 0;
    }

    private String doubt() {
        if (seeds == 0) {
            return "no seed was run";
        } else if (shown > 0 && brokenChecks == 0) {
            return "";
        } else if (!isHunt || lacksExpectedFailure() || brokenChecks > 0) {
            return inconclusive == 0 ? "" : Counted.of(inconclusive, "run") + " had no verdict";
        } else if (3 * tested < seeds) {
            // The faults of a hunt can block every request of a run, so a third of the variations is enough.
            return "only " + Counted.grouped(tested) + " of " + Counted.of(seeds, "variation") + " tested anything";
        }
        return neverSucceeded.isEmpty() ? "" : String.join(", ", neverSucceeded) + " never succeeded";
    }
}
