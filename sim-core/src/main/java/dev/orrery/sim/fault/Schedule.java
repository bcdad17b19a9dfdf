package dev.orrery.sim.fault;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Mix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The schedule that decides when each planned or random fault starts. {@link Execution} then carries the fault out. */
final class Schedule {
    /** Delay in nanoseconds from a report to the fault that it triggers: the handler that reported finishes first. */
    private static final long TRIGGER_DELAY = 1;

    private final Simulation simulation;
    private final FaultContext context;
    private final Execution execution;
    private final Draws draws;
    private final List<Waiting> waiting = new ArrayList<>();
    private final List<FaultOutcome> outcomes = new ArrayList<>();

    /** By planned fault, the start that waits until a node has the role of its target. A later repetition replaces it. */
    private final Map<FaultOutcome, Runnable> vacant = new LinkedHashMap<>();

    Schedule(Simulation simulation, FaultContext context, Execution execution) {
        this.simulation = simulation;
        this.context = context;
        this.execution = execution;
        draws = new Draws(simulation.seed());
        simulation.observe(new EventTrigger());
    }

    /** Schedules a fault at its time, at its intervals, or for the reports that trigger it. */
    void add(PlannedFault planned) {
        long key = draws.key(planned);
        FaultOutcome outcome = new FaultOutcome(outcomes.size(), planned);
        outcomes.add(outcome);
        switch (planned.timing()) {
            case Timing.At at ->
                context.agenda.begin(
                        context.origin + at.time(), () -> begin(planned, null, Draws.occurrence(key, 0), outcome));
            case Timing.Every every ->
                context.agenda.begin(context.origin + every.first(), () -> repeat(planned, every, key, 0, outcome));
            case Timing.When when -> waiting.add(new Waiting(planned, when.trigger(), key, outcome));
        }
    }

    /** Begins a planned fault that is due, or lets it wait if no node has the role of its target. */
    private void begin(PlannedFault planned, @Nullable NodeId reporter, long key, FaultOutcome outcome) {
        vacant.remove(outcome);
        if (new TargetChoice(context).isVacant(planned.fault().target())) {
            vacant.put(outcome, () -> begin(planned, reporter, key, outcome));
        } else {
            execution.begin(planned, reporter, null, key, outcome);
        }
    }

    private void repeat(PlannedFault planned, Timing.Every every, long key, long before, FaultOutcome outcome) {
        if (!context.admitFault()) {
            return;
        }
        long occurrence = Draws.occurrence(key, before);
        begin(planned, null, occurrence, outcome);
        if (before + 1 < every.times()) {
            long next = simulation.now() + Choice.PERIOD.from(every.period(), occurrence);
            context.agenda.begin(next, () -> repeat(planned, every, key, before + 1, outcome));
        }
    }

    /**
     * Schedules random faults until the heal.
     *
     * @param horizon the nanoseconds with which the lengths of the faults scale
     * @param deadline the virtual time before which the first fault is due; not in the future if a run may have no fault
     * @param special further kinds of fault that the system supports
     */
    void add(Nemesis nemesis, long horizon, long deadline, List<RandomFault> special, boolean shortensCrashes) {
        nextEpisode(
                nemesis,
                new NemesisScript(nemesis, simulation.seed().key("nemesis"), horizon, special, shortensCrashes),
                new BudgetCheck(nemesis.budget(), context),
                deadline);
    }

    private void nextEpisode(Nemesis nemesis, NemesisScript script, BudgetCheck budget, long deadline) {
        if (!context.admitFault()) {
            return;
        }
        boolean isOwed = owesFault(deadline);
        NemesisScript.Episode episode =
                script.next(simulation.now(), isOwed ? deadline - simulation.now() : Long.MAX_VALUE);
        long lastStart = episode.begin();
        Aim aim = new Aim(
                context,
                nemesis.targets(),
                Mix.combine(simulation.seed().key("aim"), episode.begin() - context.origin));
        for (PlannedFault planned : episode.faults()) {
            long key = draws.key(planned);
            Timing.At at = (Timing.At) planned.timing();
            context.agenda.begin(at.time(), () -> beginRandom(planned, aim, budget, key));
            lastStart = at.time() < deadline ? Math.max(lastStart, at.time()) : lastStart;
        }
        Runnable next = () -> nextEpisode(nemesis, script, budget, deadline);
        if (isOwed && episode.end() >= deadline) {
            // The last episode must not use up the time if its faults are impossible, such as a ring of three servers.
            // Faults that have started get half of the remaining time to touch something.
            Runnable decide = () -> context.agenda.begin(owesFault(deadline) ? simulation.now() : episode.end(), next);
            context.agenda.begin(lastStart + 1, () -> {
                long now = simulation.now();
                context.agenda.begin(execution.firstRandomAt < now ? now + (deadline - now) / 2 : now, decide);
            });
        } else {
            context.agenda.begin(episode.end(), next);
        }
    }

