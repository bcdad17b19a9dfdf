package dev.orrery.reports.plot;

import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Dashes;
import dev.orrery.reports.plot.Style.Mark;
import dev.orrery.reports.plot.Style.Pen;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * A line chart: measured lines, theoretical lines, and bands for spread or expected ranges.
 *
 * @param lines in the order of the legend
 * @param bands drawn behind the lines
 * @param table creates the comma-separated values; null for the default, which has a row for each point
 */
public record LinePlot(
        String name,
        String title,
        Axis x,
        Axis y,
        List<Line> lines,
        List<Band> bands,
        @Nullable Supplier<String> table) implements Plot {
    private static final List<Mark> MARKS = List.of(Mark.CIRCLE, Mark.SQUARE, Mark.TRIANGLE, Mark.DIAMOND, Mark.CROSS);
    private static final List<Dashes> DASHES = List.of(Dashes.SOLID, Dashes.DASHED, Dashes.DOTTED, Dashes.LONG);

    /** The legend ends here, because the combinations of colour and dashes start to repeat. */
    private static final int MAX_NAMED = 36;

    /** Keeps copies. */
    public LinePlot {
        lines = List.copyOf(lines);
        bands = List.copyOf(bands);
    }

    /** Creates a chart whose comma-separated values have a row for each point. */
    public LinePlot(String name, String title, Axis x, Axis y, List<Line> lines, List<Band> bands) {
        this(name, title, x, y, lines, bands, null);
    }

    /** Creates such a chart without bands. */
    public LinePlot(String name, String title, Axis x, Axis y, List<Line> lines) {
        this(name, title, x, y, lines, List.of());
    }

    /** The style of a line. */
    public enum Stroke {
        /** A line through marks at the measured points. */
        MEASURED,
        /** A line without marks, for many measured points. */
        LINE,
        /** A dashed line without marks, for theoretical values. */
        EXPECTED,
        /** Steps without marks, for distributions and values that hold until they change. */
        STEPS,
        /** Marks without a line. */
        MARKS,
        /** Filled steps on top of the earlier stacked lines, which must have points at the same {@code x}. */
        STACKED
    }

    /** A point of a line. */
    public record Point(double x, double y) {}

    /**
     * A line.
     *
     * @param points in ascending order of {@code x}
     * @param style an area for a stacked line and a pen for any other; null to choose by the line's index
     */
    public record Line(
            String name,
            Stroke stroke,
            List<Point> points,
            @Nullable Style style) {
        /** Keeps a copy. */
        public Line {
            points = List.copyOf(points);
        }

        /** Creates a line with the default style for its index. */
        public Line(String name, Stroke stroke, List<Point> points) {
            this(name, stroke, points, null);
        }

        /** Returns a line with a point for each item. */
        public static <T> Line of(
                String name, Stroke stroke, List<T> items, ToDoubleFunction<T> x, ToDoubleFunction<T> y) {
            List<Point> points = items.stream()
                    .map(item -> new Point(x.applyAsDouble(item), y.applyAsDouble(item)))
                    .toList();
            return new Line(name, stroke, points);
        }

        /** Returns whether any point has a value. */
        public boolean hasPoints() {
            return points.stream().anyMatch(point -> Double.isFinite(point.y()));
        }

        /**
         * Returns the cumulative distribution of some values, in percent.
         *
         * @param ascending the values, at least one
         */
        public static Line distribution(String name, List<Double> ascending) {
            List<Point> points = new ArrayList<>();
            points.add(new Point(ascending.get(0), 0));
            for (int i = 0; i < ascending.size(); i++) {
                points.add(new Point(ascending.get(i), 100.0 * (i + 1) / ascending.size()));
            }
            return new Line(name, Stroke.STEPS, points);
        }
    }

    /** The range of a band at one point of the horizontal axis. */
    public record Reach(double x, double low, double high) {}

    /**
     * A band, such as the spread over seeds or the range that theory allows.
     *
     * @param reaches in ascending order of {@code x}
     */
    public record Band(String name, List<Reach> reaches) {
        /** Keeps a copy. */
        public Band {
            reaches = List.copyOf(reaches);
        }
    }

    /** Returns the style of each line. A theoretical line has the colour of the measured line before it. */
    public List<Style> styles() {
        List<Style> styles = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            boolean isItsTheory = i > 0
                    && line.stroke() == Stroke.EXPECTED
                    && lines.get(i - 1).stroke() != Stroke.EXPECTED;
            int series = isItsTheory ? next - 1 : next++;
            Style own = line.style();
            styles.add(own == null ? style(line.stroke(), series) : own);
        }
        return List.copyOf(styles);
    }

    private static Style style(Stroke stroke, int series) {
        Hue hue = Hue.ofSeries(series);
        Mark mark = MARKS.get(series % MARKS.size());
        return switch (stroke) {
            case MEASURED -> new Pen(hue, Dashes.SOLID, mark);
            case EXPECTED -> new Pen(hue, Dashes.DASHED, Mark.NONE);
            case LINE, STEPS -> new Pen(hue, DASHES.get(series % DASHES.size()), Mark.NONE);
            case MARKS -> new Pen(hue, Dashes.NONE, mark);
            case STACKED -> Area.plain(hue, 0.8);
        };
    }

    /** Returns the style of a band, which has the colour of the line with the same index. */
    public Area bandStyle(int band) {
        return Area.plain(Hue.ofSeries(band), 0.18);
    }

    @Override
    public List<LegendEntry> legend() {
        List<LegendEntry> legend = new ArrayList<>();
        List<Style> styles = styles();
        for (int i = 0; i < Math.min(lines.size(), MAX_NAMED); i++) {
            Line line = lines.get(i);
            legend.add(new LegendEntry(line.name() + (line.hasPoints() ? "" : " (no data)"), styles.get(i)));
        }
        if (lines.size() > MAX_NAMED) {
            String more = "and " + (lines.size() - MAX_NAMED) + " more";
            legend.add(new LegendEntry(more, new Pen(Hue.INK, Dashes.NONE, Mark.NONE)));
        }
        for (int i = 0; i < bands.size(); i++) {
            if (!bands.get(i).reaches().isEmpty()) {
                legend.add(new LegendEntry(bands.get(i).name(), bandStyle(i)));
            }
        }
        TimeFrame time = x.time();
        if (time != null) {
            legend.addAll(time.legend());
        }
        return List.copyOf(legend);
    }

    @Override
    public boolean hasData() {
        return lines.stream()
                .flatMap(line -> line.points().stream())
                .anyMatch(point -> Double.isFinite(point.y())
                        && (point.y() != 0 || y.scale() == Axis.Scale.DURATION)
                        && (point.x() > 0 || x.scale() != Axis.Scale.LOGARITHMIC));
    }

    @Override
    public String csv() {
        if (table != null) {
            return table.get();
        }
        Csv csv = new Csv("line", x.label(), y.label(), "to");
        lines.forEach(line -> line.points().forEach(point -> csv.row(line.name(), point.x(), point.y(), "")));
        bands.forEach(
                band -> band.reaches().forEach(reach -> csv.row(band.name(), reach.x(), reach.low(), reach.high())));
        return csv.toString();
    }
}
