package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.sim.node.Message;
import java.util.List;

/** The answer to a {@link GroupRequest}. */
sealed interface GroupAnswer extends Message {

    /** The server does not lead the group, and has done nothing. */
    record NotLeader() implements GroupAnswer {}

    /** The transaction must abort, or is aborted already. */
    record Refused(String reason) implements GroupAnswer {}

    /** The values of the keys, as steps {@code [r key value]} or {@code [rp range rows]}. */
    record Values(List<Object> reads) implements GroupAnswer {
        /** Keeps a copy of the list. */
        public Values {
            reads = List.copyOf(reads);
        }
    }

    /** A key has a version within the uncertainty interval of the read. */
    record Uncertain(long timestamp) implements GroupAnswer {}

    /** The keys are unchanged, and will be until the later timestamp. */
    record Unchanged() implements GroupAnswer {}

    /** The new values are in place. The transaction cannot commit before this time. */
    record Prewritten(long timestamp) implements GroupAnswer {}

    /** Whether the intents are in place, at the latest from the time in question on. */
    record Confirmed(boolean isPlaced) implements GroupAnswer {}

    /** The outcome of the transaction: the time at which it committed, or {@link VersionStore#ABORTED}. */
    record Ended(long timestamp) implements GroupAnswer {}

    /** A number of the oracle. */
    record Timestamp(long timestamp) implements GroupAnswer {}
}
