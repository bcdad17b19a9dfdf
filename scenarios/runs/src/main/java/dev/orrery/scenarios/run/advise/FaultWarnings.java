package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.play.FaultRecord;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.IneffectiveFault;
import java.util.ArrayList;
import java.util.List;

/** The warnings about faults that fired, but that the run did not test. */
final class FaultWarnings {
    private FaultWarnings() {}

    static List<FaultWarning> of(JudgedRun judged) {
        PlayedRun played = judged.measured().played();
        FaultRecord faults = played.faults();
        List<FaultWarning> warnings = new ArrayList<>();
        faults.ineffective().stream()
                .filter(IneffectiveFault::fired)
                .forEach(fault -> warnings.add(FaultWarning.of(fault)));

        if (judged.hasViolation()
                && !judged.outcome().expected()
                && played.broken() == null
                && played.endedAt() < played.scenario().duration()
                && !played.scenario().faults().faults().isEmpty()
                && faults.executed().isEmpty()) {
            warnings.add(FaultWarning.ofSetting(
                    "first fault",
                    "the run failed before its first fault: to see the faults too, run its seed with --keep-going"));
        }
        return warnings;
    }
}
