package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.transaction.inference.Finding;
import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that all reads of a bank found the same total, without looking at single transfers: takes one pass over the history. */
public final class BankTotals implements HistoryCheck {
    /** The name of the check. */
    public static final String NAME = "total";

    static final String DESCRIPTION =
            "Every read of the bank finds the same accounts with the same total, and no account is"
                    + " overdrawn. A violation means that a read was not a snapshot, or that an update was lost."
                    + " To check individual transfers too, use serializable.";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public @Nullable String unmetNeed(Set<String> operations) {
        return operations.contains("transfer") && operations.contains("read") ? null : "the bank workload";
    }

    @Override
    public CheckResult check(History history) {
        Findings findings;
        try {
            findings = BankAnomalies.ofTotals(history);
        } catch (MalformedTransaction malformed) {
            return CheckResult.inconclusive(NAME, "this is not a bank history: " + malformed.getMessage());
        }
        List<Finding> found = findings.examples();
        if (!found.isEmpty()) {
            return CheckResult.fail(NAME, found.get(0).message(), found.get(0).operations())
                    .ofKind(found.get(0).anomaly().text());
        }
        long reads = history.operations().stream()
                .filter(operation -> operation.f().equals("read") && operation.outcome() == Outcome.OK)
                .count();
        return reads == 0
                ? CheckResult.inconclusive(NAME, "no read got a response, so there is nothing to check")
                : CheckResult.pass(NAME, reads + " reads found the same total")
                        .notExercisedIf(reads == 1, "only one read completed");
    }

    @Override
    public HistoryWatch watch() {
        return new TransactionWatch(this);
    }
}
