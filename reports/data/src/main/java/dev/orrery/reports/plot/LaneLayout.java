package dev.orrery.reports.plot;

import dev.orrery.reports.plot.AxisLayout.Tick;
import dev.orrery.reports.plot.SpanPlot.Kind;
import dev.orrery.reports.plot.SpanPlot.Lane;
import dev.orrery.reports.plot.SpanPlot.Span;
import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Texture;
import dev.orrery.reports.plot.TimeFrame.Fault;
import dev.orrery.reports.text.Format;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/**
 * The layout of a chart with named lanes: a heat map or a chart of spans. Over time, the faults are above the lanes.
 * Horizontal positions are in the units of the axis, and vertical positions are pixels from the top.
 */
public final class LaneLayout {
    /** The minimum height of a lane with a name, in pixels. */
    private static final double READABLE = 14;

    /** Beyond this many lanes, only some have their names. */
    private static final int MAX_NAMED = 256;

    private static final double FAULT_ROW = 19;
    private static final int MAX_FAULT_ROWS = 10;

    /** Spans of the same kind that are closer than this many pixels are drawn once. */
    private static final double MIN_DISTANCE = 0.6;

    private final Axis axis;
    private final AxisLayout x;
    private final double left;
    private final double width;
    private final double laneHeight;
    private final double lanesTop;
    private final double height;
    private final List<Tick> names = new ArrayList<>();
    private final List<Box> boxes = new ArrayList<>();
    private final List<Text> texts = new ArrayList<>();

    /**
     * A label inside the chart, centred on its position.
     *
     * @param isInverted whether it is on a strong colour, and so has the colour of the background
     */
    public record Text(double x, double y, String label, boolean isInverted) {}

    private LaneLayout(Axis axis, DoubleStream numbers, List<String> lanes, double maxLaneHeight, double total) {
        this.axis = axis;
        List<String> labels = Labels.shortened(lanes, 0.35 * total);
        left = Math.max(LineLayout.LEFT, Labels.widest(labels) + 16);
        width = total - left - LineLayout.RIGHT;
        x = AxisLayout.of(axis, numbers, (int) Math.max(3, width / 70));
        int count = Math.max(1, lanes.size());
        laneHeight = count > MAX_NAMED ? 1000.0 / count : Math.max(READABLE, Math.min(maxLaneHeight, 600.0 / count));
        TimeFrame time = axis.time();
        lanesTop = time == null ? 0 : addFaults(time.faults());
        height = lanesTop + count * laneHeight;
        for (int i = 0; i < labels.size(); i += (int) StrictMath.ceil(READABLE / laneHeight)) {
            names.add(new Tick(lanesTop + (i + 0.5) * laneHeight, labels.get(i)));
        }
    }

    /** Lays out a heat map that is {@code width} pixels wide. */
    public static LaneLayout of(HeatPlot plot, double width) {
        DoubleStream edges =
                DoubleStream.concat(plot.columns().stream().mapToDouble(start -> start), DoubleStream.of(plot.end()));
        List<String> rows = plot.rows().stream().map(HeatPlot.Row::name).toList();
        LaneLayout layout = new LaneLayout(plot.x(), edges, rows, 24, width);
        double top = plot.scale().high();
        for (int row = 0; row < rows.size(); row++) {
            List<Double> values = plot.rows().get(row).values();
            int next = 0;
            while (next < values.size()) {
                // Equal neighbours become one rectangle, so that a period of downtime has one outline.
                int i = next++;
                while (next < values.size() && values.get(next).equals(values.get(i))) {
                    next++;
                }
                double value = values.get(i);
                double to = next < values.size() ? plot.columns().get(next) : plot.end();
                String words = Double.isNaN(value)
                        ? "not running"
                        : Format.number(value) + " " + plot.value().label();
                layout.add(
                        row,
                        plot.columns().get(i),
                        to,
                        0.04,
                        0.96,
                        HeatPlot.shade(value / top),
                        rows.get(row) + ": " + words);
            }
        }
        return layout;
    }

    /** Lays out a chart of spans that is {@code width} pixels wide. */
    public static LaneLayout of(SpanPlot plot, double width) {
        DoubleStream edges = plot.lanes().stream()
                .flatMap(lane -> lane.spans().stream())
                .flatMapToDouble(span -> DoubleStream.of(span.from(), span.to()));
        List<String> lanes = plot.lanes().stream().map(Lane::name).toList();
        // Thinner lanes keep a timeline on the first screen. At 21 pixels, they still have room for their labels.
        LaneLayout layout = new LaneLayout(plot.x(), edges, lanes, lanes.size() > 7 ? 21 : 30, width);
        for (int lane = 0; lane < lanes.size(); lane++) {
            layout.addSpans(plot, lane);
        }
        TimeFrame time = plot.x().time();
        for (Fault fault : time == null ? List.<Fault>of() : time.faults()) {
            Area style = new Area(fault.hue(), Texture.OUTLINED, 0.16);
            for (int lane = 0; lane < lanes.size(); lane++) {
                if (fault.lanes().contains(lanes.get(lane))) {
                    layout.add(lane, fault.from() / 1e9, fault.until() / 1e9, 0.03, 0.97, style, fault.tooltip());
                }
            }
        }
        return layout;
    }

