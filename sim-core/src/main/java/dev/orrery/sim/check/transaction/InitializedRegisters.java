package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.model.RegisterStep;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions on registers that all have the same value at first, such as rows that a test inserts before it begins. Another check
 * decides about the same history with registers that are empty at first: there, a read of the initial value found nothing.
 */
public final class InitializedRegisters implements HistoryCheck {
    private static final Pattern NOTHING = Pattern.compile("\\bnil\\b");

    private final HistoryCheck check;
    private final Object initial;

    /** Creates a check of registers that begin with a value, from one of registers that are empty at first. */
    public InitializedRegisters(HistoryCheck check, Object initial) {
        this.check = check;
        this.initial = initial;
    }

    @Override
    public String name() {
        return check.name();
    }

    @Override
    public CheckResult check(History history) {
        for (Operation operation : history.operations()) {
            String name = "operation " + operation.index() + " of " + operation.client();
            for (RegisterStep step : steps(operation.input())) {
                if (step.writes() && initial.equals(step.value()) && operation.outcome() != Outcome.FAIL) {
                    return CheckResult.inconclusive(
                            name(),
                            name + " wrote " + initial + " to " + ValueText.of(step.key())
                                    + ", which is also the initial value, so it is unknown which of them a read"
                                    + " found; try --model multi-register");
                }
            }
            for (RegisterStep step : steps(operation.output())) {
                if (!step.writes() && step.value() == null) {
                    return CheckResult.fail(
                                    name(),
                                    name + " read " + ValueText.of(step.key())
                                            + " as nil, although each register initially held " + initial
                                            + ", and registers are never removed",
                                    List.of(operation.index()))
                            .ofKind("register-removed");
                }
            }
        }
        CheckResult result = check.check(history.with(operation -> operation.withOutput(withoutInitial(operation))));
        return new CheckResult(
                result.name(),
                result.outcome(),
                NOTHING.matcher(result.message()).replaceAll(Matcher.quoteReplacement(ValueText.of(initial))),
                result.event(),
                result.operations(),
                result.certificate(),
                result.notExercised(),
                result.kind());
    }

    private static List<RegisterStep> steps(@Nullable Object transaction) {
        return RegisterStep.all(transaction);
    }

    /** Returns the answer of a transaction in which each read of the initial value found nothing. */
    private @Nullable Object withoutInitial(Operation operation) {
        if (steps(operation.output()).isEmpty() || !(operation.output() instanceof List<?> answer)) {
            return operation.output();
        }
        return answer.stream()
                .map(step -> {
                    List<?> parts = (List<?>) step;
                    return initial.equals(parts.get(2)) ? Arrays.asList(parts.get(0), parts.get(1), null) : parts;
                })
                .toList();
    }
}
