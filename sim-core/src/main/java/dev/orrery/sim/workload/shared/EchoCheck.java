package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.ConflictWatch;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.List;
import java.util.Objects;

/** Each answer repeats the question. */
final class EchoCheck implements HistoryCheck {
    @Override
    public String name() {
        return "echo";
    }

    @Override
    public HistoryWatch watch() {
        return new ConflictWatch(operation -> !Objects.equals(operation.input(), operation.output()));
    }

    @Override
    public CheckResult check(History history) {
        long answered = 0;
        for (Operation operation : history.operations()) {
            if (operation.outcome() != Outcome.OK) {
                continue;
            }
            answered++;
            if (!Objects.equals(operation.input(), operation.output())) {
                return CheckResult.fail(
                                name(),
                                operation.client() + " sent '" + operation.input() + "', but received '"
                                        + operation.output() + "'",
                                List.of(operation.index()))
                        .ofKind(name());
            }
        }
        return answered == 0
                ? CheckResult.inconclusive(name(), "no request got a response")
                : CheckResult.pass(name(), Counted.of(answered, "response") + " matched the request");
    }
}
