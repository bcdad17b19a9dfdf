package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** Compares the age of each transaction that was aborted for another one. */
final class NoStarvation extends EngineInvariant<NoStarvation.Victim> {
    /**
     * A transaction that was aborted so that another one could continue.
     *
     * @param firstAge the age with which it began for the first time
     */
    record Victim(long firstAge, AbortReason reason) {}

    NoStarvation() {
        super("no-starvation", TransactionEngine::victims);
    }

    @Override
    @Nullable
    String check(NodeId node, Victim victim) {
        TransactionId older = victim.reason().older();
        return older != null && victim.firstAge() < older.age()
                ? node + " aborted a transaction in favour of " + older + ", which started later: " + victim.reason()
                : null;
    }

    @Override
    public String evidence() {
        return "all " + checked() + " transactions that were aborted in favour of others were younger";
    }

    @Override
    public @Nullable String notExercised() {
        return checked() == 0 ? "no transaction was aborted in favour of another" : null;
    }
}
