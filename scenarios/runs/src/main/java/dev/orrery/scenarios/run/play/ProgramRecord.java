package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.ProcessExit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output and the exits of a finished run's programs.
 *
 * @param breach the crash loop at the end, or else the first crash that no fault explains; null if there is neither
 * @param downAfterFault the exits with status 0 that followed a fault, and after which the program stayed down
 */
public record ProgramRecord(
        ProgramOutput output,
        List<ProcessExit> exits,
        CrashRule.@Nullable Breach breach,
        List<ProcessExit> downAfterFault) {
    static ProgramRecord of(RunSetup setup) {
        Simulation simulation = setup.simulation();
        List<ProcessExit> exits = List.copyOf(simulation.exits());
        // The browser build omits the rule for programs.
        if (!setup.scenario().system().isNative()
                && !setup.scenario().system().hasServices()
                && exits.stream().allMatch(exit -> exit.status() == 0)) {
            return new ProgramRecord(setup.log(), exits, null, List.of());
        }
        CrashRule rule = new CrashRule(simulation, setup.faults());
        return new ProgramRecord(
                setup.log(),
                exits,
                rule.loop().or(rule::breach).orElse(null),
                exits.stream()
                        .filter(exit -> exit.status() == 0
                                && simulation.hasFinished(exit.node())
                                && rule.isAffected(exit, setup.scenario().duration()))
                        .toList());
    }
}
