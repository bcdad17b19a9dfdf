package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.rerun.RecordedRun;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;

/** The exit codes of the commands, and the only place where a result becomes one. */
public final class ExitCode {
    /** All checks passed, or failed as the scenario expects. */
    public static final int OK = 0;

    /** A check failed, a threshold was missed, or an expected failure did not occur. */
    public static final int FAILED = 1;

    /** The command line or the scenario is wrong, or a file cannot be read or written. */
    public static final int USAGE = 2;

    /** The result is inconclusive: there was nothing to check, or a check gave up. */
    public static final int INCONCLUSIVE = 3;

    /** Two runs with the same scenario and seed differ. */
    public static final int NOT_DETERMINISTIC = 4;

    /** The program has an internal error. */
    public static final int INTERNAL = 70;

    /** The command was interrupted, for example by Ctrl-C. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}

    /** Returns a number that is larger for a worse code. */
    static int severity(int code) {
        return List.of(OK, INCONCLUSIVE, FAILED, USAGE, NOT_DETERMINISTIC, INTERNAL, INTERRUPTED)
                .indexOf(code);
    }

    public static int of(Verdict verdict) {
        return switch (verdict) {
            case PASS -> OK;
            case FAIL -> FAILED;
            case INCONCLUSIVE -> INCONCLUSIVE;
        };
    }

    /** Returns the exit code of a result that exists only in part if the command was interrupted. */
    public static int of(Verdict verdict, boolean interrupted) {
        return interrupted ? INTERRUPTED : of(verdict);
    }

    /** Returns the exit code of a run. */
    public static int of(RunOutcome outcome) {
        return of(outcome.againstExpectation(), outcome.interrupted());
    }

    /** Returns the exit code of a replayed run. */
    public static int of(RecordedRun.Outcome outcome) {
        return outcome == RecordedRun.Outcome.DIFFERENT ? NOT_DETERMINISTIC : of(outcome.verdict());
    }
}
