package dev.orrery.reports.plot;

import dev.orrery.reports.plot.BarPlot.Expected;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a bar chart, in pixels. Bars are vertical if their labels fit below them. They are horizontal if the labels
 * are long, if there are only a few bars, or if they are stacked.
 *
 * @param labels the label of each thing, shortened to fit; empty where there is no room for a label
 * @param left the space to the left of the bars
 * @param width the width of the area with the bars
 * @param height the height of the area with the bars
 * @param fill the fraction of each thing's space that its bars cover
 * @param hasValues whether there is room to write each bar's value at its end
 */
public record BarLayout(
        boolean isHorizontal,
        AxisLayout axis,
        List<String> labels,
        double left,
        double width,
        double height,
        double fill,
        boolean hasValues) {
    private static final double LEFT = 76;
    private static final double RIGHT = 34;
    private static final double HEIGHT = 220;
    private static final double MAX_BAR = 64;
    private static final double GAP = 8;

    /** Labels up to this length are numbers such as {@code n17}, so readers can infer the omitted ones. */
    private static final int SHORT_LABEL = 4;

    /** Fewer vertical bars would leave most of the chart empty. */
    private static final int MIN_COLUMNS = 4;

    /** With more rows than this, a chart is too tall to read. */
    private static final int MAX_ROWS = 256;

    /** Copies the list. */
    public BarLayout {
        labels = List.copyOf(labels);
    }

    /** Lays out a chart that is {@code width} pixels wide. */
    public static BarLayout of(BarPlot plot, double width) {
        List<String> things = plot.things();
        double room = (width - LEFT - RIGHT) / Math.max(1, things.size());
        boolean labelsFit =
                Labels.widest(things) + GAP <= room || things.stream().allMatch(thing -> thing.length() <= SHORT_LABEL);
        boolean isVertical =
                (labelsFit && things.size() >= MIN_COLUMNS && !plot.isStacked()) || things.size() > MAX_ROWS;
        return isVertical ? vertical(plot, width - LEFT - RIGHT, room) : horizontal(plot, width);
    }

    private static BarLayout vertical(BarPlot plot, double width, double room) {
        List<String> names = Labels.shortened(plot.things(), Math.max(room, 2 * LEFT - GAP));
        int every = (int) StrictMath.ceil((Labels.widest(names) + GAP) / room);
        List<String> labels = IntStream.range(0, names.size())
                .mapToObj(i -> i % every == 0 ? names.get(i) : "")
                .toList();
        double fill = Math.min(0.75, MAX_BAR * plot.barsPerThing() / room);
        double bar = plot.barsPerThing() == 1 ? room : fill * room / plot.barsPerThing();
        boolean hasValues = widestValue(plot) + 2 <= bar;
        AxisLayout axis = axis(plot, 6).withHeadroom(hasValues ? 0.05 : 0);
        return new BarLayout(false, axis, labels, LEFT, width, HEIGHT, fill, hasValues);
    }

    private static BarLayout horizontal(BarPlot plot, double width) {
        List<String> labels = Labels.shortened(plot.things(), 0.4 * width);
        double left = Math.max(LEFT, Labels.widest(labels) + 2 * GAP);
        double length = width - left - RIGHT;
        double bars = plot.barsPerThing()
                * Math.max(12, Math.min(30, 200 / Math.max(1, labels.size() * plot.barsPerThing())));
        double row = bars + (plot.barsPerThing() > 1 ? GAP : bars / 3);
        AxisLayout axis = axis(plot, (int) Math.max(3, length / 90)).withHeadroom(widestValue(plot) / length);
        return new BarLayout(true, axis, labels, left, length, row * labels.size(), bars / row, true);
    }

    /**
     * Returns a position across the bars, from 0 before the first thing to 1 after the last thing.
     *
     * @param fraction 0 for one edge of the bar and 1 for the other edge
     */
    public double across(BarPlot plot, int thing, int group, double fraction) {
        double bars = (plot.isStacked() ? 0 : group) + fraction;
        return (thing + (1 - fill) / 2 + fill * bars / plot.barsPerThing()) / labels.size();
    }

    /**
     * A number that is written on or after a bar.
     *
     * @param along its position in the units of the axis
     * @param across its position as in {@link #across}
     * @param isInside whether it is centred on its position, instead of following it
     */
    public record Value(String text, double along, double across, boolean isInside) {}

    /** Returns the value after each bar. A stack has its total there, and the values of its parts inside, where they fit. */
    public List<Value> values(BarPlot plot) {
        List<Value> values = new ArrayList<>();
        boolean isPercent = plot.y().scale() == Axis.Scale.PERCENT;
        for (int thing = 0; hasValues && thing < labels.size(); thing++) {
            for (int group = 0; group < plot.groups().size(); group++) {
                double base = plot.base(thing, group);
                double end = plot.end(thing, group);
                double middle = across(plot, thing, group, 0.5);
                if (plot.isStacked() && isHorizontal) {
                    String part = Labels.value(end - base) + (isPercent ? "%" : "");
                    if (Labels.width(part) + GAP <= (axis.fraction(end) - axis.fraction(base)) * width) {
                        values.add(new Value(part, (base + end) / 2, middle, true));
                    }
                }
                boolean isShown = plot.isStacked()
                        ? group + 1 == plot.groups().size() && !isPercent
                        : plot.groups().size() == 1
                                || plot.groups().get(group).values().stream().anyMatch(value -> value != 0);
                if (isShown) {
                    String text = Double.isFinite(end) ? Labels.value(end) : "–";
                    values.add(new Value(text, clearOfLine(plot.expected(), end > 0 ? end : 0, text), middle, false));
                }
            }
        }
        return values;
    }

    /** Returns where a label starts: at the end of its bar, or after the expected line if that line would cross it. */
    private double clearOfLine(@Nullable Expected expected, double end, String label) {
        if (expected == null || expected.value() <= end) {
            return end;
        }
        double room = (axis.fraction(expected.value()) - axis.fraction(end)) * (isHorizontal ? width : height);
        return room < GAP + (isHorizontal ? Labels.width(label) : GAP) ? expected.value() : end;
    }

    private static double widestValue(BarPlot plot) {
        return ends(plot)
                .filter(Double::isFinite)
                .map(end -> Labels.width(Labels.value(end)))
                .max()
                .orElse(0);
    }

    private static AxisLayout axis(BarPlot plot, int maxTicks) {
        Expected expected = plot.expected();
        DoubleStream range = expected == null
                ? DoubleStream.empty()
                : DoubleStream.of(expected.low(), expected.value(), expected.high());
        // On a logarithmic axis, the shortest bar would have no length if the axis started at its value.
        DoubleStream below =
                plot.y().scale() == Axis.Scale.LOGARITHMIC ? ends(plot).map(end -> end / 2) : DoubleStream.empty();
        return AxisLayout.of(plot.y(), DoubleStream.concat(ends(plot), DoubleStream.concat(range, below)), maxTicks);
    }

    private static DoubleStream ends(BarPlot plot) {
        return IntStream.range(0, plot.things().size())
                .boxed()
                .flatMapToDouble(
                        thing -> IntStream.range(0, plot.groups().size()).mapToDouble(group -> plot.end(thing, group)));
    }
}
