package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.run.observe.OperationSteps;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.latency.CriticalPaths;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.RetryLog;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a finished run, and their requests.
 *
 * @param ledger every request that was due
 * @param ids the built-in clients
 * @param workStarts by operation, the virtual nanoseconds at which its client started to work
 * @param isLongPoll whether an operation waits by design
 * @param witness the linearization points that the system reports; empty if checks may not use them
 * @param paths where the operations spent their time; null unless the run was recorded for a report
 */
public record ClientRecord(
        History history,
        RequestLedger ledger,
        List<NodeId> ids,
        Map<Integer, Long> workStarts,
        Predicate<String> isLongPoll,
        RetryLog retries,
        Witness witness,
        @Nullable CriticalPaths paths,
        OperationSteps steps) {
    static ClientRecord of(RunSetup setup, RunKind kind) {
        History history = setup.simulation().history();
        long now = setup.simulation().now();
        Optional<Clients> clients = kind.clients();
        return new ClientRecord(
                history,
                kind.ledger().orElseGet(() -> RequestLedger.of(HistoryRequests.of(history.operations(), now), now)),
                clients.map(Clients::ids).orElse(List.of()),
                clients.map(Clients::workStarts).orElse(Collections.emptyMap()),
                kind.longPolls(),
                clients.map(Clients::retries).orElseGet(RetryLog::new),
                setup.options().blind()
                        ? Witness.NONE
                        : clients.map(Clients::witness).orElse(Witness.NONE),
                setup.simulation().criticalPaths(),
                setup.operationSteps());
    }

    /** Returns the parts of a successful operation's latency; null if they were not recorded. */
    public long @Nullable [] latencyParts(int operation) {
        return paths == null ? null : paths.partsOf(operation);
    }
}
