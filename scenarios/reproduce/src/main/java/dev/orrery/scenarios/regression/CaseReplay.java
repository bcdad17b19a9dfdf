package dev.orrery.scenarios.regression;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.Neighbours;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of running a saved case again.
 *
 * @param outcome whether the case still fails
 * @param reason the reason for the outcome, or the first difference from the saved run; may be empty
 * @param similar a similar scenario that still fails, with its seed; null if none was found
 */
public record CaseReplay(
        Outcome outcome, String reason, @Nullable Scenario similar) {
    private static final int MAX_EVENTS = 1 << 20;

    /** The state of a case in this version. */
    public enum Outcome {
        /** The run is the same, event by event, and fails. */
        STILL_FAILS,
        /** The same failure occurs, but some events are different. */
        STILL_FAILS_WITH_OTHER_EVENTS,
        /** The case passes, but a neighbour or a seed of its original scenario fails the same check. */
        STILL_FAILS_IN_A_SIMILAR_RUN,
        /** The case throws an exception, or has another violation. */
        FAILS_DIFFERENTLY,
        /** Neither the case nor a similar run fails. */
        FIXED,
        /** No run fails, but the failure was too rare for that to show a fix. */
        WEAK_EVIDENCE,
        /** A fault or message that the case names did not occur, or the similar runs did not decide: the state of the bug is unknown. */
        NO_LONGER_APPLIES;

        /** Returns the verdict on a regression test with this outcome. */
        public Verdict verdict() {
            return switch (this) {
                case FIXED -> Verdict.PASS;
                case WEAK_EVIDENCE, NO_LONGER_APPLIES -> Verdict.INCONCLUSIVE;
                default -> Verdict.FAIL;
            };
        }

        /** Returns the state of a saved case in which a check failed. */
        public String describe(String check) {
            return switch (this) {
                case STILL_FAILS -> "still fails " + check + ", with the same digest";
                case STILL_FAILS_WITH_OTHER_EVENTS -> "still fails " + check + ", but some events are different";
                case STILL_FAILS_IN_A_SIMILAR_RUN -> "still fails " + check + " in a similar run";
                case FAILS_DIFFERENTLY -> "still fails";
                case FIXED -> "no longer fails " + check;
                case WEAK_EVIDENCE -> "passes " + check + ", but the evidence of a fix is weak";
                case NO_LONGER_APPLIES -> "no longer applies";
            };
        }
    }

    /**
     * Runs a case again and, if it does not fail, similar runs.
     *
     * @param similarRuns the maximum number of neighbours, and of seeds of the original scenario; null to follow the case's failure rate
     * @param progress receives the number of runs; if it cancels them, the state of the bug is unknown
     */
    public static CaseReplay of(SavedCase saved, @Nullable Integer similarRuns, Progress progress) {
        Subject subject = saved.subject();
        if (subject == null) {
            return new CaseReplay(Outcome.NO_LONGER_APPLIES, saved.problem(), null);
        }
        Progress cancelling = Progress.NONE.cancelledWhen(progress::isCancelled);
        RunOptions options =
                RunOptions.DEFAULT.recording(new Recording.Last(MAX_EVENTS)).progress(cancelling);
        FinishedRun run = Runs.run(subject, saved.seed(), options);
        if (Neighbours.lacksRelease(run)
                && !Codec.hexadecimal(run.result().extent().digest()).equals(saved.digest())) {
            Scenario whole = Neighbours.withReleases(subject.scenario());
            run = Runs.run(Subject.of(whole, subject.text()), saved.seed(), options);
        }
        Optional<Signature> signature = Signature.all(run.result())
                .filter(each -> each.check().equals(saved.signature().check())
                        || !subject.scenario().expectedFailure().equals(Optional.of(each.check())))
                .findFirst();
        if (signature.isEmpty()) {
            Catalog catalog = Catalog.of(subject.scenario());
            SimilarRuns.Runner runner = (text, seed) -> {
                Scenario similar = ScenarioReader.read("similar", text, Overrides.NONE, catalog)
                        .scenario();
                return similar == null
                        ? null
                        : Runs.run(Subject.of(similar, text), seed, RunOptions.LEAN.progress(cancelling));
            };
            return ofPassed(subject, run, new SimilarRuns(saved.signature().check(), similarRuns, runner, progress));
        } else if (Signature.all(run.result()).noneMatch(each -> isSame(each, saved))) {
            return new CaseReplay(Outcome.FAILS_DIFFERENTLY, "a different failure: " + signature.get(), null);
        } else if (Codec.hexadecimal(run.result().extent().digest()).equals(saved.digest())) {
            return new CaseReplay(Outcome.STILL_FAILS, "", null);
        }
        // The saved events may be among those that a long run has discarded.
        List<String> comparable = run.trace().leftOut() == 0 ? saved.story() : List.of();
        return new CaseReplay(
                Outcome.STILL_FAILS_WITH_OTHER_EVENTS,
                saved.isMoved()
                        ? "the case was saved in another directory, and programs that depend on their path run differently"
                        : Story.difference(comparable, Story.of(run.trace())).orElse(""),
                null);
    }

    /**
     * Judges a case whose own run did not fail.
     *
     * @param saved the case's scenario, with the text of its file
     */
    public static CaseReplay ofPassed(Subject saved, FinishedRun run, SimilarRuns similar) {
        FinishedRun failed = NodeOutput.muted(() -> Optional.ofNullable(similar.search(
                        saved.text(), saved.scenario(), run.result().source().seed())))
                .orElse(null);
        if (failed != null) {
            return new CaseReplay(Outcome.STILL_FAILS_IN_A_SIMILAR_RUN, similar.describe(), failed.executedScenario());
        }
        List<String> reasons = new ArrayList<>(run.result().plan().neverFired());
        if (run.result().outcome().verdict() != Verdict.PASS) {
            reasons.add(
                    "the saved run is inconclusive: " + run.result().outcome().reason());
            run.result().checks().stream()
                    .filter(check -> check.verdict() == Verdict.INCONCLUSIVE)
                    .limit(1)
                    .forEach(check -> reasons.add(check.brief()));
        }
        if (run.result().operations().all() == 0
                && saved.scenario().system().hasBuiltInClients()
                && saved.scenario().workload().hooks().hasClients()) {
            reasons.add("no client started an operation");
        }
        // A fix often changes the messages that a case pins, but the original scenario still tests the bug.
        boolean isFixed = (reasons.isEmpty() || similar.hasOriginPassed()) && !similar.isUndecided();
        reasons.add(similar.describe());
        Outcome passed = similar.isWeak() ? Outcome.WEAK_EVIDENCE : Outcome.FIXED;
        return new CaseReplay(isFixed ? passed : Outcome.NO_LONGER_APPLIES, String.join("; ", reasons), null);
    }

    /** Returns whether a failure is that of a case. Another version may report the same violation in other words. */
    private static boolean isSame(Signature signature, SavedCase saved) {
        return signature.matches(saved.signature())
                || (signature.check().equals(saved.signature().check())
                        && !saved.version().equals(Version.current().stamp()));
    }
}
