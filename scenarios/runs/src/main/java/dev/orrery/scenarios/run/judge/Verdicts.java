package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.MissingLibrary;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.BrokenInvariant;
import dev.orrery.sim.Progress;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.Violation;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.ProgramStoppedException;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates the checks of a finished run, one after the other. */
public final class Verdicts {
    private static final Pattern BY_CLIENT = Pattern.compile("#[0-9]+ by (c[1-9][0-9]{0,5})\\b");

    private final PlayedRun played;
    private final Progress progress;
    private boolean interrupted;

    /** The names of the checks that have thrown an exception. */
    final List<String> brokenChecks = new ArrayList<>();

    /** The invariants that only counted violations, each with the reason. */
    final Map<String, String> notGuaranteed = new TreeMap<>();

    /** Whether a program failed in a way that needs no fault. */
    boolean failsWithoutFaults;

    /** The violations that were found after the run, which its trace lacks. */
    final List<LateViolation> lateViolations = new ArrayList<>();

    Verdicts(PlayedRun played, Progress progress) {
        this.progress = progress;
        this.played = played;

        interrupted = played.end() == RunEnd.INTERRUPTED;
    }

    /** Returns whether the run or its checks were interrupted. */
    boolean interrupted() {
        return interrupted;
    }

    /** Notes that a program failed in a way that needs no fault. */
    public void noteFailureWithoutFaults() {
        failsWithoutFaults = true;
    }

    /** Returns a new list with the verdict on the exception that ended the run, if any. */
    public List<CheckVerdict> ofException() {
        List<CheckVerdict> checks = new ArrayList<>();
        SimulationException broken = played.broken();
        if (broken != null) {
            CheckVerdict thrown = of(StandingCheck.NO_EXCEPTION.text(), broken);
            boolean isUndecided =
                    broken.getCause() instanceof ProgramStoppedException stopped && !stopped.isProgramsFault();
            checks.add(isUndecided ? unknown(StandingCheck.PROGRAMS_RUN.text(), thrown.message()) : thrown);
        }
        return checks;
    }

    /** Returns a new list of the verdicts on the exception that ended the run, if any, and on the scenario's checks. */
    List<CheckVerdict> ofScenario(Course.OfWorkload course) {
        List<CheckVerdict> checks = ofException();
        for (Check check : played.scenario().checks()) {
            switch (check) {
                case Check.OnNodes onNodes -> checks.add(of(onNodes, course));
                case Check.OnHistory onHistory ->
                    checks.add(of(check.name(), onHistory.make().get()));
            }
        }
        return checks;
    }

    /** Returns the verdict on the time after a heal. The function receives the end of the run in nanoseconds. */
    CheckVerdict after(Heal heal, StandingCheck name, LongFunction<HistoryCheck> check) {
        return played.endedAt() < heal.at()
                ? unknown(name.text(), "the run ended before the heal at " + Durations.format(heal.at()))
                : of(name.text(), check.apply(played.endedAt()));
    }

    /** Returns the verdict on an invariant. */
    private CheckVerdict of(Check.OnNodes check, Course.OfWorkload course) {
        Invariant invariant = Objects.requireNonNull(course.invariants().get(check.name()));
        for (BrokenInvariant broken : course.brokenInvariants()) {
            if (broken.invariant().equals(invariant.name())) {
                MissingLibrary.reject(broken.thrown());
                brokenChecks.add(check.name());
                if (broken.thrown() instanceof StackOverflowError) {
                    return unknown(check.name(), "the check threw " + broken.thrown())
                            .ofKind(BrokenInvariant.kind(broken.thrown()));
                }
            }
        }
        for (Violation violation : course.violations()) {
            if (violation.invariant().equals(invariant.name())) {
                return new CheckVerdict(
                                check.name(),
                                Verdict.FAIL,
                                violation.message(),
                                violation.event(),
                                violation.at(),
                                List.of())
                        .inStep(violation.event())
                        .ofKind(violation.kind());
            }
        }
        if (!invariant.hasCheckingMethod()) {
            brokenChecks.add(check.name());
            return unknown(check.name(), "the check cannot fail: override afterEvent, fullCheck, ending or ended");
        }
        Optional.ofNullable(invariant.notGuaranteed()).ifPresent(reason -> notGuaranteed.put(check.name(), reason));
        return interrupted
                ? unknown(check.name(), "not violated before the run was interrupted")
                : new CheckVerdict(
                        check.name(),
                        Verdict.PASS,
                        invariant.evidence(),
                        null,
                        null,
                        List.of(),
                        null,
                        invariant.notExercised());
    }

