package dev.orrery.reports.balance;

import dev.orrery.reports.plot.Csv;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A table that is defined once: formatted for people, and with raw values for CSV and JSON.
 *
 * @param <T> the type of a row
 */
final class Sheet<T> {

    /** The notation of a column for people. */
    enum Kind {
        TEXT,
        KEY,
        COUNT,
        NUMBER,
        BYTES,
        DURATION,
        FRACTION,
        RATIO;

        String format(@Nullable Object value) {
            if (value == null) {
                return "-";
            }
            return switch (this) {
                case TEXT -> value.toString();
                case KEY -> Format.key(value.toString());
                case COUNT -> Format.count(((Number) value).longValue());
                case NUMBER -> Format.number((Double) value);
                case BYTES -> Format.bytes((Long) value);
                case DURATION -> Durations.brief((Long) value);
                case FRACTION -> Format.percent((Double) value);
                case RATIO -> Format.times((Double) value);
            };
        }
    }

    private record Column<T>(String field, String heading, Kind kind, Function<T, @Nullable Object> value) {}

    private final String name;
    private final List<T> rows;
    private final List<Column<T>> columns = new ArrayList<>();

    /** Creates a table without columns; the name is the base name of its CSV file. */
    Sheet(String name, List<T> rows) {
        this.name = name;
        this.rows = rows;
    }

    /**
     * Adds a column.
     *
     * @param field the name in CSV and JSON
     * @param heading the name for people; empty if they do not need this column
     */
    Sheet<T> column(String field, String heading, Kind kind, Function<T, @Nullable Object> value) {
        columns.add(new Column<>(field, heading, kind, value));
        return this;
    }

    String name() {
        return name;
    }

    int size() {
        return rows.size();
    }

    /** Formats the first rows for people. */
    Table table(int maxRows) {
        TableBuilder<T> table = new TableBuilder<>(rows.subList(0, Math.min(maxRows, rows.size())));
        for (Column<T> column : columns) {
            if (!column.heading().isEmpty()) {
                table.column(
                        column.heading(),
                        row -> column.kind().format(column.value().apply(row)));
            }
        }
        return table.build(name, "");
    }

    String csv() {
        Csv csv = new Csv(columns.stream().map(Column::field).toArray(String[]::new));
        for (T row : rows) {
            csv.row(columns.stream()
                    .map(column -> Objects.requireNonNullElse(raw(column.value().apply(row)), ""))
                    .toArray());
        }
        return csv.toString();
    }

    List<Map<String, @Nullable Object>> json() {
        List<Map<String, @Nullable Object>> objects = new ArrayList<>();
        for (T row : rows) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            columns.forEach(
                    column -> object.put(column.field(), raw(column.value().apply(row))));
            objects.add(object);
        }
        return objects;
    }

    /** Rounds a fraction to six decimals, and leaves other values unchanged. */
    static @Nullable Object raw(@Nullable Object value) {
        return value instanceof Double number
                ? (Object) BigDecimal.valueOf(number)
                        .setScale(6, RoundingMode.HALF_EVEN)
                        .doubleValue()
                : value;
    }
}
