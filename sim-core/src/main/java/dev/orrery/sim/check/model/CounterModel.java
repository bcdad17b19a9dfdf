package dev.orrery.sim.check.model;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Operation;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A model of a counter that starts at 0. It supports {@code add} with an integer, {@code increment}, {@code decrement} and {@code read}, as
 * well as Redis's {@code incr}, {@code decr} and {@code get}. An increment or decrement takes an optional amount, which defaults to 1. A read
 * may return null instead of 0, as a store does for a key that was never written.
 *
 * <p>If an increment or decrement without an argument returns a number, that number is the new count, as with {@code INCR} and
 * {@code incrementAndGet}. Alternatively, all such operations return the previous count, as with {@code getAndIncrement} (see
 * {@link #otherConvention}). If there is an argument, the response is ignored, because recorded histories repeat the argument in the
 * response.
 */
@API(status = STABLE, since = "0.2.0")
public final class CounterModel implements BundledModel<Long> {
    private final boolean answersCountBefore;

    /** Creates a counter whose increments return the new count. */
    public CounterModel() {
        this(false);
    }

    private CounterModel(boolean answersCountBefore) {
        this.answersCountBefore = answersCountBefore;
    }

    @Override
    public Long initial() {
        return 0L;
    }

    @Override
    public @Nullable Long step(Long count, Operation operation) {
        long after = count + change(operation);
        boolean answers = isReadOnly(operation) ? OperationReader.wasAnswered(operation) : answersCount(operation);
        return !answers || isNumber(operation.output(), answersCountBefore ? count : after) ? (Long) after : null;
    }

    /** Returns the amount that an operation adds to the count, which is 0 for a read. */
    public long change(Operation operation) {
        return switch (operation.f()) {
            case "add" -> OperationReader.number(operation, 0);
            case "increment", "incr", "inc" -> amount(operation);
            case "decrement", "decr", "dec" -> -amount(operation);
            case "read", "get" -> 0;
            default -> throw OperationReader.unsupported(operation, "counter");
        };
    }

    private static long amount(Operation operation) {
        return operation.input() instanceof Number amount ? amount.longValue() : 1;
    }

    /** Returns whether the operation is an update that returned the count. */
    public boolean answersCount(Operation operation) {
        return !isReadOnly(operation)
                && operation.input() == null
                && OperationReader.wasAnswered(operation)
                && operation.output() instanceof Number;
    }

    /** Returns whether increments return the previous count. */
    public boolean answersCountBefore() {
        return answersCountBefore;
    }

    /** Returns a counter with the opposite convention for whether increments return the previous or the new count. */
    @Override
    public Model<Long> otherConvention() {
        return new CounterModel(!answersCountBefore);
    }

    @Override
    public boolean isAlwaysLegal(Operation operation) {
        return !isReadOnly(operation) && !answersCount(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return operation.f().equals("read") || operation.f().equals("get");
    }

    @Override
    public boolean commute(Operation one, Operation other) {
        return isReadOnly(one) == isReadOnly(other) && !answersCount(one) && !answersCount(other);
    }

    private static boolean isNumber(@Nullable Object answer, long count) {
        return answer instanceof Number number ? number.longValue() == count : answer == null && count == 0;
    }
}
