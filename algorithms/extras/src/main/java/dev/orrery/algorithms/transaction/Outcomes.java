package dev.orrery.algorithms.transaction;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.Process;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The outcomes of transactions as far as one incarnation of a server knows them, for checks. */
public interface Outcomes {

    /** Returns the known outcomes of transactions with writes, in the order in which the server learned them. The list only grows. */
    List<Outcome> outcomes();

    /** The outcome of a transaction. */
    record Outcome(TransactionId transaction, boolean isCommitted) {}

    /** A process that knows outcomes. */
    interface Source extends Process {
        /** Returns the outcomes; null while it does not serve. */
        @Nullable
        Outcomes knownOutcomes();
    }
}
