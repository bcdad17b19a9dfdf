package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.explain.Suspect;
import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.regression.CaseReplay;
import dev.orrery.scenarios.regression.InvalidCaseException;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.regression.SimilarRuns;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.trace.TraceStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The quality of explanations and regression tests, measured on the planted bugs and on 80 edits of the source, E01 to E80. By default,
 * only a sample runs. To measure all bugs, which takes over an hour, pass {@code -Ddebugging.bugs='.*'}. The ranking of suspect steps was
 * fitted to the bugs of Raft, the locks and the ring, and to E01 to E40. Its documented rate is for the other edits: {@code E4[1-9]|E[5-8].}.
 */
@Tag("long")
final class DebuggingBenchmarkTest {
    private static final String CODES = System.getProperty("debugging.bugs", "R05|R34|L05|S08|E07|E11|E39");

    private static final List<KnownBug> BUGS = new ArrayList<>();

    @BeforeAll
    static void saveCases(@TempDir Path directory) throws IOException {
        for (int number = 1; number <= 80; number++) {
            String code = String.format(Locale.ROOT, "E%02d", number);
            if (code.matches(CODES)) {
                BUGS.add(KnownBug.edited(code, directory));
            }
        }
        // Shrinking takes most of the time, so a directory can keep the cases between measurements.
        Path cases = Path.of(System.getProperty("debugging.cases", directory.toString()));
        for (String code : MutantFamily.allCodes().stream()
                .filter(each -> each.matches(CODES))
                .toList()) {
            Path file = cases.resolve(code + ".yaml");
            Optional<FirstFinds.Find> find =
                    FirstFinds.of(code).filter(_ -> Files.notExists(file)).filter(FirstFinds.Find::showsBug);
            if (find.isPresent()) {
                Files.writeString(file, shrink(find.get()));
            }
            if (Files.exists(file)) {
                BUGS.add(KnownBug.planted(code, file));
            }
        }
    }

    private static String shrink(FirstFinds.Find find) {
        Scenario drawn = Variation.of(
                Campaign.subject(Campaign.read(find.scenario()), find.code())
                        .scenario()
                        .withHunt(find.varied()),
                find.seed());
        return SavedCase.text(Shrinker.shrink(
                        Campaign.subject(drawn, find.code()), find.seed(), Shrinker.DEFAULT_MAX_RUNS, Progress.NONE)
                .orElseThrow());
    }

    /** The steps of one explanation, beside the truth. */
    private record Outcome(
            String bug, int steps, List<Long> faulty, List<Long> suspects, List<Long> key, List<Long> last) {
        static Outcome of(KnownBug bug) throws InvalidCaseException {
            Timeline timeline = bug.timeline();
            List<Long> all = numbers(timeline.all().stream());
            return new Outcome(
                    bug.name(),
                    all.size(),
                    bug.faultySteps(),
                    numbers(timeline.suspects().stream().map(Suspect::step)),
                    numbers(timeline.key().stream()),
                    all.reversed().stream().limit(3).toList());
        }

        private static List<Long> numbers(Stream<TraceStep> steps) {
            return steps.filter(step -> !step.isFault()).map(TraceStep::number).toList();
        }

        boolean isFoundIn(Function<Outcome, List<Long>> shown) {
            return !Collections.disjoint(faulty, shown.apply(this));
        }

        @Override
        public String toString() {
            return "%s: %d steps, %d faulty; suspects %b, last three %b, key steps %b"
                    .formatted(
                            bug,
                            steps,
                            faulty.size(),
                            isFoundIn(Outcome::suspects),
                            isFoundIn(Outcome::last),
                            isFoundIn(Outcome::key));
        }
    }

    @Test
    void explanationsPointAtAFaultyStep() throws InvalidCaseException {
        List<Outcome> outcomes = new ArrayList<>();
        for (KnownBug bug : BUGS) {
            outcomes.add(Outcome.of(bug));
            System.out.println(outcomes.getLast());
        }
        // If only a check runs the faulty code, no step is faulty.
        outcomes.removeIf(outcome -> outcome.faulty().isEmpty());
        ToLongFunction<Function<Outcome, List<Long>>> percent = shown -> 100
                * outcomes.stream().filter(outcome -> outcome.isFoundIn(shown)).count()
                / outcomes.size();
        assertTrue(percent.applyAsLong(Outcome::suspects) >= 70, outcomes::toString);
        assertTrue(percent.applyAsLong(Outcome::key) >= 85, outcomes::toString);
    }

    @Test
    void casesSurviveHarmlessEdits() throws InvalidCaseException {
        List<String> passed = new ArrayList<>();
        for (KnownBug bug : BUGS) {
            for (HarmlessEdit edit : HarmlessEdit.values()) {
                if (CaseReplay.of(bug.after(edit), SimilarRuns.DEFAULT_RUNS, Progress.NONE)
                                .outcome()
                                .verdict()
                        == Verdict.PASS) {
                    passed.add(bug.name() + " " + edit);
                }
            }
        }
        assertTrue(passed.size() * 20 <= BUGS.size() * HarmlessEdit.values().length, passed + " of " + BUGS.size());
    }

    @Test
    void noFixIsCalledAFailure() throws InvalidCaseException {
        for (KnownBug bug : BUGS) {
            CaseReplay replay = CaseReplay.of(bug.fixed(), SimilarRuns.DEFAULT_RUNS, Progress.NONE);
            assertNotEquals(Verdict.FAIL, replay.outcome().verdict(), bug.name() + ": " + replay.reason());
        }
    }
}
