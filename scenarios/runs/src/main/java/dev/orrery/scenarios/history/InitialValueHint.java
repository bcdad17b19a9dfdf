package dev.orrery.scenarios.history;

import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.check.model.RegisterStep;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Detects violations that disappear if the object had another initial value. */
public final class InitialValueHint {
    private static final List<Anomaly> ANOMALIES = List.of(Anomaly.GARBAGE_VALUE, Anomaly.FUTURE_READ);
    private static final List<String> READS = List.of("read", "get");

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");

    private InitialValueHint() {}

    /**
     * Returns the advice to state the initial value, if the violation is a read of a value that was not written yet,
     * and no other change can have taken effect before it.
     */
    public static Optional<String> advice(History history, CheckResult result) {
        return advised(history, result)
                .map(value -> "if " + OperationText.value(value) + " is the initial value, add --initial "
                        + Reproduction.quoted(String.valueOf(value)));
    }

    private static Optional<Object> advised(History history, CheckResult result) {
        if (result.outcome() == CheckResult.Outcome.FAIL
                && ModelGuess.operations(history).contains("txn")) {
            return onlyUnwrittenValue(history);
        }
        if (!(result.certificate() instanceof Explanation explanation) || !ANOMALIES.contains(explanation.anomaly())) {
            return Optional.empty();
        }
        Operation read = history.get(explanation.illegalOperation());
        boolean isFirst = history.operations().stream()
                .filter(other -> Objects.equals(other.key(), read.key()) && !READS.contains(other.f()))
                .allMatch(other -> other.outcome() == Outcome.FAIL || other.invokedAt() >= read.completedAt());
        // The option takes a text of digits for a number.
        boolean isScalar = read.output() instanceof Number
                || (read.output() instanceof String text
                        && !NUMBER.matcher(text).matches());
        return READS.contains(read.f()) && isFirst && isScalar ? Optional.ofNullable(read.output()) : Optional.empty();
    }

    /** Returns the value that transactions read, but did not write, if there is only one, and no register was read as empty. */
    private static Optional<Object> onlyUnwrittenValue(History history) {
        Set<Object> written = new HashSet<>();
        Set<Object> unwritten = new HashSet<>();
        for (Operation operation : history.operations()) {
            RegisterStep.all(operation.input()).stream()
                    .filter(RegisterStep::writes)
                    .forEach(step -> written.add(Arrays.asList(step.key(), step.value())));
        }
        for (Operation operation : history.operations()) {
            for (RegisterStep step : RegisterStep.all(operation.output())) {
                if (step.value() == null) {
                    return Optional.empty();
                }
                if (!step.writes() && !written.contains(Arrays.asList(step.key(), step.value()))) {
                    unwritten.add(step.value());
                }
            }
        }
        return unwritten.size() == 1 ? unwritten.stream().findFirst() : Optional.empty();
    }
}
