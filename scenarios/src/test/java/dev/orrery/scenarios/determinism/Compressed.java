package dev.orrery.scenarios.determinism;

import dev.orrery.algorithms.lock.section.ScheduledJob;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.fault.Trigger;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shortens a scenario with all its faults, so that it also runs in reasonable time without the JIT compiler. */
final class Compressed {
    private final long from;
    private final long to;

    private Compressed(long from, long to) {
        this.from = from;
        this.to = to;
    }

    /**
     * Returns the scenario with a shorter duration.
     *
     * @param duration the new duration in nanoseconds of virtual time
     */
    static Scenario of(Scenario scenario, long duration) {
        Compressed compressed = new Compressed(scenario.duration(), duration);
        return new Scenario(
                scenario.name(),
                scenario.description(),
                scenario.system(),
                scenario.seed(),
                duration,
                Math.min(scenario.warmUp(), duration / 2),
                scenario.schedule(),
                scenario.network(),
                scenario.clock(),
                scenario.disk(),
                scenario.cpu(),
                compressed.workload(scenario.workload()),
                compressed.plan(scenario.faults()),
                scenario.checks(),
                scenario.listedChecks(),
                scenario.goals(),
                scenario.thresholds(),
                scenario.expectedFailure(),
                scenario.hunt(),
                scenario.notSimulated(),
                scenario.defaults());
    }

    /** Shortens the period of a scheduled job too, or the job would never run. */
    private WorkloadSpec workload(WorkloadSpec workload) {
        if (!(workload.provider() instanceof ScheduledJob)) {
            return workload;
        }
        Map<String, String> options = new LinkedHashMap<>(workload.options().texts());
        options.computeIfPresent("period", (name, period) -> Durations.format(time(Durations.parse(period))));
        return workload.withOptions(Options.of(workload.provider().options(), options));
    }

    private FaultPlan plan(FaultPlan plan) {
        List<PlannedFault> faults = plan.faults().stream().map(this::fault).toList();
        return new FaultPlan(faults, plan.nemesis(), heal(plan.heal()));
    }

    private @Nullable Heal heal(@Nullable Heal heal) {
        return heal == null ? null : new Heal(time(heal.at()), heal.core(), time(heal.convergeWithin()));
    }

    private PlannedFault fault(PlannedFault planned) {
        DurationRange length = planned.length();
        return new PlannedFault(planned.fault(), timing(planned.timing()), length == null ? null : range(length));
    }

    private Timing timing(Timing timing) {
        if (timing instanceof Timing.At at) {
            return new Timing.At(time(at.time()));
        }
        if (timing instanceof Timing.Every every) {
            return new Timing.Every(range(every.period()), time(every.first()), every.times());
        }
        Trigger trigger = ((Timing.When) timing).trigger();
        return new Timing.When(new Trigger(
                trigger.source(), trigger.name(), trigger.condition(), range(trigger.after()), trigger.times()));
    }

    private DurationRange range(DurationRange range) {
        return new DurationRange(time(range.min()), time(range.max()));
    }

    /** Scales a time to the shorter run; a time above 0 stays above 0. */
    private long time(long nanos) {
        return nanos == 0
                ? 0
                : Math.max(1, Math.multiplyExact(nanos / 1_000_000, to / 1_000_000) * 1_000_000 / (from / 1_000_000));
    }
}
