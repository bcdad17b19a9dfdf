package dev.orrery.sim.check.model;

import dev.orrery.sim.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Several registers that a transaction reads and writes together. Its one operation is {@code txn}. The argument is a list of
 * steps {@code [:r key nil]} and {@code [:w key value]}; the answer is the same list with the values that were read. A step
 * sees the writes before it in its list.
 */
public final class MultiRegisterModel implements BundledModel<Map<Object, Object>> {

    private final @Nullable Object initialValue;

    /** Creates a model of registers that are initially empty. */
    public MultiRegisterModel() {
        this(null);
    }

    /** Creates a model of registers that all have the same initial value. */
    public MultiRegisterModel(@Nullable Object initialValue) {
        this.initialValue = initialValue;
    }

    @Override
    public Map<Object, Object> initial() {
        return new LinkedHashMap<>();
    }

    @Override
    public @Nullable Map<Object, Object> step(Map<Object, Object> registers, Operation operation) {
        List<RegisterStep> steps = steps(operation, operation.input());
        if (OperationReader.wasAnswered(operation) && operation.output() != null) {
            steps = answered(operation, steps);
        }
        Map<Object, Object> after = new LinkedHashMap<>(registers);
        for (RegisterStep step : steps) {
            if (!step.writes()) {
                if (OperationReader.wasAnswered(operation)
                        && !Objects.equals(after.getOrDefault(step.key(), initialValue), step.value())) {
                    return null;
                }
            } else if (Objects.equals(step.value(), initialValue)) {
                after.remove(step.key());
            } else {
                after.put(step.key(), step.value());
            }
        }
        return after;
    }

    @Override
    public boolean isAlwaysLegal(Operation operation) {
        return steps(operation, operation.input()).stream().allMatch(RegisterStep::writes);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return steps(operation, operation.input()).stream().noneMatch(RegisterStep::writes);
    }

    private static List<RegisterStep> answered(Operation operation, List<RegisterStep> requested) {
        List<RegisterStep> answered = steps(operation, operation.output());
        boolean same = answered.size() == requested.size();
        for (int i = 0; same && i < requested.size(); i++) {
            same = requested.get(i).isSameRequest(answered.get(i));
        }
        if (!same) {
            throw new IllegalArgumentException("operation " + operation.index() + ", a txn, has the steps " + requested
                    + ", but the response has the steps " + answered);
        }
        return answered;
    }

    private static List<RegisterStep> steps(Operation operation, @Nullable Object value) {
        if (!operation.f().equals("txn")) {
            throw OperationReader.unsupported(operation, "multi-register");
        }
        if (value instanceof List<?> steps) {
            return steps.stream().map(step -> step(operation, step)).toList();
        }
        throw malformed(operation, value);
    }

    private static RegisterStep step(Operation operation, @Nullable Object value) {
        RegisterStep step = RegisterStep.of(value);
        if (step == null) {
            throw malformed(operation, value);
        }
        return step;
    }

    private static IllegalArgumentException malformed(Operation operation, @Nullable Object value) {
        return new IllegalArgumentException("operation " + operation.index() + ", a txn, has " + value
                + "; a step must be [:r key value] or [:w key value]");
    }
}