    private void addSpans(SpanPlot plot, int index) {
        Lane lane = plot.lanes().get(index);
        Map<Kind, Double> drawnUntil = new EnumMap<>(Kind.class);
        for (Span span : lane.spans()) {
            double from = pixel(span.from());
            double to = pixel(span.to());
            Double last = drawnUntil.get(span.kind());
            if (span.to() < x.low()
                    || span.from() > x.high()
                    || (last != null && to - from < MIN_DISTANCE && Math.abs(to - last) < MIN_DISTANCE)) {
                continue;
            }
            drawnUntil.put(span.kind(), to);
            Kind kind = span.kind();
            String tooltip = span.tooltip().isEmpty()
                    ? (plot.words().getOrDefault(kind, "") + " " + span.label()).strip()
                    : span.tooltip();
            // A gap of one pixel separates consecutive spans, such as two terms of a follower.
            double end = to - from > 6 ? number(to - 1) : span.to();
            add(index, span.from(), end, kind.top(), kind.bottom(), kind.style(), lane.name() + ": " + tooltip);
            if (!span.label().isEmpty()
                    && (kind.bottom() - kind.top()) * laneHeight >= 9
                    && Labels.width(span.label()) + 4 <= to - from) {
                double middle = lanesTop + (index + 0.5) * laneHeight;
                texts.add(new Text(number((from + to) / 2), middle, span.label(), kind.isStrong()));
            }
        }
    }

    private void add(int lane, double from, double to, double top, double bottom, Area style, String tooltip) {
        double start = Math.min(pixel(from), width - 1);
        double laneTop = lanesTop + lane * laneHeight;
        boxes.add(new Box(
                number(start),
                number(Math.max(start + 1, pixel(to))),
                laneTop + top * laneHeight,
                laneTop + bottom * laneHeight,
                style,
                tooltip));
    }

    /** Adds the faults as named bars, in as few rows as possible, and returns their height. */
    private double addFaults(List<Fault> faults) {
        List<Double> rowEnds = new ArrayList<>();
        int omitted = 0;
        for (Fault fault : faults) {
            double from = Math.min(pixel(fault.from() / 1e9), width - 3);
            double to = Math.max(from + 3, pixel(fault.until() / 1e9));
            double name = Labels.width(fault.name()) + 4;
            double nameStart = name <= to - from ? (from + to - name) / 2 : to + name <= width ? to : from - name;
            int row = 0;
            while (row < rowEnds.size() && rowEnds.get(row) + 2 > Math.min(from, nameStart)) {
                row++;
            }
            if (row == MAX_FAULT_ROWS) {
                omitted++;
                continue;
            }
            if (row == rowEnds.size()) {
                rowEnds.add(0.0);
            }
            rowEnds.set(row, Math.max(to, nameStart + name));
            double top = row * FAULT_ROW + 1;
            boxes.add(new Box(number(from), number(to), top, top + 15, fault.bar(), fault.tooltip()));
            texts.add(new Text(number(nameStart + name / 2), top + 7.5, fault.name(), false));
        }
        if (rowEnds.isEmpty()) {
            return 0;
        }
        names.add(new Tick(FAULT_ROW / 2 - 1, "faults"));
        if (omitted > 0) {
            String more = Format.count(omitted, "more fault") + " not shown";
            texts.add(new Text(number(width / 2), (rowEnds.size() + 0.5) * FAULT_ROW, more, false));
        }
        return (rowEnds.size() + (omitted > 0 ? 1 : 0)) * FAULT_ROW + 6;
    }

    private double pixel(double number) {
        return x.fraction(number) * width;
    }

    private double number(double pixel) {
        return x.number(x.low() + (x.high() - x.low()) * pixel / width);
    }

    /** Returns the horizontal axis. */
    public Axis axis() {
        return axis;
    }

    /** Returns the range and ticks of the horizontal axis. */
    public AxisLayout x() {
        return x;
    }

    /** Returns the space for the names of the lanes, in pixels. */
    public double left() {
        return left;
    }

    /** Returns the width of the lanes in pixels. */
    public double width() {
        return width;
    }

    /** Returns the height of the faults and all lanes, in pixels. */
    public double height() {
        return height;
    }

    /** Returns the names of the lanes with their vertical positions. */
    public List<Tick> names() {
        return List.copyOf(names);
    }

    /** Returns the rectangles in the order in which they are drawn. */
    public List<Box> boxes() {
        return List.copyOf(boxes);
    }

    /** Returns the labels inside the chart. */
    public List<Text> texts() {
        return List.copyOf(texts);
    }
}
