package dev.orrery.reports.figure;

import static dev.orrery.reports.text.Markup.number;

import dev.orrery.reports.figure.Figure.Sample;
import dev.orrery.reports.plot.BarLayout;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.BarPlot.Expected;
import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.text.Format;
import java.util.List;

/** A bar chart as SVG. Coordinates are "along" the bars and "across" them, so that one method serves both orientations. */
final class BarsFigure {
    private final Drawing drawing = new Drawing();
    private final BarPlot plot;
    private final BarLayout layout;
    private final double top;
    private final double bottom;
    private final PixelAxis along;
    private final double first;
    private final double last;
    private final double room;

    private BarsFigure(BarPlot plot, BarLayout layout) {
        this.plot = plot;
        this.layout = layout;
        top = layout.isHorizontal() ? 6 : 22;
        bottom = top + layout.height();
        double right = layout.left() + layout.width();
        along = layout.isHorizontal()
                ? new PixelAxis(layout.axis(), layout.left(), right)
                : new PixelAxis(layout.axis(), bottom, top);
        first = layout.isHorizontal() ? top : layout.left();
        last = layout.isHorizontal() ? bottom : right;
        room = (last - first) / Math.max(1, plot.things().size());
    }

    static Figure of(BarPlot plot, double width) {
        return new BarsFigure(plot, BarLayout.of(plot, width)).draw(width);
    }

    private Figure draw(double width) {
        if (layout.isHorizontal()) {
            new Frame(plot.y(), along, top, bottom).columns(drawing);
        } else {
            along.drawRows(drawing, first, last);
            drawing.text("tick", first, top - 8, plot.y().caption());
        }
        Expected expected = plot.expected();
        if (expected != null) {
            double low = along.atOrStart(expected.low());
            rect(Expected.BAND, first, last, low, along.atOrStart(expected.high()), expected.name());
        }
        for (int thing = 0; thing < plot.things().size(); thing++) {
            for (int group = 0; group < plot.groups().size(); group++) {
                bar(thing, group);
            }
            name(thing);
        }
        if (expected != null) {
            double at = along.atOrStart(expected.value());
            drawing.path(Expected.LINE, "M" + point(first, at) + "L" + point(last, at), expected.name());
        }
        layout.values(plot).forEach(this::value);
        double height = bottom + (layout.isHorizontal() ? 36 : 26);
        return new Figure(plot.title(), width, height, List.of(), drawing.shapes(), Sample.of(plot.legend()));
    }

    private void name(int thing) {
        String label = layout.labels().get(thing);
        double middle = first + room * (thing + 0.5);
        if (label.isEmpty()) {
            return;
        }
        drawing.open(plot.things().get(thing));
        if (layout.isHorizontal()) {
            drawing.text("end", layout.left() - 8, middle + 4, label);
        } else {
            drawing.text("middle", middle, bottom + 16, label);
        }
        drawing.close();
    }

    private void bar(int thing, int group) {
        double value = plot.groups().get(group).values().get(thing);
        if (Double.isFinite(value) && value != 0) {
            String tooltip =
                    plot.things().get(thing) + ", " + plot.groups().get(group).name() + ": " + Format.number(value)
                            + " " + plot.y().label();
            double from = along.atOrStart(plot.base(thing, group));
            double to = along.atOrStart(plot.end(thing, group));
            rect(plot.style(group, thing), across(thing, group, 0), across(thing, group, 1), from, to, tooltip);
        }
    }

    private void value(BarLayout.Value value) {
        double at = along.atOrStart(value.along());
        double middle = first + (last - first) * value.across();
        if (value.isInside()) {
            drawing.text("in", at, middle + 3.7, value.text());
        } else if (layout.isHorizontal()) {
            drawing.text("value", at + 4, middle + 3.7, value.text());
        } else {
            drawing.text("value middle", middle, at - 4, value.text());
        }
    }

    /** Returns the coordinate of a fraction of a bar's thickness. */
    private double across(int thing, int group, double fraction) {
        return first + (last - first) * layout.across(plot, thing, group, fraction);
    }

    private String point(double across, double length) {
        return layout.isHorizontal() ? number(length) + " " + number(across) : number(across) + " " + number(length);
    }

    private void rect(Area style, double side, double otherSide, double from, double to, String tooltip) {
        double start = Math.min(from, to);
        if (layout.isHorizontal()) {
            drawing.rect(style, start, side, Math.abs(to - from), otherSide - side, tooltip);
        } else {
            drawing.rect(style, side, start, otherSide - side, Math.abs(to - from), tooltip);
        }
    }
}
