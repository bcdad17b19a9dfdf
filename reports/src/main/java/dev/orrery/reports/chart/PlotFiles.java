package dev.orrery.reports.chart;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.figure.PlotFigure;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.series.RunPlots;
import dev.orrery.reports.sharing.RedactedRun;
import dev.orrery.reports.sharing.Redaction;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Charts as files: each as an SVG for both modes, as CSV, and as a light and a dark PNG. Only the PNG files need Java's font system.
 * If it is unavailable, they are omitted with a warning.
 */
public final class PlotFiles {
    private PlotFiles() {}

    /**
     * Draws plots that are {@code width} pixels wide, and returns the content of each file by its name.
     *
     * @throws IllegalStateException if JFreeChart is not on the class path
     */
    public static SortedMap<String, byte[]> of(List<? extends Plot> plots, double width) {
        return of("", plots, width);
    }

    /**
     * Draws all charts of a run, and returns the content of each file by its name.
     *
     * @throws IllegalStateException if JFreeChart is not on the class path
     */
    public static SortedMap<String, byte[]> of(SavedRun run) {
        return of(titlePrefix(run), plots(run), Figure.WIDTH);
    }

    /** Returns the plots of a run, without private values. */
    static List<Plot> plots(SavedRun run) {
        return RunPlots.of(RedactedRun.of(run, new Redaction(run.scenario())));
    }

    /** Returns the start of a run's chart titles. Outside the report, a chart has to say which scenario it shows. */
    static String titlePrefix(SavedRun run) {
        return run.result().source().scenario() + ": ";
    }

    private static SortedMap<String, byte[]> of(String titlePrefix, List<? extends Plot> plots, double width) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (Plot plot : plots) {
            String title = titlePrefix + plot.title();

            String svg = Picture.of(PlotFigure.of(plot, width), title);
            files.put(plot.name() + ".svg", svg.getBytes(StandardCharsets.UTF_8));
            files.put(plot.name() + ".csv", plot.csv().getBytes(StandardCharsets.UTF_8));
        }
        Optional<String> problem = plots.isEmpty() ? Optional.empty() : pngProblem();
        if (problem.isPresent()) {
            String warning = "the charts are written as SVG and CSV, but not as PNG: " + problem.get();
            if (!Invocation.report("warning: " + warning)) {
                System.getLogger(PlotFiles.class.getName()).log(System.Logger.Level.WARNING, warning);
            }
            return files;
        }
        for (Plot plot : plots) {
            for (ChartMode mode : ChartMode.values()) {
                files.put(mode.file(plot.name()), png(plot, titlePrefix + plot.title(), mode, width));
            }
        }
        return files;
    }

    /** Returns why this machine cannot draw PNG files, and how to fix that; empty if it can. */
    public static Optional<String> pngProblem() {
        try {
            Fonts.get();
            return Optional.empty();
        } catch (Fonts.UnavailableException unavailable) {
            return Optional.of(String.valueOf(unavailable.getMessage()));
        }
    }

    /** Writes chart files to a draft's chart directory. */
    public static void write(Draft draft, SortedMap<String, byte[]> files) throws FolderException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            draft.writeBytes(RunFolder.CHARTS + "/" + file.getKey(), out -> out.write(file.getValue()));
        }
    }

    private static byte[] png(Plot plot, String title, ChartMode mode, double width) {
        try {
            return SizedChart.of(plot, title, mode, width).png();
        } catch (NoClassDefFoundError missing) {
            if (String.valueOf(missing.getMessage()).startsWith("org/jfree/")) {
                throw new IllegalStateException("charts need org.jfree:jfreechart on the class path", missing);
            }
            throw missing;
        }
    }
}
