package dev.orrery.reports.plot;

import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Dashes;
import dev.orrery.reports.plot.Style.Mark;
import dev.orrery.reports.plot.Style.Pen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A bar chart: one or more numbers for each of some things.
 *
 * @param things the labels of the bars, which may be long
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
        expected = expected == null || Double.isFinite(expected.value()) ? expected : null;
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

    /** Creates such a chart without an expected value. */
    public BarPlot(String name, String title, Axis y, List<String> things, List<Group> groups) {
        this(name, title, y, things, groups, null);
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

    /** Returns the value at which a bar ends; {@link Double#NaN} if a bar that is not stacked has no value. */
    public double end(int thing, int group) {
        return isStacked ? base(thing, group + 1) : groups.get(group).values().get(thing);
    }

    /** Returns the number of bars that are side by side for each thing. */
    public int barsPerThing() {
        return isStacked ? 1 : Math.max(1, groups.size());
    }

    /** Returns the style of a group's bars. */
    public Area style(int group) {
        Hue own = groups.get(group).hue();
        return Area.plain(own == null ? Hue.ofSeries(group) : own, isStacked ? 1 : 0.8);
    }

    /** Returns the style of one bar. */
    public Area style(int group, int thing) {
        Area plain = style(group);
        return groups.get(group).hatched().contains(thing) ? new Area(plain.hue(), Style.Texture.HATCHED, 1) : plain;
    }

    @Override
    public List<LegendEntry> legend() {
        List<LegendEntry> legend = new ArrayList<>();
        for (int group = 0; group < groups.size(); group++) {
            legend.add(new LegendEntry(groups.get(group).name(), style(group)));
        }
        if (expected != null) {
            legend.add(new LegendEntry(expected.name(), Expected.LINE));
            if (expected.low() < expected.high()) {
                String range = Labels.value(expected.low()) + " to " + Labels.value(expected.high());
                legend.add(new LegendEntry("expected range: " + range, Expected.BAND));
            }
        }
        return legend.size() > 1 ? List.copyOf(legend) : List.of();
    }

    @Override
    public boolean hasData() {
        return groups.stream()
                .flatMap(group -> group.values().stream())
                .anyMatch(value -> Double.isFinite(value) && value != 0);
    }

    /** Bars of one colour, which follows from the group's index if {@code hue} is null. The bars at the indices in {@code hatched} stand out. */
    public record Group(
            String name, List<Double> values, @Nullable Hue hue, List<Integer> hatched) {
        /** Creates a group with the default colour. */
        public Group(String name, List<Double> values) {
            this(name, values, null, List.of());
        }

        /** Returns this group with a fixed colour. */
        public Group coloured(Hue fixed) {
            return new Group(name, values, fixed, hatched);
        }

        /** Returns this group with the bars at some indices hatched. */
        public Group hatchedAt(IntPredicate isHatched) {
            return new Group(
                    name,
                    values,
                    hue,
                    IntStream.range(0, values.size()).filter(isHatched).boxed().toList());
        }

        /** Keeps a copy. */
        public Group {
            values = List.copyOf(values);
            hatched = List.copyOf(hatched);
        }

        /** Returns a group with a bar for each thing. */
        public static <T> Group of(String name, Collection<T> things, ToDoubleFunction<T> value) {
            return new Group(name, things.stream().map(value::applyAsDouble).toList());
        }
    }

    /** An expected value, and the range in which measured values should be. */
    public record Expected(String name, double value, double low, double high) {
        /** The style of the line at the expected value. */
        public static final Pen LINE = new Pen(Hue.INK, Dashes.DASHED, Mark.NONE);

        /** The style of the range. */
        public static final Area BAND = Area.plain(Hue.GREEN, 0.15);
    }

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
