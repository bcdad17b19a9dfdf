package dev.orrery.play.standin;

import dev.orrery.sim.Progress;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.history.History;

/** Stands for {@code dev.orrery.scenarios.run.judge.CancellableCheck}, which starts a thread. */
public final class DirectCheck {
    private DirectCheck() {}

    /** Returns the result of a check. */
    public static CheckResult result(HistoryCheck check, History history, Witness witness, Progress progress) {
        return check.check(history, witness);
    }
}
