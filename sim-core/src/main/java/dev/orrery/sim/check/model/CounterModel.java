package dev.orrery.sim.check.model;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Operation;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A number, initially 0: {@code add} of a whole number, {@code increment}, {@code decrement}, and {@code read}, or Redis' {@code incr},
 * {@code decr} and {@code get}. An increment or a decrement may have an amount, by default 1.
 *
 * <p>A number answered by an increment or a decrement without an argument is the count after it, as of {@code INCR} and
 * {@code incrementAndGet}, or in all operations the one before it, as of {@code getAndIncrement}: see {@link #otherConvention}. After
 * an argument the answer is ignored, since recorded histories repeat the argument there.
 */
@API(status = STABLE, since = "0.2.0")
public final class CounterModel implements BundledModel<Long> {
    private final boolean answersCountBefore;

    /** Creates a counter whose increments answer the count after them. */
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

    /** The amount that an operation adds to the count; 0 for a read. */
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

    /** Whether this operation changes the count and answered it. */
    public boolean answersCount(Operation operation) {
        return !isReadOnly(operation)
                && operation.input() == null
                && OperationReader.wasAnswered(operation)
                && operation.output() instanceof Number;
    }

    /** Whether increments answer the count before them. */
    public boolean answersCountBefore() {
        return answersCountBefore;
    }

    /** The counter whose increments answer the count before them, or else after them. */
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
        return answer instanceof Number number && number.longValue() == count;
    }
}
