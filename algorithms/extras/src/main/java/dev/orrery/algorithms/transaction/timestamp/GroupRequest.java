package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.timestamp.TimeSource.ReadTime;
import dev.orrery.sim.node.Message;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request to the leader of a group. It can be repeated at will, on any member, since a group executes each one once. */
sealed interface GroupRequest extends Message {
    /** Returns the group that is asked. */
    int group();

    /** Returns the latest time that the clock of the sender has contributed; 0 if there is none. */
    default long clockTime() {
        return 0;
    }

    /**
     * Reads keys as of a time.
     *
     * @param keys single keys, and ranges as lists {@code [from to]}
     */
    record Read(int group, TransactionId transaction, List<@Nullable Object> keys, ReadTime time)
            implements GroupRequest {
        /** Makes the list unmodifiable. */
        public Read {
            keys = Collections.unmodifiableList(keys);
        }

        @Override
        public long clockTime() {
            return time.until();
        }
    }

    /** Asks whether keys are unchanged since a transaction has read them, so that it can have a later timestamp. */
    record Refresh(int group, TransactionId transaction, List<@Nullable Object> keys, long from, long to)
            implements GroupRequest {
        /** Makes the list unmodifiable. */
        public Refresh {
            keys = Collections.unmodifiableList(keys);
        }

        @Override
        public long clockTime() {
            return to;
        }
    }

    /**
     * Places write intents: new values that are not committed yet (first phase).
     *
     * @param decider the group that decides about the transaction
     * @param timestamp the earliest time at which the transaction may commit
     * @param writes a list of steps {@code [w key value]}
     * @param participants for the deciding group of a parallel commit, all groups with intents; otherwise empty
     */
    record Prewrite(
            int group,
            TransactionId transaction,
            int decider,
            long timestamp,
            List<Object> writes,
            List<Integer> participants)
            implements GroupRequest {
        /** Keeps copies of the lists. */
        public Prewrite {
            writes = List.copyOf(writes);
            participants = List.copyOf(participants);
        }

        @Override
        public long clockTime() {
            return timestamp;
        }
    }

    /**
     * Ends a transaction (second phase). The first one that reaches the deciding group decides, and the answer is that decision.
     *
     * @param timestamp the time at which it commits, or {@link VersionStore#ABORTED}
     */
    record End(int group, TransactionId transaction, long timestamp) implements GroupRequest {}

    /** Asks the deciding group for the outcome on behalf of a silent coordinator. If there is none yet, this request ends the transaction. */
    record AskOutcome(int group, TransactionId transaction) implements GroupRequest {}

    /**
     * Asks whether the intents of a parallel commit are in place. If not, they never will be.
     *
     * @param timestamp the time at which the transaction commits if all are in place
     */
    record ConfirmIntents(int group, TransactionId transaction, long timestamp) implements GroupRequest {}

    /** Asks the oracle for a number that is greater than all earlier ones, and at least this one. */
    record TakeTimestamp(int group, long atLeast) implements GroupRequest {
        /** Returns whether a transaction begins with this number. Otherwise it has one already, and needs a later one. */
        boolean begins() {
            return atLeast == 0;
        }
    }
}
