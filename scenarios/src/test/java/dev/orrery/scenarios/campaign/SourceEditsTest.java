package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Harmful edits of the source, which measure the campaign for unknown bugs. The edits in {@code real} restore bugs of earlier releases. A
 * model wrote the edits in {@code unseen} without access to the campaign.
 *
 * <p>Each edit has a scenario that shows its harm, and a file with six lines: the class, the old text, the new text, a description, the
 * family, and the number of the campaign's first failing run. That number is 0 if no such run is known.
 */
@Tag("long")
final class SourceEditsTest {
    private static final Path EDITS = Path.of("src/test/resources/dev/orrery/scenarios/campaign/edits");

    /** The default of {@code orrery mutants --seeds}. */
    private static final long RUNS = 10_000;

    static List<Path> edits() throws IOException {
        try (Stream<Path> files = Files.walk(EDITS)) {
            return files.filter(file -> file.toString().endsWith(".txt") && !EDITS.equals(file.getParent()))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("edits")
    void runFailsOnlyWithTheEdit(Path file, @TempDir Path classes) throws IOException {
        List<String> lines = Files.readAllLines(file);
        Catalog edited = Catalog.of(EditedAlgorithms.compile(lines.get(0), lines.get(1), lines.get(2), classes));
        long recorded = Long.parseLong(lines.get(5));
        String failing = recorded == 0
                ? Files.readString(Path.of(file.toString().replace(".txt", ".yaml")))
                : find(MutantFamily.valueOf(lines.get(4)), edited, recorded, file);
        assertTrue(fails(read(failing, edited)), failing);
        assertFalse(fails(read(failing, Catalog.onClassPath())), failing);
    }

    /** Returns a failing scenario of the campaign. The campaign starts from its first run only if the recorded run passes. */
    private static String find(MutantFamily family, Catalog edited, long recorded, Path file) {
        Map<String, Scenario> scenarios = Campaign.scenarios(family, Mutants.NONE);
        scenarios.replaceAll(
                (name, scenario) -> Campaign.withOpenDurations(read(ScenarioWriter.write(scenario), edited)));
        CampaignResult result = run(scenarios, new Campaign.RunRange(recorded - 1, 1));
        if (result.failure() == null) {
            result = run(scenarios, new Campaign.RunRange(0, RUNS));
            System.out.println(file + ": change the first failing run to " + result.runs());
        }
        CampaignResult.Failure failure = result.failure();
        assertNotNull(failure);
        return ScenarioWriter.write(failure.subject().scenario().withSeed(failure.seed()));
    }

    private static CampaignResult run(Map<String, Scenario> scenarios, Campaign.RunRange range) {
        return Campaign.run(scenarios, Search.MIXED, Mutants.NONE, range, 2, Progress.NONE);
    }

    private static Scenario read(String text, Catalog catalog) {
        return Objects.requireNonNull(
                ScenarioReader.read("edit", text, Overrides.NONE, catalog).scenario());
    }

    private static boolean fails(Scenario scenario) {
        return Campaign.failsWithoutBug(scenario, scenario.seed().orElseThrow());
    }
}
