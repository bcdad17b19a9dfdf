package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.RequestId;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@code lock-db}. */
sealed interface DbMessage extends Message {

    /** A client's transaction, sent to the server that will coordinate it at a time of the client's monotonic clock. */
    record Run(RequestId request, Procedure procedure, long timeoutNanos, long sentAt) implements DbMessage {}

    /** The answer to {@link Run}. If the transaction was aborted, it has no effect. */
    record Result(
            RequestId request,
            boolean isCommitted,
            @Nullable Object answer,
            String error) implements DbMessage {}

    /** The question of a client about its latest transaction. If that is over, the answer is its {@link Result} again. */
    record Question(RequestId request) implements DbMessage {}

    /** The answer to {@link Question} about a transaction that is not over, or that this server does not know. */
    record Progress(RequestId request, boolean isWorking) implements DbMessage {}

    /**
     * Steps of a transaction on the keys of one server.
     *
     * @param batch the number of these steps among those of the transaction, from 0
     * @param token the fencing token of their locks; 0 if the server locks them itself
     */
    record Execute(TransactionId transaction, int batch, List<Object> steps, long token) implements DbMessage {
        /** Keeps a copy of the list. */
        public Execute {
            steps = List.copyOf(steps);
        }
    }

    /**
     * The steps of an {@link Execute}, with the results of reads. All locks are held.
     *
     * @param epoch the time or term in which the participant began to serve. When another one begins, its locks are gone.
     */
    record Executed(TransactionId transaction, int batch, List<Object> results, long epoch) implements DbMessage {
        /** Keeps a copy of the list. */
        public Executed {
            results = List.copyOf(results);
        }
    }

    /** The answer to a repeated {@link Execute} while the transaction still waits for a lock, if others could replace this server. */
    record Waiting(TransactionId transaction) implements DbMessage {}

    /** The question whether a silent server is back, or leads its group. */
    record Ping() implements DbMessage {}

    /** The answer to {@link Ping}. */
    record Pong() implements DbMessage {}

    /**
     * The request to vote, after all steps were executed (first phase).
     *
     * @param epoch the epoch in which the participant has executed them
     */
    record Prepare(TransactionId transaction, long epoch) implements DbMessage {}

    /**
     * A participant's vote. One that has only read needs no decision.
     *
     * @param reason null except for a no
     */
    record Vote(
            TransactionId transaction, Kind kind, @Nullable AbortReason reason) implements DbMessage {
        /** The votes. */
        enum Kind {
            YES,
            READ_ONLY,
            NO
        }
    }

    /** The decision (second phase). An abort is not acknowledged. */
    record Decision(TransactionId transaction, boolean isCommit) implements DbMessage {}

    /** Confirms that a commit is durable, so that the coordinator can forget it. */
    record Acknowledged(TransactionId transaction) implements DbMessage {}

    /** The question of a prepared participant about the outcome. */
    record Inquiry(TransactionId transaction) implements DbMessage {}

    /** The transactions that wait for each other on one server, for the search for deadlocks between servers. */
    record WaitsFor(List<Edge> edges) implements DbMessage {
        /** Keeps a copy of the list. */
        public WaitsFor {
            edges = List.copyOf(edges);
        }
    }

    /** A transaction that waits for another one. */
    record Edge(TransactionId waiting, TransactionId holder) {}

    /**
     * Tells the coordinator to abort the victim of a deadlock between servers.
     *
     * @param older another member of the deadlock, which waits for the victim
     */
    record Victim(TransactionId transaction, TransactionId older) implements DbMessage {}

    /**
     * A probe for a transaction, on its way to the coordinator of another one that it waits for, perhaps over others.
     *
     * @param initiator the transaction that looks for a deadlock
     * @param round the number of this search among those of the initiator
     */
    record Probe(TransactionId initiator, long round, TransactionId holder) implements DbMessage {}

    /** A probe on its way to a participant on which a transaction may wait. */
    record WaitProbe(TransactionId initiator, long round, TransactionId waiting) implements DbMessage {}

    /** Returns a message to its sender, because the receiver does not lead its group. */
    record Elsewhere(DbMessage message) implements DbMessage {}
}
