package dev.orrery.sim.check;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that replicas converge within a bound once the faults are healed, although clients continue to write.
 *
 * <p>At the end of a run replicas may differ in an object only if a client has changed it within the bound. This is eventual
 * consistency (Terry et al., 1995; Vogels, 2009) with a deadline.
 */
public final class Convergence implements HistoryCheck {
    private static final String NAME = "convergence";

    private final long healedAt;
    private final long convergeWithin;
    private final long endedAt;
    private final List<Disagreement> disagreements;

    /**
     * Creates the check of one run.
     *
     * @param healedAt virtual nanoseconds at which the faults were healed
     * @param convergeWithin the time that replicas may take to converge, in nanoseconds, more than 0
     * @param endedAt virtual nanoseconds at which the run ended
     * @param disagreements the differences between the replicas at the end
     */
    public Convergence(long healedAt, long convergeWithin, long endedAt, List<Disagreement> disagreements) {
        this.healedAt = healedAt;
        this.convergeWithin = convergeWithin;
        this.endedAt = endedAt;
        this.disagreements = List.copyOf(disagreements);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        long since = endedAt - convergeWithin;
        if (since < healedAt) {
            return CheckResult.inconclusive(
                    NAME,
                    "the run ended " + Durations.brief(endedAt - healedAt) + " after the heal, within the "
                            + Durations.format(convergeWithin) + " allowed");
        }
        Map<String, Operation> changes = lastChanges(history);
        int recentDifferences = 0;
        int recentKeys = 0;
        for (Disagreement disagreement : disagreements) {
            if (disagreement.since() > since) {
                recentDifferences++;
                continue;
            }
            Operation change = disagreement.key() == null ? null : changes.get(disagreement.key());
            if (change != null && Math.max(change.invokedAt(), change.completedAt()) > since) {
                recentKeys++;
                continue;
            }
            String message = disagreement.what() + ", " + Durations.brief(endedAt - healedAt) + " after the heal";
            return CheckResult.fail(
                            NAME,
                            change == null
                                    ? message
                                    : message + " and " + Durations.brief(endedAt - change.invokedAt())
                                            + " after the key was last changed",
                            change == null ? List.of() : List.of(change.index()))
                    .ofKind(disagreement.kind());
        }
        String differences = recentDifferences > 0
                ? " except for " + Counted.of(recentDifferences, "difference") + " that arose"
                : recentKeys > 0 ? " except for " + Counted.of(recentKeys, "key") + " changed" : "";
        return CheckResult.pass(
                        NAME,
                        "all healed replicas agree"
                                + (differences.isEmpty()
                                        ? ""
                                        : differences + " in the last " + Durations.format(convergeWithin)))
                .notExercisedIf(changes.isEmpty(), "no client changed a key");
    }

    /** The last operation on each key other than a read, which may have changed it. */
    private static Map<String, Operation> lastChanges(History history) {
        Map<String, Operation> changes = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (!operation.f().equals("read") && operation.outcome() != Operation.Outcome.FAIL) {
                changes.put(String.valueOf(operation.key()), operation);
            }
        }
        return changes;
    }
}
