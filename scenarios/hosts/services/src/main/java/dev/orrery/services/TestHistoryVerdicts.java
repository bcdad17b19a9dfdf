package dev.orrery.services;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.history.ModelGuess;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.Verdicts;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The verdicts on the operations that the test of services has recorded. */
record TestHistoryVerdicts(TestHistory recorded, PlayedRun played, Verdicts verdicts) {
    /** Returns the verdicts of the history's checks, which are inconclusive if it could not be read. */
    List<CheckVerdict> checks() {
        String why = recorded.problem();
        if (why == null) {
            return recorded.checks().stream().map(this::verdict).toList();
        }
        ServiceSystem system = ServiceSystem.of(played.scenario());
        List<String> names = system.levels().isEmpty()
                ? List.of(played.scenario()
                        .expectedFailure()
                        .filter(name -> StandingCheck.named(name) == null)
                        .orElse("history"))
                : system.levels();
        return names.stream().map(name -> Verdicts.unknown(name, why)).toList();
    }

    /** Names the model of a pass, which may have been detected. A check that examined nothing points to a broken test. */
    private CheckVerdict verdict(Check.OnHistory check) {
        CheckVerdict found = verdicts.of(check.name(), check.make().get());
        if (found.verdict() != Verdict.PASS) {
            return found;
        }
        String gap = found.notExercised() == null ? missingEvidence() : found.notExercised();
        return gap == null
                ? new CheckVerdict(
                        found.name(), Verdict.PASS, check.description() + ": " + found.message(), null, null, List.of())
                : Verdicts.unknown(found.name(), gap);
    }

    /** Returns why a system that loses all its data could have this history too; null if the history proves something. */
    private @Nullable String missingEvidence() {
        List<ExecutedFault> faults = played.faults().effective();
        List<Operation> all = played.history().operations();
        Predicate<Operation> succeeded = operation -> operation.outcome() == Operation.Outcome.OK;
        if (all.stream().filter(succeeded).noneMatch(ModelGuess::addsData)) {
            return "no write succeeded, so no data could be lost: look for the test's errors in nodes.log";
        } else if (faults.isEmpty()) {
            return null;
        }
        // In a model without reads, such as a lock, every operation shows the state.
        List<Operation> reads = all.stream().filter(ModelGuess::readsData).toList();
        List<Operation> probes = reads.isEmpty() ? all : reads;
        String probe = reads.isEmpty() ? "operation" : "read";
        if (!recorded.isPlaced()) {
            // A buffer can delay a line beyond the fault, so only the last attempt counts.
            Operation last = probes.get(probes.size() - 1);
            return succeeded.test(last) && last.index() >= recorded.operationsAtFirstFault()
                    ? null
                    : "the history does not show a successful " + probe + " after the first fault: "
                            + TestHistory.RECORD_TIMES;
        }
        long first = faults.get(0).at();
        return probes.stream().filter(succeeded).anyMatch(operation -> operation.invokedAt() > first)
                ? null
                : "no successful " + probe + " started after the first fault, at " + Durations.brief(first)
                        + ": let the test reconnect after errors, and read again in 'verify'";
    }
}
