package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.observe.ExitReasons;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.check.RecordedFacts;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.history.History;
import dev.orrery.sim.random.Seed;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record of a run, which is all that the later stages see. Nothing in it changes after this stage. Times are in virtual
 * nanoseconds.
 *
 * @param broken the exception that ended the run; null if there was none
 * @param origin the time from which the scenario's times count
 * @param course what drove the run, and how far that got
 */
public record PlayedRun(
        Scenario scenario,
        Seed seed,
        RunEnd end,
        @Nullable SimulationException broken,
        long origin,
        long endedAt,
        EventRecord events,
        ClientRecord clients,
        FaultRecord faults,
        RoleRecord roles,
        SystemRecord system,
        ProgramRecord programs,
        Course course) {
    /** Returns the operations of the clients. */
    public History history() {
        return clients.history();
    }

    /** Returns the time before which the measured requests were due. Only a run with built-in clients continues after it. */
    public long measuredUntil() {
        return course instanceof Course.OfWorkload ? Math.min(scenario.duration(), endedAt) : endedAt;
    }

    /** Returns what the system has recorded, and its leaders. If it gives no reason for a period, the processes that ended themselves are described. */
    public RecordedFacts facts() {
        StallReason exits = new ExitReasons(programs.exits());
        List<Fact> facts = Stream.concat(system.hooks().facts().stream(), roles.terms().facts().stream())
                .sorted(Comparator.comparingLong(Fact::from))
                .toList();
        return new RecordedFacts(facts, (from, to) -> {
            String reason = system.stallReason().between(from, to);
            return reason == null || reason.isEmpty() ? exits.between(from, to) : reason;
        });
    }
}
