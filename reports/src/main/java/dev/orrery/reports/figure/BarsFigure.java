package dev.orrery.reports.figure;

import static dev.orrery.reports.text.Markup.number;

import dev.orrery.reports.figure.Figure.Sample;
import dev.orrery.reports.plot.AxisLayout;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.BarPlot.Expected;
import dev.orrery.reports.text.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A bar chart, with the expected range behind the bars. */
final class BarsFigure {
    private static final double LEFT = 76;
    private static final double TOP = 22;
    private static final double BOTTOM = 198;

    /** The maximum width for the bars of one thing. */
    private static final double MAX_WIDTH = 90;

    /** The minimum distance between labels. */
    private static final double LABEL_WIDTH = 26;

    /** The approximate width of a letter. */
    private static final double LETTER = 6.3;

    /** The part of a slanted label's length that it needs below the bars. */
    private static final double SLANT = 0.58;

    private static final int MAX_TICKS = 6;

    private final Drawing drawing = new Drawing();
    private final BarPlot bars;
    private final double width;
    private final PixelAxis y;
    private final double room;

    private BarsFigure(BarPlot bars, double width) {
        this.bars = bars;
        this.width = width;
        Expected expected = bars.expected();
        DoubleStream values = IntStream.range(0, bars.groups().size())
                .boxed()
                .flatMapToDouble(group -> IntStream.range(0, bars.things().size())
                        .mapToDouble(thing -> bars.base(thing, group)
                                + bars.groups().get(group).values().get(thing)));
        DoubleStream bounds = expected == null ? DoubleStream.empty() : DoubleStream.of(expected.high());
        y = new PixelAxis(AxisLayout.of(bars.y(), DoubleStream.concat(values, bounds), MAX_TICKS), BOTTOM, TOP);
        room = Math.min(
                MAX_WIDTH, (width - 34 - LEFT) / Math.max(1, bars.things().size()));
    }

    static Figure of(BarPlot bars, double width) {
        return new BarsFigure(bars, width).draw();
    }

    private Figure draw() {
        double right = LEFT + room * bars.things().size();
        y.drawRows(drawing, LEFT, right);
        drawing.text("tick", LEFT, TOP - 8, bars.y().label());
        List<Sample> legend = new ArrayList<>();
        for (int group = 0; group < bars.groups().size(); group++) {
            legend.add(Sample.area("bar line" + group, bars.groups().get(group).name()));
        }
        Expected expected = bars.expected();
        if (expected != null) {
            expected(expected, right);
            legend.add(Sample.area("expected band", expected.name()));
        }
        for (int thing = 0; thing < bars.things().size(); thing++) {
            for (int group = 0; group < bars.groups().size(); group++) {
                bar(thing, group);
            }
        }
        return new Figure(
                bars.title(),
                width,
                BOTTOM + 30 + labels(),
                List.of(),
                drawing.shapes(),
                legend.size() > 1 ? legend : List.of());
    }

    /** Writes the labels below the bars, slanted if they are long, and returns the height that they need in addition. */
    private double labels() {
        double longest =
                LETTER * bars.things().stream().mapToInt(String::length).max().orElse(0);
        boolean isSlanted = longest > Math.max(room, LABEL_WIDTH);
        // Label only every n-th thing if there is no room for all.
        int every = (int) StrictMath.ceil((isSlanted ? LABEL_WIDTH / 2 : LABEL_WIDTH) / room);
        for (int thing = 0; thing < bars.things().size(); thing += every) {
            double x = LEFT + room * (thing + 0.5);
            if (isSlanted) {
                String turn = "rotate(-35 " + number(x) + " " + number(BOTTOM + 14) + ")";
                drawing.text("tick end", x, BOTTOM + 14, bars.things().get(thing), "transform", turn);
            } else {
                drawing.text("tick middle", x, BOTTOM + 16, bars.things().get(thing));
            }
        }
        return isSlanted ? SLANT * longest - 8 : 0;
    }

    private void expected(Expected expected, double right) {
        double top = y.at(expected.high());
        drawing.rect("expected", LEFT, top, right - LEFT, y.at(expected.low()) - top, expected.name());
        drawing.line("expected", LEFT, y.at(expected.value()), right, y.at(expected.value()), "");
    }

    private void bar(int thing, int group) {
        double value = bars.groups().get(group).values().get(thing);
        double bar = 0.7 * room / (bars.isStacked() ? 1 : bars.groups().size());
        double x = LEFT + room * (thing + 0.15) + (bars.isStacked() ? 0 : group * bar);
        String what = bars.things().get(thing) + ", " + bars.groups().get(group).name() + ": ";
        if (Double.isNaN(value)) {
            drawing.open(what + "no value");
            drawing.text("tick", x, BOTTOM - 4, "–");
            drawing.close();
        } else if (Double.isFinite(y.at(value))) {
            String words = what + Format.number(value) + " " + bars.y().label();
            double base = bars.base(thing, group);
            double top = y.at(base + value);
            drawing.rect("bar line" + group, x, top, bar, (base == 0 ? BOTTOM : y.at(base)) - top, words);
        }
    }
}
