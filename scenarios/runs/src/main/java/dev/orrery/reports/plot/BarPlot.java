package dev.orrery.reports.plot;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bar chart: one or more numbers for each of some things.
 *
 * @param things the labels below the bars
 * @param groups of bars of one colour, each with a number for each thing
 * @param expected a theoretical value, drawn across the bars; null if there is none
 * @param isStacked whether the groups are parts of one bar for each thing, instead of bars side by side
 */
public record BarPlot(
        String name,
        String title,
        Axis y,
        List<String> things,
        List<Group> groups,
        @Nullable Expected expected,
        boolean isStacked)
        implements Plot {

    /**
     * Keeps copies.
     *
     * @throws IllegalArgumentException if a group has more numbers than there are things, or fewer
     */
    public BarPlot {
        things = List.copyOf(things);
        groups = List.copyOf(groups);
        for (Group group : groups) {
            if (group.values().size() != things.size()) {
                throw new IllegalArgumentException(
                        group.name() + " has " + group.values().size() + " numbers for " + things.size() + " things");
            }
        }
    }

    /** Creates a chart whose groups are side by side. */
    public BarPlot(
            String name, String title, Axis y, List<String> things, List<Group> groups, @Nullable Expected expected) {
        this(name, title, y, things, groups, expected, false);
    }

    /** Returns this chart with the groups stacked, the first group at the base. Use it for parts that add up to a total. */
    public BarPlot stacked() {
        return new BarPlot(name, title, y, things, groups, expected, true);
    }

    /** Returns the value at which a bar starts: the sum of the earlier groups if the chart is stacked, and otherwise 0. */
    public double base(int thing, int group) {
        return groups.stream()
                .limit(isStacked ? group : 0)
                .mapToDouble(earlier -> earlier.values().get(thing))
                .filter(Double::isFinite)
                .sum();
    }

    /** Bars of one colour. */
    public record Group(String name, List<Double> values) {
        /** Keeps a copy. */
        public Group {
            values = List.copyOf(values);
        }
    }

    /** An expected value, and the range in which measured values should be. */
    public record Expected(String name, double value, double low, double high) {}

    @Override
    public String csv() {
        Csv csv = new Csv("thing", "group", y.label());
        for (int i = 0; i < things.size(); i++) {
            for (Group group : groups) {
                csv.row(things.get(i), group.name(), group.values().get(i));
            }
        }
        if (expected != null) {
            csv.row("expected", expected.name(), expected.value());
            csv.row("expected", "from", expected.low());
            csv.row("expected", "to", expected.high());
        }
        return csv.toString();
    }
}
