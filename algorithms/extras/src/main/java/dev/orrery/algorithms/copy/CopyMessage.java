package dev.orrery.algorithms.copy;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages between servers, monitors and the lock service. */
sealed interface CopyMessage extends Message {

    /**
     * Writes for a copy; without any, it says that the primary is there.
     *
     * @param before the index of the entry before the first one
     * @param termBefore the term of that entry; the copy must have it
     * @param sentAt the time by the primary's clock, which the answer repeats
     */
    record Copy(long term, long before, long termBefore, List<Entry> entries, long sentAt) implements CopyMessage {
        public Copy {
            entries = List.copyOf(entries);
        }

        @Override
        public int size() {
            int size = 40;
            for (Entry entry : entries) {
                size += entry.size();
            }
            return size;
        }
    }

    /**
     * The answer of a copy.
     *
     * @param last the index up to which it has the primary's log
     * @param isEqual whether it had the entry before the first one; otherwise the primary begins earlier
     * @param sentAt the time in the message that it answers
     */
    record Stored(long term, long last, boolean isEqual, long sentAt) implements CopyMessage {}

    /** Says that the sender stops, and which server is the primary from then on. */
    record Resignation(long term, NodeId next) implements CopyMessage {}

    /** The close of a connection by the operating system, after the sender's process was killed. */
    record Disconnected() implements CopyMessage {}

    /** A request for a vote, with the end of a server's log. A monitor sends the term of the current primary as {@code lastTerm}. */
    record Candidacy(long term, long last, long lastTerm) implements CopyMessage {}

    /** A vote for the sender of a candidacy. */
    record Support(long term) implements CopyMessage {}

    /** A server's role, and the term and size of its log. */
    record Position(boolean isPrimary, long lastTerm, long bytes) implements CopyMessage {}

    /** A restarted server's request for a monitor's {@link View}. */
    record Started() implements CopyMessage {}

    /** A monitor's ping, with the primary that it knows and whether it considers that primary down. */
    record View(long term, NodeId primary, boolean isDown) implements CopyMessage {}

    /**
     * A request to renew the lease of a term, or for the state of the lease if the term is 0.
     *
     * @param session a random number for each boot of the sender
     * @param number the count of the session's renewals
     * @param inSync the replicas that have every acknowledged write
     */
    record Renewal(long term, long session, long number, Position position, List<NodeId> inSync)
            implements CopyMessage {}

    /** A primary's release of its lease, before a clean shutdown. */
    record Release(long term) implements CopyMessage {}

    /**
     * The state of the lease, with the session and number of the latest {@link Renewal}.
     *
     * @param holder null if the lease is vacant
     * @param alive the servers that have reported within the duration of a lease
     */
    record Lease(long term, @Nullable NodeId holder, long session, long number, List<NodeId> inSync, List<NodeId> alive)
            implements CopyMessage {}
}
