package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.chart.PlotFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that each command still writes its released CSV files, even if no HTML report shows their charts. Each paragraph of {@code
 * offered-csv.txt} has a command, followed by the name and header of each file. The list only grows. New columns must come last, because scripts
 * also read columns by position.
 */
@Tag("long")
@Tag("promises")
final class OfferedCsvTest {
    static Stream<Arguments> commands() throws IOException {
        return OfferedFieldsTest.read("offered-csv.txt", "v1-b2e9c141");
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("commands")
    void commandWritesItsReleasedFilesAndColumns(
            String release, String command, List<String> released, @TempDir Path directory) throws IOException {
        ReleasedFiles files = ReleasedFiles.copy(release, directory);
        List<Path> stored = csvFiles(directory);
        files.succeeds(command.split(" ", -1));

        List<String> written = new ArrayList<>();
        for (Path file : csvFiles(directory).stream()
                .filter(each -> !stored.contains(each))
                .toList()) {
            String chart = "charts/" + file.getFileName();
            boolean isChart = file.endsWith(chart);
            written.add((isChart ? chart : file.getFileName()) + ": "
                    + Files.readAllLines(file).get(0));
            if (isChart) {
                assertImagesExist(file);
            }
        }
        assertFalse(released.isEmpty());
        List<String> missing = released.stream()
                .filter(line -> written.stream().noneMatch(now -> (now + ",").startsWith(line + ",")))
                .toList();
        assertEquals(List.of(), missing, () -> String.join("\n", written));
    }

    private static void assertImagesExist(Path csv) {
        List<String> suffixes =
                PlotFiles.pngProblem().isEmpty() ? List.of(".svg", ".png", "-dark.png") : List.of(".svg");
        for (String suffix : suffixes) {
            Path image = csv.resolveSibling(csv.getFileName().toString().replace(".csv", suffix));
            assertTrue(Files.exists(image), image::toString);
        }
    }

    private static List<Path> csvFiles(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.toString().endsWith(".csv")).toList();
        }
    }
}
