package dev.orrery.reports.plot;

import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Style.Area;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layout of a line chart: its axes, and the shapes of its lines in the units of the axes.
 *
 * @param width the width of the area with the lines, in pixels
 * @param height the height of that area, in pixels
 */
public record LineLayout(LinePlot plot, AxisLayout x, AxisLayout y, double width, double height) {
    /** The space to the left of the lines, in pixels. It is the same in all charts, so that their time axes line up. */
    public static final double LEFT = 76;

    /** The space to the right of the lines, in pixels. */
    public static final double RIGHT = 34;

    private static final double HEIGHT_OVER_TIME = 220;

    /** Lays out a chart that is {@code width} pixels wide. */
    public static LineLayout of(LinePlot plot, double width) {
        double inner = width - LEFT - RIGHT;
        double height = plot.x().time() == null ? 80 + 0.23 * width : HEIGHT_OVER_TIME;
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < plot.lines().size(); i++) {
            points.addAll(plot.lines().get(i).points());
            boxes(plot, i).forEach(box -> points.add(new Point(box.toX(), box.toY())));
        }
        plot.bands().stream()
                .flatMap(band -> band.reaches().stream())
                .flatMap(reach -> Stream.of(new Point(reach.x(), reach.low()), new Point(reach.x(), reach.high())))
                .forEach(points::add);
        return new LineLayout(
                plot,
                AxisLayout.of(plot.x(), points.stream().mapToDouble(Point::x), (int) Math.max(3, inner / 70)),
                AxisLayout.of(plot.y(), points.stream().mapToDouble(Point::y), (int) (height / 32)),
                inner,
                height);
    }

    /** Returns the rectangles of a {@linkplain Stroke#STACKED stacked} line, and an empty list for any other line. */
    public static List<Box> boxes(LinePlot plot, int line) {
        List<Box> boxes = new ArrayList<>();
        if (plot.styles().get(line) instanceof Area style) {
            List<Point> points = plot.lines().get(line).points();
            for (int i = 0; i + 1 < points.size(); i++) {
                double base = 0;
                for (Line below : plot.lines().subList(0, line)) {
                    base += below.stroke() == Stroke.STACKED
                            ? below.points().get(i).y()
                            : 0;
                }
                Point point = points.get(i);
                if (point.y() > 0) {
                    boxes.add(new Box(point.x(), points.get(i + 1).x(), base, base + point.y(), style, ""));
                }
            }
        }
        return boxes;
    }

    /**
     * Returns the points to connect or mark. Steps include their corners, and marks that would cover each other are
     * returned once. A point whose {@code y} is {@link Double#NaN} interrupts the line.
     */
    public List<Point> path(Line line) {
        List<Point> path = new ArrayList<>();
        BitSet marked = new BitSet();
        double level = Double.NaN;
        for (Point point : line.points()) {
            Point last = line.points().get(line.points().size() - 1);
            double column = x.fraction(point.x());
            double row = y.fraction(point.y());
            if (Double.isNaN(column)) {
                continue;
            }
            if (line.stroke() == Stroke.MARKS) {
                int pixel = ((int) (row * height)) * (((int) width) + 1) + (int) (column * width);
                if (!Double.isNaN(row) && !marked.get(pixel)) {
                    marked.set(pixel);
                    path.add(point);
                }
                continue;
            }
            if (line.stroke() == Stroke.STEPS && level == point.y() && !point.equals(last)) {
                continue;
            }
            if (line.stroke() == Stroke.STEPS && !Double.isNaN(level) && level != point.y()) {
                path.add(new Point(point.x(), level));
            }
            level = Double.isNaN(row) ? Double.NaN : point.y();
            path.add(new Point(point.x(), level));
        }
        return path;
    }
}
