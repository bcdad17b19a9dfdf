package dev.orrery.scenarios.history.format;

import dev.orrery.reports.document.JsonText;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.Keyword;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Writes the values of histories as JSON: keywords become strings, sets become arrays, and other types their text. */
public final class JsonValues {
    private JsonValues() {}

    static String line(Map<String, ?> event) {
        return JsonText.line(event, JsonValues::convert);
    }

    /** Returns a value as a cell of a table, in which only lists and maps are JSON. */
    public static String cell(Object value) {
        Object json = convert(value);
        return json instanceof List || json instanceof Map ? JsonText.line(json, JsonValues::convert) : json.toString();
    }

    private static Object convert(Object value) {
        if (value instanceof Keyword keyword) {
            return keyword.name();
        } else if (value instanceof Collection<?> elements) {
            return new ArrayList<>(elements);
        } else if (value instanceof CompareAndSet change) {
            return Arrays.asList(change.from(), change.to());
        } else if (value instanceof BigInteger number) {
            return new BigDecimal(number);
        }
        boolean isExactNumber = value instanceof Long || value instanceof Integer || value instanceof BigDecimal;
        return isExactNumber || value instanceof Boolean || value instanceof Map ? value : value.toString();
    }
}