    private boolean owesFault(long deadline) {
        boolean isIdle = execution.firstRandomAt < simulation.now()
                && execution.random().stream().noneMatch(Occurrence::hasTouched);
        return simulation.now() < deadline && (execution.firstRandomAt >= deadline || isIdle);
    }

    private void beginRandom(PlannedFault planned, Aim aim, BudgetCheck budget, long key) {
        Optional<List<NodeId>> aimed = aim.nodes(planned.fault(), key);
        if (aimed.isEmpty() || !aimed.get().isEmpty()) {
            execution.begin(
                    new Participants(context, key).include(planned, aimed.orElse(List.of())), null, budget, key, null);
        }
    }

    /** Returns an outcome for each planned fault, in the order of the plan. */
    List<FaultOutcome> outcomes() {
        return outcomes;
    }

    /** Describes the planned faults that did not occur. */
    List<String> neverFired() {
        List<String> never = new ArrayList<>();
        for (Waiting each : waiting) {
            if (each.fired == 0) {
                never.add(each.planned.fault().kind() + ": " + neverReported(each.trigger));
            }
        }
        vacant.keySet().stream()
                .filter(outcome -> outcome.occurrences().isEmpty())
                .forEach(outcome -> never.add(outcome.planned().fault().kind() + ": " + neverFilled(outcome)));
        never.addAll(execution.missed());
        return never;
    }

    private String neverReported(Trigger trigger) {
        return "no node reported " + trigger
                + (context.origin > 0 ? " after the test started" : context.isHealed() ? " before the heal" : "");
    }

    private static String neverFilled(FaultOutcome outcome) {
        return "no node had the role " + outcome.planned().fault().target().role() + " after the fault was due";
    }

    /**
     * Returns the planned faults that never fired or had no effect.
     *
     * @param tooLate the reason for a fault whose time did not come
     */
    List<IneffectiveFault> ineffective(boolean isComplete, String tooLate) {
        List<IneffectiveFault> all = new ArrayList<>();
        for (FaultOutcome outcome : outcomes) {
            if (isComplete || outcome.isFinal()) {
                String neverDue = waiting.stream()
                        .filter(each -> each.outcome == outcome && each.fired == 0)
                        .map(each -> neverReported(each.trigger))
                        .findFirst()
                        .orElse(vacant.containsKey(outcome) ? neverFilled(outcome) : tooLate);
                IneffectiveFault fault = outcome.ineffective(neverDue);
                if (fault != null) {
                    all.add(fault);
                }
            }
        }
        return all;
    }

    /** A fault that waits for a report. */
    private static final class Waiting {
        final PlannedFault planned;
        final Trigger trigger;
        final long key;
        final FaultOutcome outcome;
        long fired;

        Waiting(PlannedFault planned, Trigger trigger, long key, FaultOutcome outcome) {
            this.outcome = outcome;
            this.planned = planned;
            this.trigger = trigger;
            this.key = key;
        }
    }

    /** The observer that begins the faults triggered by reports. */
    private final class EventTrigger implements Observer {
        @Override
        public void role(NodeId node, String role, long at) {
            context.roster.roleTimes.put(node, at);
            if (!vacant.isEmpty()) {
                context.agenda.begin(
                        simulation.now() + TRIGGER_DELAY,
                        () -> List.copyOf(vacant.values()).forEach(Runnable::run));
            }
            reported(Trigger.Source.ROLE, node, role, "", 0);
        }

        @Override
        public void state(NodeId node, String name, long value, long at) {
            reported(Trigger.Source.STATE, node, name, "", value);
        }

        @Override
        public void note(NodeId node, String event, String field, long value, long at) {
            reported(Trigger.Source.EVENT, node, event, field, value);
        }

        private void reported(Trigger.Source source, NodeId node, String name, String field, long value) {
            for (int i = 0; i < waiting.size(); i++) {
                Waiting each = waiting.get(i);
                if (each.fired < each.trigger.times()
                        && each.trigger.matches(source, name, field, value)
                        && context.admitFault()) {
                    fire(each, context.roster.principal(node));
                }
            }
        }

        private void fire(Waiting each, NodeId reporter) {
            long occurrence = Draws.occurrence(each.key, each.fired++);
            long after = Choice.AFTER.from(each.trigger.after(), occurrence);
            context.agenda.begin(
                    simulation.now() + Math.max(TRIGGER_DELAY, after),
                    () -> begin(each.planned, reporter, occurrence, each.outcome));
        }
    }
}
