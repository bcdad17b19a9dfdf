package dev.orrery.sim.fault;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.Resolution.Resolved;
import dev.orrery.sim.network.LinkSet;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.TracedFault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The execution of faults: begins and ends them, numbers them, and records them. */
final class Execution {
    private final FaultContext context;
    private final List<Occurrence> occurrences = new ArrayList<>();
    private final List<Occurrence> random = new ArrayList<>();
    private final List<String> missed = new ArrayList<>();
    private final List<String> heldBack = new ArrayList<>();

    /** The random kills that were meant to be permanent, and that {@link #restartVictims} has ended. */
    private final List<Occurrence> undone = new ArrayList<>();

    /** The virtual time at which the first random fault began or is due to begin, in nanoseconds. */
    long firstRandomAt = Long.MAX_VALUE;

    Execution(FaultContext context) {
        this.context = context;
    }

    /**
     * Begins a fault that is due.
     *
     * @param reporter node whose report was the trigger, or null
     * @param budget budget of a nemesis; null for a planned fault, which may do anything
     * @param key key of the random choices of this occurrence
     * @param outcome record of what becomes of a planned fault; null for a fault of a nemesis
     */
    void begin(
            PlannedFault planned,
            @Nullable NodeId reporter,
            @Nullable BudgetCheck budget,
            long key,
            @Nullable FaultOutcome outcome) {
        if (!context.admitFault()) {
            return;
        }
        long now = context.simulation.now();
        Resolution resolution = new Resolution(context, planned.fault(), reporter, key);
        Resolved resolved = resolution.result();
        if (resolved == null) {
            if (outcome != null) {
                outcome.missed(resolution.reason());
                missed.add(planned.fault().kind() + " at " + Durations.format(now) + ": " + resolution.reason());
            }
            return;
        }
        FaultAction action = resolved.fault().action();
        Long length = planned.length() == null ? null : (Long) Choice.LENGTH.from(planned.length(), key);
        if (action instanceof CompositeFault composite) {
            for (PlannedFault part : composite.parts(resolved.nodes(), now, length, key)) {
                Timing.At at = (Timing.At) part.timing();
                context.agenda.begin(at.time(), () -> begin(part, null, budget, key, outcome));
                firstRandomAt = outcome == null ? Math.min(firstRandomAt, at.time()) : firstRandomAt;
            }
            return;
        }
        String excess = budget == null ? null : budget.excess(resolved);
        if (excess != null) {
            heldBack.add(planned.fault().kind() + " of " + resolved + " at " + Durations.format(now) + ": " + excess);
            return;
        }
        Occurrence occurrence =
                new Occurrence(context, occurrences.size() + 1, resolved, length == null ? action.ownLength() : length);
        begin(occurrence);
        if (outcome != null) {
            outcome.fired(occurrence);
            occurrence.written = planned.fault() instanceof Partition
                    ? planned.fault()
                    : occurrence.fault.aimedAt(planned.fault().target());
        } else {
            random.add(occurrence);
            firstRandomAt = Math.min(firstRandomAt, now);
        }
    }

    /** Begins a fault that is not part of the plan, and returns the action that ends it. */
    Runnable inject(Fault fault, List<List<NodeId>> sides, @Nullable LinkSet links, String what) {
        List<List<NodeId>> groups = sides.size() > 1 ? sides : List.of();
        Resolved resolved = new Resolved(fault, sides.get(0), groups, groups);
        Occurrence occurrence = new Occurrence(context, occurrences.size() + 1, resolved, Occurrence.OPEN);
        occurrence.what = what;
        occurrence.chosenLinks = links;
        begin(occurrence);
        return () -> {
            if (fault.action() instanceof ProcessFault.Shutdown) {
                occurrence.nodes.forEach(context.simulation::restart);
            }
            end(occurrence);
        };
    }

    private void begin(Occurrence occurrence) {
        occurrences.add(occurrence);
        occurrence.actions.add(context.simulation.history().faults().size());
        context.simulation.fault(occurrence.traced());
        occurrence.effect = occurrence.fault.action().behaviour().effect().apply(occurrence);
        if (occurrence.armed == 0) {
            occurrence.nodes.forEach(occurrence::damaged);
        }
        if (!occurrence.fault.lasts()) {
            if (occurrence.length == 0) {
                occurrence.until = occurrence.at;
            }
        } else if (occurrence.length != Occurrence.OPEN) {
            context.agenda.continueFault(occurrence.number, occurrence.at + occurrence.length, () -> end(occurrence));
        }
    }

    private void end(Occurrence occurrence) {
        if (!context.isHealed()) {
            occurrence.effect.end();
            occurrence.over();
        }
    }

