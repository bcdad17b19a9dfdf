package dev.orrery.reports;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.chart.PlotFiles;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

/** Tests of the chart files. Their data is tested with the series; pixels are not compared with stored images. */
final class ChartsTest {
    @TempDir
    private static Path folder;

    /** Runs once, since loading the chart library takes longer than the tests. */
    @BeforeAll
    static void write() throws Exception {
        SampleRun.small().writeTo(folder);
        Report.write(folder);
    }

    @Test
    void allChartsAreWritten() throws Exception {
        assertEquals(
                List.of("distribution", "latency", "messages", "percentiles", "quantiles", "throughput", "timeline"),
                pictures());
    }

    @Test
    void eachChartHasADarkVersionAndItsData() throws Exception {
        for (String name : pictures()) {
            assertTrue(Files.exists(chart(name + "-dark.png")), name);
            assertTrue(Files.readAllLines(chart(name + ".csv")).size() > 1, name);
        }
    }

    @Test
    void pngHasDoubleResolutionAndTheBackgroundOfItsStyle() throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        BufferedImage light = ImageIO.read(chart("throughput.png").toFile());
        BufferedImage dark = ImageIO.read(chart("throughput-dark.png").toFile());

        assertEquals(2160, light.getWidth());
        assertEquals(0xFFFFFFFF, light.getRGB(2, 2));
        assertEquals(0xFF0D1117, dark.getRGB(2, 2));
    }

    @Test
    void allChartsAreAlsoStandaloneSvg() throws Exception {
        for (String name : pictures()) {
            Element svg = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(chart(name + ".svg").toFile())
                    .getDocumentElement();
            assertTrue(svg.getElementsByTagName("text").getLength() > 3, name);
            assertEquals(0, svg.getElementsByTagName("image").getLength(), name);
        }
    }

    @Test
    void svgSwitchesToDarkColours() throws Exception {
        String svg = Files.readString(chart("throughput.svg"));
        assertTrue(svg.contains("@media (prefers-color-scheme: dark) { .chart { --card: #0d1117; } }"), svg);
    }

    @Test
    void chartsDoNotDependOnTheLocale() throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        Locale before = Locale.getDefault();
        byte[] first = Files.readAllBytes(chart("latency.png"));
        try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
            Report.write(folder);
        } finally {
            Locale.setDefault(before);
        }

        assertArrayEquals(first, Files.readAllBytes(chart("latency.png")));
    }

    @Test
    void emptyRunHasOnlyTheChartOfMessages(@TempDir Path empty) throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        SampleRun run = SampleRun.small();
        run.operations = 0;
        run.nodes = 0;
        run.writeTo(empty);
        Report.write(empty);

        assertEquals(List.of("messages-dark.png", "messages.csv", "messages.png", "messages.svg"), charts(empty));
    }

    private static List<String> pictures() throws IOException {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        return charts(folder).stream()
                .filter(name -> name.endsWith(".png") && !name.endsWith("-dark.png"))
                .map(name -> name.replace(".png", ""))
                .toList();
    }

    private static Path chart(String name) {
        return folder.resolve("charts").resolve(name);
    }

    private static List<String> charts(Path run) throws IOException {
        try (Stream<Path> files = Files.list(run.resolve("charts"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
