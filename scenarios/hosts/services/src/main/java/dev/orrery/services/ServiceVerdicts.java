package dev.orrery.services;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.ControlRun;
import dev.orrery.scenarios.run.judge.Verdicts;
import dev.orrery.scenarios.run.play.CrashRule;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.ProcessExit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The checks {@link StandingCheck#TEST} and {@link StandingCheck#PROGRAMS_RUN} of a run with services that has ended. */
final class ServiceVerdicts {
    private static final String TEST = StandingCheck.TEST.text();
    private static final String PROGRAMS = StandingCheck.PROGRAMS_RUN.text();

    private final ServiceCourse run;
    private final PlayedRun played;
    private final Scenario scenario;
    private final OutputQuotes quotes;

    ServiceVerdicts(ServiceCourse run, PlayedRun played) {
        this.run = run;
        this.played = played;
        scenario = played.scenario();
        quotes = new OutputQuotes(played.programs().output());
    }

    List<CheckVerdict> checks(ControlRun control, Verdicts verdicts) {
        ServiceCourse.Failure failure = run.failure();
        if (failure == null) {
            return run.isComplete()
                    ? List.of(passedTest(), survival(control, verdicts))
                    : List.of(Verdicts.unknown(TEST, "the run ended early"));
        } else if (run.readyAt() < 0) {
            return List.of(Verdicts.unknown(PROGRAMS, failure.message()), Verdicts.unknown(TEST, "it did not start"));
        }
        CheckVerdict failed = compared(failure, control, verdicts);
        return failure.check() == StandingCheck.TEST
                ? List.of(failed)
                : List.of(
                        failed,
                        run.hasTestPassed()
                                ? passedTest()
                                : Verdicts.unknown(TEST, "the run ended before it could finish"));
    }

    private CheckVerdict failedWithoutFaults(String check, String message, long at, Verdicts verdicts) {
        // A missing script would otherwise count as the known bug.
        boolean isOtherBug =
                scenario.faults().hasFaults() && scenario.expectedFailure().equals(Optional.of(check));
        return isOtherBug ? Verdicts.unknown(check, message) : verdicts.failure(check, message, at);
    }

    /** Returns the verdict on a history that fails a check, with the result of the same seed without faults. */
    CheckVerdict comparedHistory(CheckVerdict failed, ControlRun control) {
        Verdict without = control.isDifferent() ? control.verdictOn(failed.name()) : Verdict.FAIL;
        String message = failed.message()
                + switch (without) {
                    case PASS -> "\nthe same seed passes this check without faults";
                    case FAIL ->
                        "\n" + withoutFaults(failed) + ": make sure that the test records its operations correctly";
                    default -> "";
                };
        return new CheckVerdict(
                failed.name(),
                Verdict.FAIL,
                message,
                failed.event(),
                failed.at(),
                failed.operations(),
                failed.certificate(),
                null,
                failed.step(),
                failed.kind());
    }

    /** Returns the verdict on a failure, with the result of the same seed without faults. */
    private CheckVerdict compared(ServiceCourse.Failure failure, ControlRun control, Verdicts verdicts) {
        String check = failure.check().text();
        String regardless = ControlRun.WITHOUT_FAULTS + failure.message();
        CheckVerdict other = control.isDifferent() ? control.objection().orElse(null) : null;
        if (!control.isDifferent() || (other != null && failsWith(other, regardless))) {
            verdicts.noteFailureWithoutFaults();
            return failedWithoutFaults(check, regardless, failure.at(), verdicts);
        }
        String comparison = other == null
                ? "\nthe same seed passes without faults"
                : other.verdict() == Verdict.FAIL ? "\n" + withoutFaults(other) : "";
        return verdicts.failure(check, failure.message() + comparison, failure.at());
    }

    /** Describes a failure of the control run. The operations of its history mean nothing in this run. */
    private static String withoutFaults(CheckVerdict failed) {
        return StandingCheck.named(failed.name()) == null
                ? ControlRun.WITHOUT_FAULTS + failed.name() + " fails"
                : failed.message();
    }

    private boolean failsWith(CheckVerdict check, String message) {
        List<String> nodes = ServiceSystem.of(scenario).nodes();
        return check.verdict() == Verdict.FAIL
                && Signature.shapeOfOutput(check.message(), nodes).equals(Signature.shapeOfOutput(message, nodes));
    }

    /** Returns the verdict on a test whose commands all succeeded. */
    private CheckVerdict passedTest() {
        ServiceSystem.TestSpec test = ServiceSystem.of(scenario).test();
        long effective = played.faults().effective().stream()
                .filter(fault -> !played.faults().omitted().containsKey(fault.id()))
                .count();
        String commands = test.run() == null ? "verify" : test.verify() == null ? "run" : "run and verify";
        return new CheckVerdict(
                TEST,
                Verdict.PASS,
                commands + " exited with status 0, "
                        + (effective == 0 ? "without faults" : "after " + Counted.of(effective, "fault")),
                null,
                null,
                List.of());
    }

    /** Returns the verdict on services whose crashes, if any, all had an explanation. */
    private CheckVerdict survival(ControlRun control, Verdicts verdicts) {
        List<ProcessExit> exits = played.programs().exits().stream()
                .filter(exit -> !exit.node().name().equals(SystemSpec.TEST_NODE))
                .toList();
        List<ProcessExit> excused = exits.stream()
                .filter(exit -> exit.status() != 0 && !exit.isByDesign())
                .toList();
        if (!excused.isEmpty()) {
            // The crash may only have coincided with a fault.
            Optional<CheckVerdict> without = control.programFailure();
            if (without.isPresent()) {
                return failedWithoutFaults(
                        PROGRAMS, without.get().message(), excused.get(0).at(), verdicts);
            }
        }
        for (ProcessExit exit : exits) {
            if (run.downAfterFault().contains(exit) && control.exitsLike(exit, 0) == 0) {
                return verdicts.failure(
                        PROGRAMS,
                        exit.node() + " exited with status 0 after a fault, and stays down" + quotes.lastWords(exit),
                        exit.at());
            }
        }
        // An exit during the start, a single exit or an exit with another status does not show that a loop is by
        // design.
        List<ProcessExit> unusual = run.lateExits().stream()
                .filter(exit -> control.isDifferent() && control.exitsLike(exit, run.readyAt()) < 2)
                .toList();
        for (ProcessExit crash : unusual) {
            long times = unusual.stream()
                    .filter(other -> other.node().equals(crash.node()))
                    .count();
            if (times >= CrashRule.LOOP_CRASHES) {
                return verdicts.failure(
                        PROGRAMS, new CrashRule.Breach(crash, true).describe() + quotes.lastWords(crash), crash.at());
            }
        }
        return new CheckVerdict(PROGRAMS, Verdict.PASS, describe(exits), null, null, List.of());
    }

    /** Describes exits that break no rule. Only the reader can judge whether the last error is really by design. */
    private String describe(List<ProcessExit> exits) {
        Map<String, Long> counts = new LinkedHashMap<>();
        exits.forEach(exit -> counts.merge(
                exit.node()
                        + (exit.isByDesign()
                                ? " exited by design"
                                : exit.status() == 0
                                        ? " exited with status 0 and stayed down"
                                        : " crashed after a fault"),
                1L,
                Long::sum));
        String message = counts.entrySet().stream()
                .map(each -> each.getKey() + (each.getValue() > 1 ? " " + Counted.times(each.getValue()) : ""))
                .collect(Collectors.joining(", "));
        String lastError = run.lateExits().stream()
                .filter(exit -> exit.status() != 0)
                .reduce((earlier, later) -> later)
                .map(exit -> "; after the test, " + exit.node() + " exited with " + CrashRule.status(exit)
                        + quotes.lastWords(exit).lines().findFirst().orElse(""))
                .orElse("");
        return message.isEmpty() ? "no service crashed" : message + lastError;
    }
}
