package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.observe.Project;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.Operation;
import java.util.List;
import java.util.Optional;

/**
 * The time that a system had to settle before the end of a run. A custom check that fails at the end may state an eventual property, which
 * a correct system also violates if it has less time. Built-in checks know when they cannot judge.
 *
 * @param afterFaults the nanoseconds since a fault last started or ended
 * @param afterRequests the nanoseconds since the last invocation
 * @param unfinished the kinds of the faults that lasted until the end
 * @param isOfHistory whether the check sees only the history, so that these times end with its last event
 */
record QuietTime(long afterFaults, long afterRequests, List<String> unfinished, boolean isOfHistory) {

    /** Returns the quiet time that a failure may need; empty if it needs none. */
    static Optional<QuietTime> neededBy(FinishedRun failed, Scenario scenario, String check) {
        boolean mayBeEventual =
                failed.result().extent().virtualNanos() >= scenario.duration() && isCustom(scenario, check);
        if (!mayBeEventual) {
            return Optional.empty();
        }
        // The faults of another seed may last until the heal.
        Heal heal = scenario.faults().heal();
        boolean isOfHistory = scenario.checks().stream()
                .anyMatch(each -> each.name().equals(check) && each instanceof Check.OnHistory);
        QuietTime had = of(failed, isOfHistory);
        long afterHeal = heal == null ? had.afterFaults : scenario.duration() - heal.at();
        return Optional.of(new QuietTime(
                Math.min(had.afterFaults, afterHeal),
                Math.min(had.afterRequests, heal == null ? had.afterRequests : afterHeal),
                had.unfinished,
                isOfHistory));
    }

    /** Returns whether the user wrote the check with the given name. */
    static boolean isCustom(Scenario scenario, String check) {
        return scenario.checks().stream().anyMatch(each -> each.name().equals(check) && isCustom(each));
    }

    private static boolean isCustom(Check check) {
        Object code = check instanceof Check.OnNodes invariant
                ? invariant.make().get()
                : ((Check.OnHistory) check).make().get();
        return !Project.of(code.getClass().getName()).isOrrery();
    }

    private static QuietTime of(FinishedRun run, boolean isOfHistory) {
        long end = isOfHistory ? run.history().lastAt() : run.result().extent().virtualNanos();
        List<ExecutedFault> faults = run.effectiveFaults();
        return new QuietTime(
                end
                        - faults.stream()
                                .mapToLong(fault -> Math.max(fault.at(), fault.until()))
                                .reduce(0, Math::max),
                end
                        - run.history().operations().stream()
                                .mapToLong(Operation::invokedAt)
                                .reduce(0, Math::max),
                faults.stream()
                        .filter(fault -> fault.until() == ExecutedFault.NEVER)
                        .map(fault -> fault.planned().fault().kind())
                        .toList(),
                isOfHistory);
    }

    /** Returns whether another run is at least as quiet. */
    boolean isKeptBy(FinishedRun run) {
        QuietTime other = of(run, isOfHistory);
        return other.afterFaults >= afterFaults
                && other.afterRequests >= afterRequests
                && unfinished.containsAll(other.unfinished);
    }
}
