package dev.orrery.reports.plot;

import dev.orrery.reports.plot.Style.Area;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * A heat map: a grid of numbers shown as colours.
 *
 * @param x the horizontal axis
 * @param value the unit and range of the numbers
 * @param columns the positions of the columns on the axis, in ascending order
 * @param end the position at which the last column ends
 * @param rows from the top to the bottom
 */
public record HeatPlot(String name, String title, Axis x, Axis value, List<Double> columns, double end, List<Row> rows)
        implements Plot {

    /**
     * Keeps copies.
     *
     * @throws IllegalArgumentException if a row has more numbers than there are columns, or fewer
     */
    public HeatPlot {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
        for (Row row : rows) {
            if (row.values().size() != columns.size()) {
                throw new IllegalArgumentException(
                        row.name() + " has " + row.values().size() + " numbers for " + columns.size() + " columns");
            }
        }
    }

    /**
     * A row.
     *
     * @param values one for each column; {@link Double#NaN} where there is none, such as for a node that is down
     */
    public record Row(String name, List<Double> values) {
        /** Keeps a copy. */
        public Row {
            values = List.copyOf(values);
        }
    }

    /** Returns the colour scale, which runs from 0 to a round number. */
    AxisLayout scale() {
        List<AxisLayout.Tick> ticks = new ArrayList<>(AxisLayout.of(value, values(), 6).ticks().stream()
                .filter(tick -> tick.at() >= 0)
                .toList());
        double top = ticks.get(ticks.size() - 1).at();
        if (ticks.size() > 1
                && values().anyMatch(
                                number -> number > ticks.get(ticks.size() - 1).at())) {
            top += ticks.get(1).at();
            ticks.add(new AxisLayout.Tick(top, Labels.tick(top)));
        }
        return new AxisLayout(Axis.Scale.LINEAR, 0, top > 0 ? top : 1, ticks);
    }

    /** Returns the style of a number, given as a fraction of the scale. */
    static Area shade(double fraction) {
        return Double.isNaN(fraction)
                ? Area.DOWN
                : Area.plain(Hue.BLUE, 0.04 + 0.96 * Math.max(0, Math.min(1, fraction)));
    }

    private DoubleStream values() {
        return rows.stream().flatMap(row -> row.values().stream()).mapToDouble(number -> number);
    }

    @Override
    public List<LegendEntry> legend() {
        List<LegendEntry> legend = new ArrayList<>();
        AxisLayout scale = scale();
        for (AxisLayout.Tick tick : scale.ticks()) {
            String unit = tick.at() == scale.high() ? " " + value.label() : "";
            legend.add(new LegendEntry(tick.label() + unit, shade(tick.at() / scale.high())));
        }
        if (values().anyMatch(Double::isNaN)) {
            legend.add(new LegendEntry("not running", Area.DOWN));
        }
        TimeFrame time = x.time();
        if (time != null) {
            legend.addAll(time.legend());
        }
        return List.copyOf(legend);
    }

    @Override
    public boolean hasData() {
        return values().anyMatch(number -> number > 0);
    }

    @Override
    public String csv() {
        Csv csv = new Csv("row", x.label(), value.label());
        for (Row row : rows) {
            for (int i = 0; i < columns.size(); i++) {
                csv.row(row.name(), columns.get(i), row.values().get(i));
            }
        }
        return csv.toString();
    }
}
