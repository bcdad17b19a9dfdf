package dev.orrery.reports.chart;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.output.SavedRun;
import java.awt.Dimension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import org.apiguardian.api.API;
import org.jfree.chart.JFreeChart;

/**
 * The charts of a finished run as {@link JFreeChart} objects, which you can restyle, embed or save. Each call creates a new
 * chart. Your project has to declare the optional dependency {@code org.jfree:jfreechart}. If Java cannot draw text on this
 * machine, creating a chart throws an {@link IllegalStateException} that says what to install.
 *
 * <p>A line chart has an {@code XYPlot} with one dataset and one renderer for each line, in the order of the legend. Times are
 * in seconds, and latencies in milliseconds. A bar chart has a {@code CategoryPlot} with one row for each legend entry.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class RunCharts {
    private final String titlePrefix;
    private final List<Plot> plots;

    private RunCharts(SavedRun run) {
        titlePrefix = PlotFiles.titlePrefix(run);
        plots = PlotFiles.plots(run);
    }

    /**
     * Reads a run directory, such as {@code runs/latest}.
     *
     * @throws RunFolderException if the directory does not contain a readable run
     */
    public static RunCharts read(Path runDirectory) throws RunFolderException, IOException {
        return new RunCharts(SavedRun.read(runDirectory));
    }

    /** Returns the names of the charts for which the run has data. They are also the names of the chart files. */
    public List<String> names() {
        return plots.stream().map(Plot::name).toList();
    }

    /**
     * Returns a chart of each operation's latency over time, with the median and the 99th percentile.
     *
     * @throws NoSuchElementException if no operation completed
     */
    public JFreeChart latency() {
        return chart("latency", ChartMode.LIGHT);
    }

    /**
     * Returns a chart of each server's load relative to its fair share.
     *
     * @throws NoSuchElementException if the simulated system does not distribute keys over servers
     */
    public JFreeChart balance() {
        return chart("balance", ChartMode.LIGHT);
    }

    /**
     * Returns any of the run's charts, in light or dark colours.
     *
     * @throws NoSuchElementException if the name is not in {@link #names}
     */
    public JFreeChart chart(String name, ChartMode mode) {
        return sized(name, mode).chart();
    }

    /**
     * Returns the size in pixels at which all labels of a chart fit.
     *
     * @throws NoSuchElementException if the name is not in {@link #names}
     */
    public Dimension size(String name) {
        SizedChart chart = sized(name, ChartMode.LIGHT);
        return new Dimension(chart.width(), chart.height());
    }

    private SizedChart sized(String name, ChartMode mode) {
        Plot plot = plots.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException(
                        "this run has no chart '" + name + "'; its charts are " + String.join(", ", names())));
        // JFreeChart would start the font system without the fallback for machines that have no fonts.
        Fonts.get();
        return SizedChart.of(plot, titlePrefix + plot.title(), mode, Figure.WIDTH);
    }
}
