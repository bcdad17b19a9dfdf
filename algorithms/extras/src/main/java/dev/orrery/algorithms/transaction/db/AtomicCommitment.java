package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.Outcomes;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares the outcomes of each transaction on all servers. */
final class AtomicCommitment extends BundledInvariant {
    private final Map<TransactionId, Outcome> first = new TreeMap<>();
    private final NewEntries entries = new NewEntries();
    private boolean hasCompared;

    private record Outcome(boolean isCommitted, NodeId server) {}

    @Override
    public String name() {
        return "atomic-commitment";
    }

    @Override
    public boolean concerns(Process process) {
        return process instanceof Outcomes.Source;
    }

    /** Compares the new outcomes. Those of a server that has taken over are read from the log, and compared again. */
    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        Outcomes known = ((Outcomes.Source) process).knownOutcomes();
        if (known == null) {
            return null;
        }
        List<Outcomes.Outcome> outcomes = known.outcomes();
        String violation = null;
        for (Outcomes.Outcome next = entries.next(node, known, outcomes); next != null && violation == null; ) {
            violation = compare(node, next);
            next = entries.next(node, known, outcomes);
        }
        return violation;
    }

    private @Nullable String compare(NodeId node, Outcomes.Outcome outcome) {
        Outcome other = first.putIfAbsent(outcome.transaction(), new Outcome(outcome.isCommitted(), node));
        hasCompared |= other != null;
        return other == null || other.isCommitted() == outcome.isCommitted()
                ? null
                : violated(
                        outcome.isCommitted() ? "commit-after-abort" : "abort-after-commit",
                        node + (outcome.isCommitted() ? " committed " : " aborted ") + outcome.transaction()
                                + ", which " + other.server()
                                + (other.isCommitted() ? " had committed" : " had aborted"));
    }

    @Override
    public String evidence() {
        return "the outcomes of " + first.size() + " transactions were compared";
    }

    @Override
    public @Nullable String notExercised() {
        return hasCompared ? null : "no outcome of a transaction reached a second server";
    }
}
