package dev.orrery.algorithms.transaction.specification;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of a run: a resource manager changes its state for one transaction, or the coordinator decides to commit it.
 *
 * @param node the name of the resource manager or coordinator
 * @param state the state after the step
 * @param keys the keys that the transaction has written there, after the step; none if it was not prepared
 * @param at virtual time in nanoseconds
 */
public record CommitStep(
        Action action, String node, TransactionId transaction, State state, List<KeyContents> keys, long at) {

    /** The actions of the specification. */
    public enum Action {
        /** A resource manager promises to commit if all others do. */
        PREPARE("Prepare"),
        /** A resource manager commits or aborts. */
        DECIDE("Decide"),
        /** The coordinator, there the transaction manager, decides to commit. */
        TM_COMMIT("TMCommit");

        private final String text;

        Action(String text) {
            this.text = text;
        }

        /** Returns the name in the specification. */
        public String text() {
            return text;
        }
    }

    /** The states of a resource manager in the specification. */
    public enum State {
        /** The transaction has not ended its work. */
        WORKING("working"),
        /** The resource manager commits if all others are prepared, too. */
        PREPARED("prepared"),
        /** The writes are visible. */
        COMMITTED("committed"),
        /** The writes are discarded. */
        ABORTED("aborted");

        private final String text;

        State(String text) {
            this.text = text;
        }

        /** Returns the name in the specification. */
        public String text() {
            return text;
        }

        boolean isOutcome() {
            return this == COMMITTED || this == ABORTED;
        }
    }

    /**
     * The contents of a key.
     *
     * @param lock the prepared transaction that will replace the value if it commits; null if there is none
     * @param intent the value that this transaction has written, or null
     * @param value the committed value; null if there is none
     * @param timestamp the timestamp at which the value was committed; 0 if there is none
     */
    public record KeyContents(
            @Nullable Object key,
            @Nullable TransactionId lock,
            @Nullable Object intent,
            @Nullable Object value,
            long timestamp) {}
}
