package dev.orrery.algorithms.transaction.specification;

import dev.orrery.algorithms.transaction.Outcomes.Outcome;
import dev.orrery.algorithms.transaction.ResourceManager;
import dev.orrery.algorithms.transaction.ResourceManager.Pending;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.specification.CommitStep.Action;
import dev.orrery.algorithms.transaction.specification.CommitStep.KeyContents;
import dev.orrery.algorithms.transaction.specification.CommitStep.State;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A recorder of the transactions of a run, in steps of the published specification. It checks nothing; as an invariant, it sees the resource
 * managers after each event. The servers of a group know the same changes at different times; a step is recorded when the first one knows it.
 */
public final class CommitRecorder implements Observer, Invariant {
    private final List<CommitStep> steps = new ArrayList<>();
    private final Map<String, Map<TransactionId, Part>> managers = new TreeMap<>();
    /** By server and resource manager. */
    private final Map<String, View> views = new TreeMap<>();

    private final Set<TransactionId> decisions = new TreeSet<>();
    private LongSupplier now = () -> 0;

    /** A transaction at one resource manager. */
    private static final class Part {
        State state = State.WORKING;
        Map<@Nullable Object, @Nullable Object> writes = Collections.emptyMap();
        /** The abort of a transaction that was not prepared, which the resource manager may forget; null if there is none. */
        @Nullable
        CommitStep forgettableAbort;
    }

    /** The changes of a resource manager that were recorded, as one server knows it. */
    private static final class View {
        final ResourceManager manager;
        int outcomes;
        Set<TransactionId> pending = new TreeSet<>();

        View(ResourceManager manager) {
            this.manager = manager;
        }
    }

    /** Returns the steps so far, in order. */
    public List<CommitStep> steps() {
        return List.copyOf(steps);
    }

    /** Returns the names of all resource managers so far; none if the system has none. */
    public List<String> managers() {
        return List.copyOf(managers.keySet());
    }

    /** Returns the resource managers where a transaction has written. */
    public List<String> participants(TransactionId transaction) {
        return managers.entrySet().stream()
                .filter(manager -> manager.getValue().containsKey(transaction))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public void enters(Simulation simulation) {
        now = simulation::now;
        simulation.watch(this);
    }

    @Override
    public String name() {
        return "transaction-steps";
    }

    @Override
    public boolean concerns(Process process) {
        return process instanceof ResourceManager.Source;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A restarted server has another resource manager of the same name.
    public @Nullable String afterEvent(NodeId node, Process process) {
        ResourceManager.Source source = (ResourceManager.Source) process;
        for (ResourceManager manager : source.resourceManagers()) {
            String place = node + " " + manager.name();
            View view = views.get(place);
            if (view == null || view.manager != manager) {
                view = new View(manager);
                views.put(place, view);
            }
            read(view, managers.computeIfAbsent(manager.name(), first -> new TreeMap<>()));
        }
        for (TransactionId id : source.decisions()) {
            if (decisions.add(id)) {
                String coordinator = id.coordinator().name();
                steps.add(
                        new CommitStep(Action.TM_COMMIT, coordinator, id, State.COMMITTED, List.of(), now.getAsLong()));
            }
        }
        return null;
    }

    /** Records the last steps of a server: other servers may know of them although it is killed during the handler. */
    @Override
    public @Nullable String ending(NodeId node, Process process) {
        return afterEvent(node, process);
    }

    private void read(View view, Map<TransactionId, Part> parts) {
        ResourceManager manager = view.manager;
        List<Outcome> outcomes = manager.outcomes();
        while (view.outcomes < outcomes.size()) {
            Outcome outcome = outcomes.get(view.outcomes++);
            TransactionId id = outcome.transaction();
            view.pending.remove(id);
            Part part = parts.computeIfAbsent(id, first -> new Part());
            State state = outcome.isCommitted() ? State.COMMITTED : State.ABORTED;
            if (part.state != state || part.forgettableAbort != null) {
                change(manager, id, part, state);
            }
        }
        Map<TransactionId, Pending> pending = manager.pending();
        for (TransactionId id : view.pending) {
            Part part = parts.get(id);
            if (!pending.containsKey(id) && part != null && part.state == State.WORKING) {
                change(manager, id, part, State.ABORTED);
                part.forgettableAbort = steps.get(steps.size() - 1);
            }
        }
        view.pending = new TreeSet<>(pending.keySet());
        pending.forEach((id, latest) -> {
            Part part = parts.computeIfAbsent(id, first -> new Part());
            if (!part.state.isOutcome() || part.forgettableAbort != null) {
                part.writes = latest.writes();
                if (latest.isPrepared() && part.state != State.PREPARED) {
                    change(manager, id, part, State.PREPARED);
                }
            }
        });
    }

    private void change(ResourceManager manager, TransactionId id, Part part, State state) {
        if (part.forgettableAbort != null) {
            steps.remove(part.forgettableAbort);
            part.forgettableAbort = null;
            part.state = State.WORKING;
        }
        boolean isPrepared = state == State.PREPARED;
        List<KeyContents> keys = new ArrayList<>();
        if (isPrepared || part.state != State.WORKING) {
            part.writes.forEach((key, value) -> keys.add(new KeyContents(
                    key,
                    isPrepared ? id : null,
                    isPrepared ? value : null,
                    manager.value(key),
                    manager.timestamp(key))));
        }
        part.state = state;
        Action action = isPrepared ? Action.PREPARE : Action.DECIDE;
        steps.add(new CommitStep(action, manager.name(), id, state, keys, now.getAsLong()));
    }
}
