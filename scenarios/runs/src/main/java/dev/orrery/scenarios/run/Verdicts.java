package dev.orrery.scenarios.run;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.BrokenInvariant;
import dev.orrery.sim.Progress;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.Violation;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates the checks of a finished run, one after the other. */
final class Verdicts {
    private static final Pattern BY_CLIENT = Pattern.compile("#[0-9]+ by (c[1-9][0-9]{0,5})\\b");

    private final Simulation simulation;
    private final Cluster cluster;
    private final Witness witness;
    private final OperationSteps steps;
    private final Progress progress;
    private boolean interrupted;

    Verdicts(
            Simulation simulation,
            Cluster cluster,
            boolean interrupted,
            Witness witness,
            OperationSteps steps,
            Progress progress) {
        this.steps = steps;
        this.simulation = simulation;
        this.cluster = cluster;
        this.interrupted = interrupted;
        this.witness = witness;
        this.progress = progress;
    }

    /** Returns whether the run or its checks were interrupted. */
    boolean interrupted() {
        return interrupted;
    }

    /** Returns the verdict on an invariant. */
    CheckVerdict of(Check.OnNodes check, Invariant invariant) {
        for (Violation violation : simulation.violations()) {
            if (violation.invariant().equals(invariant.name())) {
                return new CheckVerdict(
                                check.name(),
                                Verdict.FAIL,
                                violation.message(),
                                violation.event(),
                                violation.at(),
                                List.of())
                        .inStep(violation.event());
            }
        }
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
    CheckVerdict of(String name, HistoryCheck check) {
        @Nullable CheckResult found;
        try {
            found = interrupted ? null : CancellableCheck.result(check, simulation.history(), witness, progress);
        } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
            return unknown(name, CheckVerdict.THREW + BrokenInvariant.describe(thrown));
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
                    : steps.of(found.operations().get(0));
            simulation.traceViolation(
                    name,
                    message,
                    found.operations(),
                    step == null ? simulation.digest().events() : step);
            return verdict.inStep(step);
        }
        return verdict;
    }

    /** Adds to each operation in a message the server that has handled it, if its client has only one. */
    private String withServers(String message) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (Matcher operation = BY_CLIENT.matcher(message); operation.find(); copied = operation.end()) {
            NodeId server = cluster.serverOf(operation.group(1));
            text.append(message, copied, operation.end()).append(server == null ? "" : " on " + server.name());
        }
        return text + message.substring(copied);
    }

    /** Returns the verdict on a run that an exception has ended. */
    CheckVerdict of(String name, SimulationException broken) {
        Throwable thrown = broken.getCause();
        String message = thrown == null ? broken.what() : broken.what() + ":\n" + BrokenInvariant.describe(thrown);
        if (thrown != null && thrown.toString().equals(thrown.getMessage())) {
            // The exception describes a mistake outside Java, in its own words.
            message = thrown.toString();
        }
        // The digest does not count a step that throws.
        long step = simulation.digest().events() + (thrown == null ? 0 : 1);
        simulation.traceViolation(name, message, List.of(), step);
        return new CheckVerdict(name, Verdict.FAIL, message, simulation.digest().events(), simulation.now(), List.of())
                .inStep(step);
    }

    /** Returns the failure of a hosted program at a virtual time, in nanoseconds. */
    CheckVerdict failure(String name, String message, long at) {
        long events = simulation.digest().events();
        simulation.traceViolation(name, message, List.of(), events);
        return new CheckVerdict(name, Verdict.FAIL, message, events, at, List.of());
    }

    static CheckVerdict unknown(String name, String why) {
        return new CheckVerdict(name, Verdict.INCONCLUSIVE, why, null, null, List.of());
    }

    /** Returns the time at which the first operation to blame completed; if it never did, the time at which it began. */
    private @Nullable Long at(CheckResult found) {
        if (found.outcome() != CheckResult.Outcome.FAIL || found.operations().isEmpty()) {
            return null;
        }
        Operation blamed = simulation.history().get(found.operations().get(0));
        return blamed.completedAt() == Operation.NEVER ? blamed.invokedAt() : blamed.completedAt();
    }
}
