package dev.orrery.reports.document;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads JSON into maps, lists, {@code String}, {@code Long}, {@code Double} and {@code Boolean}. Uses only Jackson's parser,
 * since its data binding takes longer to load than a report takes to write.
 */
public final class JsonReader {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonReader() {}

    /** Parses a text; a {@link JacksonException} names the position of a syntax error. */
    public static @Nullable Object read(String text) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            Object value = parser.nextToken() == null ? null : value(parser, JsonReader::scalar);
            parser.nextToken();
            return value;
        }
    }

    /** Reads the value at the current token. The function reads a string or a number. */
    public static @Nullable Object value(JsonParser parser, Function<JsonParser, Object> scalar) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser, scalar);
            case START_ARRAY -> array(parser, scalar);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            default -> scalar.apply(parser);
        };
    }

    private static Object scalar(JsonParser parser) {
        return switch (parser.currentToken()) {
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            default -> parser.getString();
        };
    }

    private static Map<String, @Nullable Object> object(JsonParser parser, Function<JsonParser, Object> scalar) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            object.put(name, value(parser, scalar));
        }
        return Collections.unmodifiableMap(object);
    }

    private static List<@Nullable Object> array(JsonParser parser, Function<JsonParser, Object> scalar) {
        List<@Nullable Object> array = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(parser, scalar));
        }
        return Collections.unmodifiableList(array);
    }

    /** Returns the objects in an array that was read; empty for any other value. */
    public static List<Map<?, ?>> objects(@Nullable Object array) {
        return array instanceof List<?> all
                ? all.stream()
                        .filter(Map.class::isInstance)
                        .<Map<?, ?>>map(each -> (Map<?, ?>) each)
                        .toList()
                : List.of();
    }
}
