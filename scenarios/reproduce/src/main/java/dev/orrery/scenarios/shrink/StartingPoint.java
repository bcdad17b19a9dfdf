package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the scenario from which shrinking starts: with the executed faults in place of the planned ones, and only the
 * check that fails.
 */
final class StartingPoint {
    private static final String SUFFIX = "-shrunk";

    /** The suffix of executed scenarios, which is removed from the name. */
    private static final String PLAN_SUFFIX = "-plan";

    private StartingPoint() {}

    /** Returns the first of several such scenarios that still fails, from the most to the least reduced. */
    static Optional<Scenario> of(FinishedRun run, Scenario origin, Oracle oracle, Seed seed) {
        String check = oracle.wanted().check();
        FaultPlan plan = run.executedScenario().faults();

        Scenario checked =
                withOnly(check, origin).withDuration(run.executedScenario().duration());
        // Without the heal, faults could last so long that even a fixed system misses a threshold.
        FaultPlan unhealed = checked.thresholds().isEmpty() ? new FaultPlan(plan.faults(), null, null) : plan;
        // An expected failure that occurs beside the wanted failure must stay expected.
        List<Optional<String>> expectations =
                List.of(origin.expectedFailure().filter(check::equals), origin.expectedFailure());
        return Stream.of(checked.withFaults(unhealed), checked.withFaults(plan), checked, origin)
                .flatMap(scenario -> expectations.stream()
                        .map(scenario.withName(name(origin)).withSeed(seed)::withExpectedFailure))
                .filter(oracle::fails)
                .findFirst();
    }

    /** Returns the scenario with this check or threshold as the only one, as far as possible. */
    private static Scenario withOnly(String check, Scenario origin) {
        List<Check> wanted = origin.checks().stream()
                .filter(each -> each.name().equals(check))
                .toList();
        List<Threshold> thresholds = origin.thresholds().stream()
                .filter(threshold -> threshold.metric().label().equals(check))
                .toList();
        List<Check> checks = origin.checks();
        if (!wanted.isEmpty()) {
            checks = wanted;
        } else if (check.equals(StandingCheck.NO_EXCEPTION.text())) {
            // Every run has this check, but a scenario must name at least one.
            checks = checks.subList(0, Math.min(1, checks.size()));
        }
        return origin.withCriteria(checks, List.of(), thresholds);
    }

    private static String name(Scenario origin) {
        String name = origin.name();
        if (name.endsWith(PLAN_SUFFIX)) {
            name = name.substring(0, name.length() - PLAN_SUFFIX.length());
        }
        return name.endsWith(SUFFIX) || name.length() + SUFFIX.length() > 64 ? name : name + SUFFIX;
    }
}
