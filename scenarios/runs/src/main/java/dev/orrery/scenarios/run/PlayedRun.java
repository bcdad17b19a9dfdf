package dev.orrery.scenarios.run;

import dev.orrery.sim.SimulationException;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.RetryLog;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run whose simulation has ended, but that has not been judged yet.
 *
 * @param broken the exception that ended the run; null if there was none
 */
record PlayedRun(
        RunSetup setup, RunKind kind, RunEnd end, @Nullable SimulationException broken) {
    List<NodeId> clients() {
        return kind.clients().map(Clients::ids).orElse(List.of());
    }

    RetryLog retries() {
        return kind.clients().map(Clients::retries).orElseGet(RetryLog::new);
    }

    /** Returns the linearization points that the system reports; empty if checks may not use them. */
    Witness witness() {
        return setup.options.blind()
                ? Witness.NONE
                : kind.clients().map(Clients::witness).orElse(Witness.NONE);
    }

    WaitingRequests waiting() {
        return new WaitingRequests(
                setup, kind.clients().map(Clients::workStarts).orElse(Collections.emptyMap()), kind::isLongPoll);
    }

    /** Collects the requests, measured from the end of the warm-up. Call this once. */
    RequestMetrics requests(@Nullable LockUsage electionOrJob) {
        History history = setup.simulation().history();
        long now = setup.simulation().now();
        RequestLedger all =
                kind.ledger().orElseGet(() -> RequestLedger.of(HistoryRequests.of(history.operations(), now), now));
        RequestLedger measured = all.between(kind.origin() + setup.scenario.warmUp(), now);
        WaitingRequests waiting = waiting();
        RequestLedger counted = electionOrJob instanceof JobRuns ? JobSkips.asSuccesses(measured, waiting) : measured;
        return new RequestMetrics(counted, history, waiting, electionOrJob);
    }
}
