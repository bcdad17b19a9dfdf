package dev.orrery.algorithms.lock.check;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.List;

/** Each transfer reads the same total balance of all accounts as at the beginning. */
public final class TotalConserved implements HistoryCheck {
    private static final String NAME = "total-conserved";

    private final long total;

    /**
     * Creates a check of one run.
     *
     * @param total the total balance at the beginning
     */
    public TotalConserved(long total) {
        this.total = total;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        long transfers = 0;
        for (Operation operation : history.operations()) {
            if (!operation.f().equals("transfer") || !(operation.output() instanceof List<?> balances)) {
                continue;
            }
            transfers++;
            long found = balances.stream()
                    .mapToLong(balance -> ((Number) balance).longValue())
                    .sum();
            if (found != total) {
                return CheckResult.fail(
                                NAME,
                                operation.client() + " found " + found + " in total across all accounts, " + balances
                                        + ", not " + total,
                                List.of(operation.index()))
                        .ofKind(NAME);
            }
        }
        return transfers == 0
                ? CheckResult.inconclusive(NAME, "no transfers")
                : CheckResult.pass(NAME, Counted.of(transfers, "transfer") + " found " + total + " in all accounts")
                        .notExercisedIf(transfers == 1, "no transfer read the result of another one");
    }
}
