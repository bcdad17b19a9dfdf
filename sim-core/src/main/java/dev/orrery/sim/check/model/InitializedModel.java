package dev.orrery.sim.check.model;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A model whose objects have another initial state than usual, such as registers that hold 0. It behaves like the model that
 * it wraps in all other respects.
 *
 * @param <S> the states
 * @param model the wrapped model
 */
public record InitializedModel<S>(Model<S> model, S initial) implements BundledModel<S> {

    /**
     * Creates a model whose initial state is the state after one operation.
     *
     * @param f the function of the operation, as in a history, such as {@code write}
     * @param value its argument
     * @throws IllegalArgumentException if the model does not support such an operation
     */
    public static <S> InitializedModel<S> after(Model<S> model, String f, Object value) {
        History before = new History();
        before.ok(before.invoke(0, f, null, value, 0, 0), null, 0);
        S initial = model.step(model.initial(), before.get(0));
        if (initial == null) {
            throw new IllegalArgumentException(f + " of " + value + " is not possible in the initial state");
        }
        return new InitializedModel<>(model, initial);
    }

    @Override
    public @Nullable S step(S state, Operation operation) {
        return model.step(state, operation);
    }

    @Override
    public @Nullable Object object(Operation operation) {
        return model.object(operation);
    }

    @Override
    public boolean knowsClients() {
        return model.knowsClients();
    }

    @Override
    public boolean isAlwaysLegal(Operation operation) {
        return model.isAlwaysLegal(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return model.isReadOnly(operation);
    }

    @Override
    public boolean determinesState(Operation operation) {
        return model.determinesState(operation);
    }

    @Override
    public boolean overwrites(Operation operation) {
        return model.overwrites(operation);
    }

    @Override
    public boolean commute(Operation one, Operation other) {
        return model.commute(one, other);
    }

    @Override
    public boolean canBecomeLegal(S state, Operation operation) {
        return model.canBecomeLegal(state, operation);
    }

    @Override
    public @Nullable Model<S> otherConvention() {
        Model<S> other = model.otherConvention();
        return other == null ? null : new InitializedModel<>(other, initial);
    }

    @Override
    public @Nullable String expectedAnswer(S state, Operation operation) {
        return model.expectedAnswer(state, operation);
    }

    @Override
    public String describe(S state) {
        return model.describe(state);
    }
}
