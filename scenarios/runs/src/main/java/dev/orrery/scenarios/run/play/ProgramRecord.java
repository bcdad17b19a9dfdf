package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.node.ProcessExit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output and the exits of a finished run's programs.
 *
 * @param breach the crash loop at the end, or else the first crash that no fault explains; null if there is neither
 */
public record ProgramRecord(ProgramOutput output, List<ProcessExit> exits, CrashRule.@Nullable Breach breach) {
    static ProgramRecord of(RunSetup setup) {
        CrashRule rule = new CrashRule(setup.simulation(), setup.faults());
        return new ProgramRecord(
                setup.log(),
                List.copyOf(setup.simulation().exits()),
                rule.loop().or(rule::breach).orElse(null));
    }
}
