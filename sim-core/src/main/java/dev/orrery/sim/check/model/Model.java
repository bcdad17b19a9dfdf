package dev.orrery.sim.check.model;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Operation;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of an object, such as a register or a queue: a deterministic state machine that says how the
 * object behaves when operations come one at a time.
 *
 * <p>A model needs only {@link #initial} and {@link #step}. A register of numbers, initially 0:
 *
 * <pre>{@code
 * final class NumberRegister implements Model<Long> {
 *     public Long initial() {
 *         return 0L;
 *     }
 *
 *     public Long step(Long value, Operation operation) {
 *         if (operation.f().equals("write")) {
 *             return (Long) operation.input(); // legal in every state
 *         }
 *         boolean isLegal = operation.outcome() != Operation.Outcome.OK || value.equals(operation.output());
 *         return isLegal ? value : null; // a read leaves the value as it is
 *     }
 * }
 * }</pre>
 *
 * <p>The other methods are hints that make a search faster. Their defaults are always correct.
 *
 * <p>States are immutable values, compared with {@code equals} and {@code hashCode}. An operation whose outcome is FAIL never
 * took effect and is not passed to a model. One that was refused because of the state, such as a compare-and-set that found
 * another value, is OK with the answer {@code false}. Every method throws an {@link IllegalArgumentException} for an
 * operation that the model does not support.
 *
 * @param <S> the type of its states
 */
@API(status = STABLE, since = "0.1.0")
public interface Model<S> {

    /** The state before any operation. */
    S initial();

    /**
     * The state after an operation, or null if the operation is illegal in this state.
     *
     * <p>An operation whose outcome is OK is illegal if the object would have given another answer. One whose outcome is
     * unknown takes effect whatever its answer would be, and is illegal if it would block, as on a lock that is held.
     *
     * <p>The result depends on the state, {@link Operation#f}, {@link Operation#input}, {@link Operation#output}, and
     * whether the outcome is OK; also on {@link Operation#client} if the model {@link #knowsClients}; on nothing else.
     */
    @Nullable
    S step(S state, Operation operation);

    /**
     * The object that an operation acts on, by default its key. The history of each object is checked on its own, starting
     * from {@link #initial}.
     *
     * @return a value with {@code equals} and {@code hashCode}, or null if there is only one object
     */
    default @Nullable Object object(Operation operation) {
        return operation.key();
    }

    /** Whether the client of an operation matters, as with a lock that only its owner can release. */
    default boolean knowsClients() {
        return false;
    }

    /** Whether this operation never changes the state, such as a read. */
    default boolean isReadOnly(Operation operation) {
        return onlyLooks(operation);
    }

    /** Whether the answer of this read-only operation determines the whole state. If in doubt, false. */
    default boolean determinesState(Operation operation) {
        return tellsAll(operation);
    }

    /** Whether this operation is legal in every state and always leads to the same one, such as a write. */
    default boolean overwrites(Operation operation) {
        return false;
    }

    /**
     * Whether this operation is legal in every state, so that its response reveals nothing, such as a write or an append. A history of
     * such operations alone does not exercise a check. By default those that {@link #overwrites overwrite} the state.
     */
    default boolean isAlwaysLegal(Operation operation) {
        return overwrites(operation);
    }

    /**
     * Whether two consecutive operations can be exchanged in any state: either both orders are legal and lead to the same
     * state, or neither is legal. Symmetric.
     */
    default boolean commute(Operation one, Operation other) {
        return false;
    }

    /**
     * This model with what a history tells about its operations, such as the files of descriptors, so that more of them {@link #commute}. By
     * default the model itself. Explanations use it to leave out operations that do not matter.
     *
     * @param history all operations on the object
     */
    default Model<S> given(List<Operation> history) {
        return this;
    }

    /**
     * Whether this operation is legal in this state or can still become legal without an operation that {@link #overwrites
     * overwrites} the state. A search stops where it cannot, for example at the read of a list that has grown in another way.
     */
    default boolean canBecomeLegal(S state, Operation operation) {
        return mayYetMeet(state, operation);
    }

    /**
     * The same object with the other convention for answers that systems follow, such as an increment that answers the count before
     * it; null, the default, if there is only one. A history is legal if one convention explains all of it.
     */
    default @Nullable Model<S> otherConvention() {
        return null;
    }

    /** The right answer to an operation in this state, in words, for explanations; null, the default, if the model does not tell it. */
    default @Nullable String expectedAnswer(S state, Operation operation) {
        return null;
    }

    /** The state in plain words. */
    default String describe(S state) {
        return state.toString();
    }

    /**
     * The former name of {@link #isReadOnly}.
     *
     * @deprecated implement and call {@link #isReadOnly}
     */
    @Deprecated
    default boolean onlyLooks(Operation operation) {
        return false;
    }

    /**
     * The former name of {@link #determinesState}.
     *
     * @deprecated implement and call {@link #determinesState}
     */
    @Deprecated
    default boolean tellsAll(Operation operation) {
        return false;
    }

    /**
     * The former name of {@link #canBecomeLegal}.
     *
     * @deprecated implement and call {@link #canBecomeLegal}
     */
    @Deprecated
    default boolean mayYetMeet(S state, Operation operation) {
        return true;
    }
}
