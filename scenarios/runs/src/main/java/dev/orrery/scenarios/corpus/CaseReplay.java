package dev.orrery.scenarios.corpus;

import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Recording;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of running a saved case again.
 *
 * @param outcome whether the case still fails
 * @param reason the reason for the outcome, or the first difference from the saved run; may be empty
 */
public record CaseReplay(Outcome outcome, String reason) {
    private static final int MAX_EVENTS = 1 << 20;

    /** The state of a case in this version. */
    public enum Outcome {
        /** The run is the same, event by event, and fails. */
        STILL_FAILS,
        /** The same failure occurs, but some events are different. */
        STILL_FAILS_WITH_OTHER_EVENTS,
        /** All faults and messages that the case names occurred, and nothing fails. */
        FIXED,
        /**
         * A fault or message that the case names did not occur, or another failure did: the state of the bug is
         * unknown.
         */
        NO_LONGER_APPLIES
    }

    /**
     * Runs a case again.
     *
     * @param progress receives the progress of the run; if it cancels the run, the state of the bug is unknown
     */
    public static CaseReplay of(SavedCase saved, Progress progress) {
        Subject subject = saved.subject();
        if (subject == null) {
            return new CaseReplay(Outcome.NO_LONGER_APPLIES, saved.problem());
        }
        FinishedRun run = Runs.run(
                subject,
                saved.seed(),
                RunOptions.DEFAULT.recording(new Recording.Last(MAX_EVENTS)).progress(progress));
        Optional<Signature> signature = Signature.of(run.result());
        String difference =
                Story.difference(saved.story(), Story.of(run.trace())).orElse("");
        if (signature.isPresent() && isSame(signature.get(), saved)) {
            String digest = Codec.hexadecimal(run.result().extent().digest());
            return digest.equals(saved.digest())
                    ? new CaseReplay(Outcome.STILL_FAILS, "")
                    : new CaseReplay(Outcome.STILL_FAILS_WITH_OTHER_EVENTS, difference);
        }
        List<String> reasons = new ArrayList<>();
        signature.ifPresent(other -> reasons.add("a different failure: " + other));
        reasons.addAll(missing(run));
        boolean fixed = reasons.isEmpty();
        if (!difference.isEmpty()) {
            reasons.add(difference);
        }
        return new CaseReplay(fixed ? Outcome.FIXED : Outcome.NO_LONGER_APPLIES, String.join("; ", reasons));
    }

    /** Returns whether a failure is that of a case. Another version may report the same violation in other words. */
    private static boolean isSame(Signature signature, SavedCase saved) {
        return signature.equals(saved.signature())
                || (signature.check().equals(saved.signature().check())
                        && !saved.version().equals(Version.current().stamp()));
    }

    /** Returns the parts of the case that did not occur. */
    private static List<String> missing(FinishedRun run) {
        List<String> missing = new ArrayList<>();
        RunResult result = run.result();
        if (result.outcome().interrupted()) {
            missing.add("the run was interrupted");
        }
        missing.addAll(result.plan().neverFired());
        if (result.operations().all() == 0) {
            missing.add("no client started an operation");
        }
        return missing;
    }
}
