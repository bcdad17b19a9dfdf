package dev.orrery.scenarios.listing;

import dev.orrery.reports.text.TextLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The properties of a listed item beyond its name and description, such as its options and operations, as text. */
public final class ListingDetails {
    /** The property of a check that names its systems and workloads; it is printed after the description. */
    public static final String OWNERS = "of";

    private static final int COLUMN = 12;

    private ListingDetails() {}

    /** Returns the lines for all properties that are lists or tables; single values are in the JSON document only. */
    public static List<String> lines(Map<String, Object> item, int width) {
        List<String> lines = new ArrayList<>();
        item.forEach((property, value) -> {
            if (!property.equals(OWNERS)) {
                lines.addAll(lines(property, value, width));
            }
        });
        return lines;
    }

    private static List<String> lines(String property, Object value, int width) {
        if (value instanceof Map<?, ?> parts) {
            String text = parts.entrySet().stream()
                    .map(part -> part.getKey() + " " + part.getValue())
                    .collect(Collectors.joining(", "));
            return TextLayout.entry(TextLayout.INDENT, COLUMN, property, text, width);
        }
        if (!(value instanceof List<?> list) || list.isEmpty()) {
            return List.of();
        }
        if (!(list.get(0) instanceof Map)) {
            return TextLayout.entry(TextLayout.INDENT, COLUMN, property, joined(list), width);
        }
        List<String> lines = new ArrayList<>(List.of(TextLayout.INDENT + property));
        List<Map<?, ?>> rows =
                list.stream().<Map<?, ?>>map(row -> (Map<?, ?>) row).toList();
        int column = 2 + longestName(rows);
        for (Map<?, ?> row : rows) {
            lines.addAll(TextLayout.entry(
                    TextLayout.INDENT.repeat(2), column, String.valueOf(row.get("name")), describe(row), width));
        }
        return lines;
    }

    /** Returns a list with commas between its elements. */
    public static String joined(List<?> list) {
        return list.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Returns the description, with the default of an option or the number that an event reports. */
    public static String describe(Map<?, ?> row) {
        Object defaultValue = row.get("default");
        Object field = row.get("field");
        return row.get("description")
                + (defaultValue == null ? "" : " [" + defaultValue + "]")
                + (field == null || field.equals("") ? "" : " (" + field + ")");
    }

    /** Returns the length of the longest name. */
    public static int longestName(List<? extends Map<?, ?>> items) {
        return items.stream()
                .mapToInt(item -> String.valueOf(item.get("name")).length())
                .max()
                .orElse(0);
    }
}
