package dev.orrery.maelstrom;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Maelstrom's rule that each kind of operation must succeed at least once. */
final class OperationsSucceed implements HistoryCheck {
    private static final String NAME = "operations-succeed";

    static final Check CHECK = new Check.OnHistory(
            NAME,
            "Each kind of operation succeeds at least once, as Maelstrom requires. Otherwise the run is inconclusive, because a program that"
                    + " rejects all writes cannot violate any other check.",
            OperationsSucceed::new);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        Set<String> succeeded = new TreeSet<>();
        Map<String, String> errors = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Outcome.OK) {
                succeeded.add(operation.f());
            } else if (operation.outcome() != Outcome.OPEN) {
                errors.putIfAbsent(operation.f(), String.valueOf(operation.error()));
            }
        }
        errors.keySet().removeAll(succeeded);
        return errors.entrySet().stream()
                .findFirst()
                .map(first -> CheckResult.inconclusive(
                        NAME, "no '" + first.getKey() + "' succeeded, and the first error was: " + first.getValue()))
                .orElseGet(() -> succeeded.isEmpty()
                        ? CheckResult.inconclusive(NAME, "no operation completed")
                        : CheckResult.pass(NAME, "each kind of operation succeeded: " + String.join(", ", succeeded)));
    }
}
