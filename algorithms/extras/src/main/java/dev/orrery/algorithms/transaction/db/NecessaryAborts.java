package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks for a write in each conflict that has aborted a transaction. */
final class NecessaryAborts extends EngineInvariant<NecessaryAborts.Conflict> {

    /**
     * A conflict for which a transaction was aborted.
     *
     * @param others the transactions that were in its way, or that it was in the way of
     * @param hasWriter whether any of them writes on this server, as far as is known
     */
    record Conflict(TransactionId victim, List<TransactionId> others, boolean hasWriter) {}

    NecessaryAborts() {
        super("necessary-aborts", TransactionEngine::conflicts);
    }

    @Override
    @Nullable
    String check(NodeId node, Conflict conflict) {
        return conflict.hasWriter()
                ? null
                : node + " aborted " + conflict.victim() + " in favour of " + conflict.others()
                        + ", although none of them writes that key";
    }

    @Override
    public String evidence() {
        return "a write was part of " + Counted.of(checked(), "conflict") + " that aborted a transaction";
    }

    @Override
    public @Nullable String notExercised() {
        return checked() == 0 ? "no transaction was aborted because of a conflict" : null;
    }
}
