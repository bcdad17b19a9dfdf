package dev.orrery.scenarios.history;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.history.ConcurrentTies;
import dev.orrery.sim.history.History;

/** A check of a recorded history that fails only if it also fails when operations with equal timestamps overlap. */
record CheckWithTies(HistoryCheck exact) implements HistoryCheck {

    /** Returns the check of a level, which allows for ties if they can affect its verdict on a recorded history. */
    static HistoryCheck of(HistoryCheck check, String level, History recorded) {
        return HistoryChecker.ordersByRealTime(level) && ConcurrentTies.mayOccurIn(recorded)
                ? new CheckWithTies(check)
                : check;
    }

    @Override
    public String name() {
        return exact.name();
    }

    @Override
    public CheckResult check(History history) {
        return check(history, Witness.NONE);
    }

    @Override
    public CheckResult check(History history, Witness witness) {
        CheckResult first = exact.check(history, witness);
        CheckResult tied = first.outcome() == CheckResult.Outcome.FAIL
                ? ConcurrentTies.of(history).map(exact::check).orElse(first)
                : first;
        return tied.outcome() == first.outcome()
                ? tied
                : new CheckResult(
                        tied.name(),
                        tied.outcome(),
                        tied.message()
                                + "; this needs operations with equal timestamps to overlap, even within one client",
                        tied.event(),
                        tied.operations(),
                        tied.certificate(),
                        tied.notExercised(),
                        tied.kind());
    }
}
