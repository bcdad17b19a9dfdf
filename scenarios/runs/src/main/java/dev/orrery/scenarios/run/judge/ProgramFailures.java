package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.run.measure.ReportFigures;
import dev.orrery.scenarios.run.play.CrashRule;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.ProcessExit;
import java.util.Optional;

/** The check {@link StandingCheck#PROGRAMS_RUN} for a system with built-in clients. */
record ProgramFailures(PlayedRun played) {
    private static final String CHECK = StandingCheck.PROGRAMS_RUN.text();

    /**
     * Returns the verdict; empty if the programs work. A node's own command fails the run if it crashes only with faults. A crash loop or any other crash may be
     * a mistake in the scenario, so it is inconclusive.
     */
    Optional<CheckVerdict> verdict(ControlRun control, Verdicts verdicts) {
        CrashRule.Breach breach = played.programs().breach();
        boolean hasCommandCrashed =
                played.programs().exits().stream().anyMatch(exit -> exit.status() != 0 && isOfCommand(exit));
        if (hasCommandCrashed && control.isDifferent()) {
            Optional<CheckVerdict> without = control.programFailure();
            if (without.isPresent()) {
                return Optional.of(Verdicts.unknown(
                        CHECK, ControlRun.WITHOUT_FAULTS + without.get().message()));
            } else if (breach != null && !breach.isLoop() && isOfCommand(breach.exit())) {
                return Optional.of(verdicts.failure(
                        CHECK, breach.describeWithOutput(), breach.exit().at()));
            }
        }
        return Optional.ofNullable(breach)
                .map(CrashRule.Breach::describeWithOutput)
                .or(this::rejection)
                .map(message -> Verdicts.unknown(CHECK, message));
    }

    private boolean isOfCommand(ProcessExit exit) {
        return played.scenario().system().nodes().stream()
                .anyMatch(node ->
                        node.command() != null && node.name().equals(exit.node().name()));
    }

    private Optional<String> rejection() {
        if (!played.scenario().system().isNative() || played.history().count(Operation.Outcome.OK) > 0) {
            return Optional.empty();
        }
        return ReportFigures.mostFrequentError(played.history())
                .map(most -> "no operation succeeded, and the most frequent error was: " + most.getKey());
    }
}
