package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.scenarios.project.Program;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of a report on machines that lack something for drawing text. Java starts its font system once, so each test is a process. */
@Tag("long")
@Tag("reports")
final class MissingFontsTest {
    @TempDir
    private Path directory = Path.of("");

    private String nodes = "a\nb\n";

    private String balance(String javaOption, Map<String, String> environment) throws Exception {
        Files.writeString(directory.resolve("nodes.txt"), nodes);
        Files.writeString(directory.resolve("keys.txt"), "a\nb\nc\n");
        List<String> words = OrreryProcess.words(
                List.of(javaOption), "balance", "-n", "@nodes.txt", "-k", "keys.txt", "--no-ranking", "--out", ".");
        Program.Outcome outcome = new Program(words, directory, environment).run();
        assertEquals(0, outcome.exitCode(), outcome::toString);
        for (String name : List.of("report.html", "balance.json", "charts/load.svg", "charts/load.csv")) {
            assertTrue(Files.size(directory.resolve(name)) > 0, name);
        }
        return outcome.err();
    }

    @Test
    void labelWithoutAFontCausesAWarning() throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        Path none = Files.writeString(directory.resolve("fonts.conf"), "<fontconfig/>");
        nodes = "a\n東京\n";
        String warning = balance("-Duser.home=" + directory, Map.of("FONTCONFIG_FILE", none.toString()));
        assertTrue(warning.contains("fonts-noto"), warning);
    }

    @Test
    void pngIsDrawnWithoutSystemFonts() throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        Path none = Files.writeString(directory.resolve("fonts.conf"), "<fontconfig/>");
        assertEquals("", balance("-Duser.home=" + directory, Map.of("FONTCONFIG_FILE", none.toString())));
        assertEquals(
                2160,
                ImageIO.read(directory.resolve("charts/load.png").toFile()).getWidth());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"-Djava.io.tmpdir=missing|-Djava.io.tmpdir=DIR", "--limit-modules=java.sql|install libfreetype6"})
    void onlyPngIsOmittedIfJavaCannotDraw(String option, String fix) throws Exception {
        String warning = balance(option, Map.of());
        assertTrue(warning.contains("warning: the charts are written as SVG and CSV, but not as PNG: "), warning);
        assertTrue(warning.contains(fix), warning);
        assertFalse(Files.exists(directory.resolve("charts/load.png")));
    }

    @Test
    void userWithoutAHomeGetsNoFontCacheInTheWorkingDirectory() throws Exception {
        balance("-Duser.home=?", Map.of());
        assertFalse(new File(directory.toFile(), "?").exists());
    }
}
