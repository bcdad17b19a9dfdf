package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckProvider;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Provides a check for each isolation level, by its name: {@code serializable}, {@code strict-serializable} and so on; one for stale reads, and one for the totals of a bank. */
public final class IsolationChecks implements CheckProvider {
    @Override
    public List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        IsolationLevel.all().forEach(level -> checks.add(check(level)));
        checks.add(new Check.OnHistory(StaleReads.NAME, StaleReads.DESCRIPTION, StaleReads::new));
        for (VisibilityCheck.Level level : VisibilityCheck.Level.values()) {
            checks.add(new Check.OnHistory(
                    level.text(),
                    level.description() + " Checks list and register transactions.",
                    () -> new VisibilityCheck(level)));
        }
        checks.add(new Check.OnHistory(BankTotals.NAME, BankTotals.DESCRIPTION, BankTotals::new));
        return checks;
    }

    private static Check check(IsolationLevel level) {
        String refuting = Arrays.stream(Anomaly.values())
                .filter(anomaly -> anomaly.refutes(level))
                .map(Anomaly::text)
                .collect(Collectors.joining(", "));
        return new Check.OnHistory(
                level.name(),
                level.description()
                        + " Checks list and register transactions, single register operations, and bank histories."
                        + " Forbidden anomalies: " + refuting + ".",
                () -> TransactionCheck.of(level));
    }
}
