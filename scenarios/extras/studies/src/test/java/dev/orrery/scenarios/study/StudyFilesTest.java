package dev.orrery.scenarios.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Files of studies are read and validated like scenarios. */
final class StudyFilesTest {

    static List<String> bundled() {
        return Library.studies();
    }

    private static ScenarioReader.Reading read(String options) {
        return ScenarioReader.read("s.yaml", "name: s\nstudy: election-time\noptions: {" + options + "}\n");
    }

    @ParameterizedTest
    @MethodSource("bundled")
    void bundledStudyIsValidAndHasADescription(String name) throws IOException {
        try (InputStream in = Library.open(name)) {
            ScenarioReader.Reading reading = ScenarioReader.read(name, in);
            assertEquals("", new ProblemReport(List.of(reading.source()), reading.problems()).text());
            StudySpec study = reading.study();
            assertNotNull(study);
            assertEquals(name, study.name());
            assertTrue(study.description().endsWith("."), study.description());
        }
    }

    @Test
    void studyOptionMayHaveSeveralValues() {
        StudySpec study = read("election-timeouts: [150ms, 150ms..300ms]").study();
        assertNotNull(study);
        assertEquals("150ms, 150ms..300ms", study.options().texts().get("election-timeouts"));
    }

    @Test
    void invalidValueInAListIsAnError() {
        ScenarioReader.Reading reading = read("election-timeouts: [150ms, soon]");
        assertNull(reading.study());
        assertEquals(
                List.of("S048"),
                reading.problems().stream()
                        .map(Problem::code)
                        .map(code -> code.id())
                        .toList());
    }
}
