package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.ServiceSystem;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.judge.ServiceVerdicts;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.ServiceCourse;
import dev.orrery.scenarios.run.play.TestHistory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The advice for a run with services. */
final class ServiceWarnings {
    private ServiceWarnings() {}

    /** Returns warnings if the test missed most or all of the faults. Computing takes no virtual time, so this happens easily. */
    static List<FaultWarning> of(ServiceCourse run, PlayedRun played) {
        Scenario scenario = played.scenario();
        ServiceVerdicts verdicts = new ServiceVerdicts(run, played);
        List<FaultWarning> warnings = new ArrayList<>();
        boolean missesFaults = scenario.faults().nemesis() != null
                || played.faults().executed().stream().anyMatch(fault -> fault.at() >= run.ranUntil());
        if (run.isComplete() && verdicts.endedEarly() && missesFaults) {
            warnings.add(FaultWarning.ofFault(FaultWarning.SHORT_TEST, "the test", true, verdicts.earlyEnd()));
        }
        ServiceSystem.of(scenario).orElseThrow().services().values().stream()
                .flatMap(service -> service.roles().entrySet().stream())
                .distinct()
                .filter(role -> run.isComplete() && !run.takenRoles().contains(role.getKey()))
                .forEach(role -> warnings.add(FaultWarning.ofSetting(
                        "roles." + role.getKey(),
                        "no node became " + role.getKey() + " by printing any of " + role.getValue()
                                + ": compare 'roles' with nodes.log")));
        TestHistory recorded = run.history();
        if (recorded != null && recorded.problem() == null && !recorded.isPlaced()) {
            warnings.add(FaultWarning.ofSetting(
                    "test.history", "latencies and the impact of faults are unknown: " + TestHistory.RECORD_TIMES));
        }
        return warnings;
    }

    /** Returns the advice about paths, or null. It depends on the machine, so it must not be a warning, which a replay compares. */
    static @Nullable String unseenPaths(ServiceCourse run, boolean failsWithoutFaults) {
        String paths = run.readyAt() < 0 || failsWithoutFaults ? run.unseenPaths() : "";
        return paths.isEmpty()
                ? null
                : "the program looked for paths that it sees only if you add them to 'mount': " + paths;
    }
}