    /** Ends all faults of the core and between its nodes. Other faults stay, and no new ones begin. */
    void heal(List<NodeId> core, List<NodeId> others) {
        context.heal();
        List<NodeId> healed = new ArrayList<>(core);
        healed.addAll(others);
        context.simulation.fault(new TracedFault(
                "heal", "heal", "the core " + Counted.listed(core) + " is healed", healed, context.simulation.now()));
        // A client or a test may join later, and its links must be healthy too.
        Predicate<NodeId> isHealed = node -> core.contains(node) || !context.roster.isServer(node);
        for (Occurrence occurrence : List.copyOf(occurrences)) {
            if (occurrence.until == Occurrence.OPEN) {
                occurrence.effect.heal(isHealed);
                if (Stream.concat(
                                occurrence.nodes.stream(),
                                occurrence.groups.stream().flatMap(List::stream))
                        .allMatch(isHealed)) {
                    occurrence.over();
                }
            }
        }
        for (NodeId node : healed) {
            if (!context.simulation.isRemoved(node) && !context.simulation.hasFinished(node)) {
                context.simulation.restart(node);
            }
        }
    }

    /** Restarts the nodes that a nemesis has killed permanently. */
    void restartVictims() {
        for (Occurrence occurrence : random) {
            if (occurrence.fault.action() instanceof ProcessFault.Shutdown kill && kill.restartAfter() == null) {
                context.withhold();
                // The events of this instant have run, and an executed plan can restart a node only before them.
                occurrence.later(1, () -> {
                    occurrence.nodes.stream()
                            .filter(node -> !context.simulation.isRemoved(node))
                            .forEach(context.simulation::restart);
                    occurrence.over();
                    undone.add(occurrence);
                });
            }
        }
    }

    /** Returns whether a lasting fault of a node, or of links that it may use, has not ended. */
    boolean stillAffects(NodeId node) {
        return occurrences.stream()
                .anyMatch(fault -> fault.until == Occurrence.OPEN
                        && fault.fault.lasts()
                        && (fault.nodes.contains(node)
                                || fault.fault instanceof Partition
                                || fault.fault.action() instanceof LinkFault));
    }

    List<ExecutedFault> executed() {
        return occurrences.stream().map(this::executed).toList();
    }

    List<Fault> written() {
        return occurrences.stream().map(occurrence -> occurrence.written).toList();
    }

    List<ExecutedFault> effective() {
        return occurrences.stream()
                .filter(occurrence -> occurrence.whyIneffective() == null)
                .map(this::executed)
                .toList();
    }

    void markInHistory() {
        for (Occurrence occurrence : occurrences) {
            boolean hadEffect = occurrence.whyIneffective() == null;
            occurrence.actions.forEach(action -> context.simulation.history().markEffect(action, hadEffect));
        }
    }

    Map<String, String> withoutEffect() {
        Map<String, String> reasons = new LinkedHashMap<>();
        for (Occurrence occurrence : occurrences) {
            String reason = occurrence.whyIneffective();
            if (reason != null) {
                reasons.put(occurrence.id(), reason);
            }
        }
        return reasons;
    }

    Map<String, String> omitted() {
        Map<String, String> reasons = new LinkedHashMap<>();
        for (Occurrence occurrence : occurrences) {
            reasons.compute(occurrence.id(), (_, _) -> occurrence.whyOmitted());
        }
        return reasons;
    }

    /** Returns the faults that a nemesis started. */
    List<Occurrence> random() {
        return random;
    }

    ExecutedFault executed(Occurrence occurrence) {
        DurationRange length = occurrence.fault.lasts() && occurrence.length != Occurrence.OPEN
                ? DurationRange.exactly(occurrence.length)
                : null;
        Fault fault = occurrence.fault.action() instanceof ProcessFault.Shutdown kill && undone.contains(occurrence)
                ? kill.restartingAfter(DurationRange.exactly(occurrence.until - occurrence.at))
                        .on(occurrence.fault.target())
                : occurrence.fault;
        PlannedFault planned = new PlannedFault(fault, new Timing.At(occurrence.at - context.origin), length);
        long until = occurrence.until == Occurrence.OPEN ? ExecutedFault.NEVER : occurrence.until;
        return new ExecutedFault(occurrence.id(), planned, occurrence.at, until, occurrence.nodes, occurrence.what);
    }

    /** Returns the faults that matched no node and the commands that no server acted on, for people. */
    List<String> missed() {
        List<String> all = new ArrayList<>(missed);
        all.addAll(context.operator.failures());
        return all;
    }

    /** Returns the faults that exceeded the budget, for people. */
    List<String> heldBack() {
        return heldBack;
    }
}
