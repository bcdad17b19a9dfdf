package dev.orrery.sim.exhibit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A chart or table that a system contributes to a run's report. Its values are for display only and do not affect any verdict. */
public sealed interface Exhibit {

    /** Returns the name used for this exhibit's files. It is in lower case with hyphens, and is unique within a run. */
    String name();

    /** Returns a short title. */
    String title();

    /**
     * A bar chart with a value for each of several items.
     *
     * @param unit the unit of the values
     * @param things the names of the items, in order
     * @param groups the series of bars, each with one value per item
     * @param expected the theoretical value for the first group, or null if there is none
     */
    record Bars(
            String name,
            String title,
            String unit,
            List<String> things,
            List<Group> groups,
            @Nullable Expected expected)
            implements Exhibit {
        /**
         * Copies the lists.
         *
         * @throws IllegalArgumentException if a group does not have exactly one value per item
         */
        public Bars {
            things = List.copyOf(things);
            groups = List.copyOf(groups);
            for (Group group : groups) {
                if (group.values().size() != things.size()) {
                    throw new IllegalArgumentException(group + " does not fit " + things);
                }
            }
        }
    }

    /** A series of bars. */
    record Group(String name, List<Double> values) {
        /** Copies the list. */
        public Group {
            values = List.copyOf(values);
        }
    }

    /**
     * A theoretically expected value.
     *
     * @param why a short description of where the value comes from
     * @param value the expected value
     * @param low the lower end of the likely range
     * @param high the upper end of the likely range
     */
    record Expected(String why, double value, double low, double high) {}

    /**
     * A step chart of values over virtual time. Each value stays constant until its next change.
     *
     * @param unit the unit of the values
     */
    record Curves(String name, String title, String unit, List<Curve> curves) implements Exhibit {
        /** Copies the list. */
        public Curves {
            curves = List.copyOf(curves);
        }
    }

    /**
     * A time series in virtual time.
     *
     * @param points the changes of the value, in chronological order
     */
    record Curve(String name, List<Point> points) {
        /** Copies the list. */
        public Curve {
            points = List.copyOf(points);
        }
    }

    /** A value that applies from time {@code at} onwards, in virtual nanoseconds. */
    record Point(long at, long value) {}

    /**
     * A heat map that shows one colour-coded value per item and interval of virtual time.
     *
     * @param unit the unit of the values
     * @param times the start times of the intervals in nanoseconds, in order; the last interval ends with the run
     */
    record HeatMap(String name, String title, String unit, List<Long> times, List<Row> rows) implements Exhibit {
        /** The value for an interval without data, for example because a node was down. */
        public static final long NOTHING = -1;

        /**
         * Copies the lists.
         *
         * @throws IllegalArgumentException if a row does not have exactly one value per interval
         */
        public HeatMap {
            times = List.copyOf(times);
            rows = List.copyOf(rows);
            for (Row row : rows) {
                if (row.values().size() != times.size()) {
                    throw new IllegalArgumentException(
                            row.name() + " has " + row.values().size() + " numbers for " + times.size() + " intervals");
                }
            }
        }
    }

    /** The values for one item, one per interval. {@link HeatMap#NOTHING} marks an interval without data. */
    record Row(String name, List<Long> values) {
        /** Copies the list. */
        public Row {
            values = List.copyOf(values);
        }
    }

    /**
     * A table of strings.
     *
     * @param columns the column headings; a heading that ends with {@code #} marks a numeric column
     */
    record Table(String name, String title, List<String> columns, List<List<String>> rows) implements Exhibit {
        /**
         * Copies the lists.
         *
         * @throws IllegalArgumentException if a row does not have exactly one string per column
         */
        public Table {
            columns = List.copyOf(columns);
            rows = rows.stream().map(List::copyOf).toList();
            for (List<String> row : rows) {
                if (row.size() != columns.size()) {
                    throw new IllegalArgumentException(row + " does not fit " + columns);
                }
            }
        }
    }

    /** A row of circles, each divided among owners, such as a hash ring at different times. */
    record Circles(String name, String title, List<Circle> circles) implements Exhibit {
        /** Copies the list. */
        public Circles {
            circles = List.copyOf(circles);
        }
    }

    /** A circle whose arcs are adjacent, in order, and cover it completely. */
    record Circle(String title, List<Arc> arcs) {
        /** Copies the list. */
        public Circle {
            arcs = List.copyOf(arcs);
        }
    }

    /**
     * An arc of a circle.
     *
     * @param to the end of the arc, as a fraction of the circle from 0 to 1; the arc starts where the previous arc ends
     * @param changed whether its owner differs between this circle and the next
     */
    record Arc(double to, String owner, boolean changed) {}
}
