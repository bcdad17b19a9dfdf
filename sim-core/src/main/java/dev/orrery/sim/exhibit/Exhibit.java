package dev.orrery.sim.exhibit;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A chart or table that a system provides for the report of a run. Its numbers are for display only and affect no verdict. */
@API(status = STABLE, since = "0.1.0")
public sealed interface Exhibit {

    /** Returns the name for files with this exhibit: lower case with hyphens, unique in a run. */
    String name();

    /** Returns a title of a few words. */
    String title();

    /**
     * A bar chart with a number for each of several items.
     *
     * @param unit the unit of the numbers
     * @param things the names of the items, in order
     * @param groups the series of bars, each with a number for each item
     * @param expected the theoretical value for the first group; null if there is none
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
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
         * @throws IllegalArgumentException if a group does not have exactly one number for each item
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
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Group(String name, List<Double> values) {
        /** Copies the list. */
        public Group {
            values = List.copyOf(values);
        }
    }

    /**
     * A theoretical value.
     *
     * @param why the source of the value, in a few words
     * @param value the expected value
     * @param low the lower end of the likely range
     * @param high the upper end of the likely range
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Expected(String why, double value, double low, double high) {}

    /**
     * A chart of numbers over virtual time. A number is constant until its next change.
     *
     * @param unit the unit of the numbers
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Curves(String name, String title, String unit, List<Curve> curves) implements Exhibit {
        /** Copies the list. */
        public Curves {
            curves = List.copyOf(curves);
        }
    }

    /**
     * A number over virtual time.
     *
     * @param points its changes, in order of time
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Curve(String name, List<Point> points) {
        /** Copies the list. */
        public Curve {
            points = List.copyOf(points);
        }
    }

    /** A value that a number has from {@code at} on, in nanoseconds of virtual time. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Point(long at, long value) {}

    /**
     * A heat map: a number for each item and interval of virtual time, shown as colours.
     *
     * @param unit the unit of the numbers
     * @param times the starts of the intervals in nanoseconds, in order; the last interval ends with the run
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record HeatMap(String name, String title, String unit, List<Long> times, List<Row> rows) implements Exhibit {
        /** The value for an interval without data, for example because a node was down. */
        public static final long NOTHING = -1;

        /**
         * Copies the lists.
         *
         * @throws IllegalArgumentException if a row does not have exactly one number for each interval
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

    /** The numbers of an item, one for each interval; {@link HeatMap#NOTHING} where there is none. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Row(String name, List<Long> values) {
        /** Copies the list. */
        public Row {
            values = List.copyOf(values);
        }
    }

    /**
     * A table of texts.
     *
     * @param columns the headings; one that ends with {@code #} is that of numbers
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Table(String name, String title, List<String> columns, List<List<String>> rows) implements Exhibit {
        /**
         * Copies the lists.
         *
         * @throws IllegalArgumentException if a row does not have exactly one text for each column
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

    /** Circles side by side, each divided among owners, such as a hash ring at several times. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Circles(String name, String title, List<Circle> circles) implements Exhibit {
        /** Copies the list. */
        public Circles {
            circles = List.copyOf(circles);
        }
    }

    /** A circle; its arcs are adjacent, in order, and cover all of it. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Circle(String title, List<Arc> arcs) {
        /** Copies the list. */
        public Circle {
            arcs = List.copyOf(arcs);
        }
    }

    /**
     * An arc of a circle.
     *
     * @param to the end of the arc, as a fraction of the circle from 0 to 1; it begins at the end of the previous one
     * @param changed whether its owner differs between this circle and the next
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Arc(double to, String owner, boolean changed) {}
}
