package dev.orrery.reports.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.SampleRun;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NoSuchElementException;
import javax.imageio.ImageIO;
import org.jfree.chart.ChartUtils;
import org.jfree.chart.JFreeChart;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunChartsTest {
    @TempDir
    private Path runDirectory;

    @BeforeEach
    void write() throws Exception {
        SampleRun.small().writeTo(runDirectory);
    }

    @Test
    void exampleSavesARestyledChart() throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        RunCharts charts = RunCharts.read(runDirectory);

        JFreeChart latency = charts.latency();
        latency.setTitle("Checkout latency during a failover");
        latency.getXYPlot().getRenderer(0).setSeriesPaint(0, Color.MAGENTA);

        Dimension size = charts.size("latency");
        Path png = runDirectory.resolve("checkout.png");
        ChartUtils.saveChartAsPNG(png.toFile(), latency, size.width, size.height);

        BufferedImage image = ImageIO.read(png.toFile());
        int[] pixels = image.getRGB(0, 0, size.width, size.height, null, 0, size.width);
        assertTrue(Arrays.stream(pixels)
                        .filter(pixel -> pixel == Color.MAGENTA.getRGB())
                        .count()
                > 100);
    }

    @Test
    void readmeShowsTheTestedExample() throws Exception {
        String readme = Files.readString(Path.of("README.md"));
        int start = readme.indexOf("RunCharts charts =");
        String example = readme.substring(start, readme.indexOf("```", start));
        String source = Files.readString(Path.of("src/test/java/dev/orrery/reports/chart/RunChartsTest.java"));

        assertTrue(source.replaceAll("\\s", "").contains(example.replaceAll("\\s", "")), example);
    }

    @Test
    void legendFollowsARestyledSeries() throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        JFreeChart latency = RunCharts.read(runDirectory).latency();

        latency.getXYPlot().getRenderer(0).setSeriesPaint(0, Color.MAGENTA);

        assertEquals(
                Color.MAGENTA,
                latency.getLegend().getSources()[0].getLegendItems().get(0).getFillPaint());
    }

    @Test
    void missingChartIsRejectedWithTheAvailableNames() throws Exception {
        RunCharts charts = RunCharts.read(runDirectory);

        assertEquals(
                "this run has no chart 'balance'; its charts are timeline, throughput, latency, quantiles, percentiles, distribution, messages",
                assertThrows(NoSuchElementException.class, charts::balance).getMessage());
    }
}
