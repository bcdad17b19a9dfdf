package dev.orrery.services;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.play.PlayedRun;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The advice for a run with services. */
final class ServiceWarnings {
    private ServiceWarnings() {}

    /** Returns warnings about roles that no node took, a history without times, and a crash in a run that passed. */
    static List<FaultWarning> of(ServiceCourse run, JudgedRun judged) {
        PlayedRun played = judged.measured().played();
        Scenario scenario = played.scenario();
        List<FaultWarning> warnings = new ArrayList<>();
        ServiceSystem.of(scenario).services().values().stream()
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
        if (judged.outcome().verdict() == Verdict.PASS) {
            played.programs().exits().stream()
                    .filter(exit -> exit.status() != 0 && !exit.isByDesign())
                    .findFirst()
                    .ifPresent(exit -> warnings.add(FaultWarning.ofSetting(
                            "crashes",
                            exit.node() + " crashed after a fault: to fail on that, give it 'restart: no'")));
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
