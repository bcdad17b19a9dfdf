package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.regression.CaseReplay;
import dev.orrery.scenarios.regression.InvalidCaseException;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.regression.SimilarRuns;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The quality of explanations and regression tests, measured on the planted bugs and on ten edits of the source, E01 to E10. By default,
 * only a sample runs. To measure all bugs, which takes over an hour, pass {@code -Ddebugging.bugs='.*'}.
 */
@Tag("long")
final class DebuggingBenchmarkTest {
    private static final String CODES = System.getProperty("debugging.bugs", "R05|R34|L05|S08|E07");

    /** For each edit, its case and a file with four lines: the class, the old text, the new text and a description. */
    private static final Path EDITS = Path.of("src/test/resources/dev/orrery/scenarios/campaign/edits");

    private static final List<KnownBug> BUGS = new ArrayList<>();

    @BeforeAll
    static void saveCases(@TempDir Path directory) throws IOException {
        for (int number = 1; number <= 10; number++) {
            String code = String.format(Locale.ROOT, "E%02d", number);
            if (code.matches(CODES)) {
                List<String> edit = Files.readAllLines(EDITS.resolve(code + ".txt"));
                ClassLoader edited =
                        EditedAlgorithms.compile(edit.get(0), edit.get(1), edit.get(2), directory.resolve(code));
                BUGS.add(new KnownBug(code, Files.readString(EDITS.resolve(code + ".yaml")), Catalog.of(edited)));
            }
        }
        Catalog switchable = Catalog.of(new EditedAlgorithms(directory));
        // Shrinking takes most of the time, so a directory can keep the cases between measurements.
        Path cases = Path.of(System.getProperty("debugging.cases", directory.toString()));
        for (String code : MutantFamily.allCodes().stream()
                .filter(each -> each.matches(CODES))
                .toList()) {
            Path file = cases.resolve(code + ".yaml");
            if (Files.notExists(file)) {
                Files.writeString(file, shrink(FirstFinds.of(code).orElseThrow()));
            }
            BUGS.add(new KnownBug(code, Files.readString(file), switchable));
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

    @Test
    void explanationsShowAFaultyStep() throws InvalidCaseException {
        List<String> missed = new ArrayList<>();
        for (KnownBug bug : BUGS) {
            if (bug.shown() == KnownBug.Shown.NONE) {
                missed.add(bug.name());
            }
        }
        assertTrue(missed.size() * 100 <= BUGS.size() * 15, missed + " of " + BUGS.size());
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