    /** Returns the verdict of a check of the history. */
    public CheckVerdict of(String name, HistoryCheck check) {
        @Nullable CheckResult found;
        try {
            found = interrupted
                    ? null
                    : CancellableCheck.result(
                            check, played.history(), played.clients().witness(), progress);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
            MissingLibrary.reject(thrown);
            brokenChecks.add(name);
            return unknown(name, "the check threw " + BrokenInvariant.describe(thrown))
                    .ofKind(BrokenInvariant.kind(thrown));
        }
        if (found == null) {
            interrupted = true;
            return unknown(name, "not checked, because the run was interrupted");
        }
        Long event = found.event() == CheckResult.NO_EVENT ? null : found.event();
        String message = withServers(found.message());
        CheckVerdict verdict = new CheckVerdict(
                name,
                Verdict.of(found.outcome()),
                message,
                event,
                at(found),
                found.operations(),
                found.certificate(),
                found.notExercised());
        if (verdict.verdict() == Verdict.FAIL) {
            Long step = found.operations().isEmpty()
                    ? null
                    : played.clients().steps().of(found.operations().get(0));
            lateViolations.add(new LateViolation(
                    name,
                    message,
                    found.operations(),
                    step == null ? played.events().count() : step));
            return verdict.inStep(step).ofKind(found.kind());
        }
        return verdict;
    }

    /** Adds to each operation in a message the server that has handled it, if its client has only one. */
    private String withServers(String message) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (Matcher operation = BY_CLIENT.matcher(message); operation.find(); copied = operation.end()) {
            NodeId server = played.system().hooks().serverOf(operation.group(1));
            text.append(message, copied, operation.end()).append(server == null ? "" : " on " + server.name());
        }
        return text + message.substring(copied);
    }

    /** Returns the verdict on a run that an exception has ended. */
    private CheckVerdict of(String name, SimulationException broken) {
        Throwable thrown = broken.getCause();
        String message = thrown == null ? broken.what() : broken.what() + ":\n" + BrokenInvariant.describe(thrown);
        ViolationKind kind = thrown == null ? broken.limit() : BrokenInvariant.kind(thrown);
        if (thrown != null && thrown.toString().equals(thrown.getMessage())) {
            // The exception describes a mistake outside Java, in its own words.
            message = thrown.toString();
            kind = null;
        }
        // The digest does not count a step that throws.
        long step = played.events().count() + (thrown == null ? 0 : 1);
        lateViolations.add(new LateViolation(name, message, List.of(), step));
        return new CheckVerdict(name, Verdict.FAIL, message, played.events().count(), played.endedAt(), List.of())
                .inStep(step)
                .ofKind(kind);
    }

    /** Returns the failure of a hosted program at a virtual time, in nanoseconds. */
    public CheckVerdict failure(String name, String message, long at) {
        long events = played.events().count();
        lateViolations.add(new LateViolation(name, message, List.of(), events));
        return new CheckVerdict(name, Verdict.FAIL, message, events, at, List.of());
    }

    /** Returns the verdict on something that did not take place. Another seed of a sweep can make up for it. */
    static CheckVerdict omitted(String name, String why) {
        return new CheckVerdict(name, Verdict.INCONCLUSIVE, why, null, null, List.of(), null, why);
    }

    public static CheckVerdict unknown(String name, String why) {
        return new CheckVerdict(name, Verdict.INCONCLUSIVE, why, null, null, List.of());
    }

    /** Returns the time at which the first operation to blame completed; if it never did, the time at which it began. */
    private @Nullable Long at(CheckResult found) {
        if (found.outcome() != CheckResult.Outcome.FAIL
                || found.operations().isEmpty()
                || !played.history().hasClock()) {
            return null;
        }
        Operation blamed = played.history().get(found.operations().get(0));
        return blamed.completedAt() == Operation.NEVER ? blamed.invokedAt() : blamed.completedAt();
    }
}
