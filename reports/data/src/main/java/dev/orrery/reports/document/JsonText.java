package dev.orrery.reports.document;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Writes maps, lists, texts, numbers, booleans and values of a {@link Codec} as JSON, in their order. */
public final class JsonText {
    private static final JsonFactory FACTORY = new JsonFactory();

    private static final DefaultIndenter TWO_SPACES = new DefaultIndenter("  ", "\n");

    private static final ObjectWriteContext INDENTED = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter().withObjectIndenter(TWO_SPACES).withArrayIndenter(TWO_SPACES);
        }

        @Override
        public boolean hasPrettyPrinter() {
            return true;
        }
    };

    private JsonText() {}

    /** Returns a JSON object of alternating keys and values, in their order. */
    public static Map<String, Object> object(Object... keysAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            object.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return object;
    }

    /** A value with its codec. */
    interface Value {
        void writeTo(JsonGenerator json);
    }

    /**
     * Returns a value as JSON on one line, without a line end.
     *
     * @throws IllegalArgumentException if the value contains an object of another type
     */
    public static String line(@Nullable Object value) {
        return line(value, UnaryOperator.identity());
    }

    /** Returns such a line, after a function has converted each key and value to a type that JSON has. */
    public static String line(@Nullable Object value, UnaryOperator<Object> conversion) {
        return text(value, conversion, ObjectWriteContext.empty());
    }

    /**
     * Returns a document of which each top-level key and each object in a list has its own line, followed by LF.
     *
     * @throws IllegalArgumentException if the value contains an object of another type
     */
    public static String lines(Map<String, ?> document) {
        return text(document, UnaryOperator.identity(), LinePrinter.context()) + "\n";
    }

    private static String text(@Nullable Object value, UnaryOperator<Object> conversion, ObjectWriteContext context) {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = FACTORY.createGenerator(context, text)) {
            write(value, conversion, generator);
        }
        return text.toString();
    }

    /**
     * Returns a value as JSON, indented by two spaces and followed by LF.
     *
     * @throws IllegalArgumentException if the value contains an object of another type
     */
    public static String of(@Nullable Object value) {
        return text(value, UnaryOperator.identity(), INDENTED) + "\n";
    }

    /**
     * Writes a value as a part of a larger document.
     *
     * @throws IllegalArgumentException if the value contains an object of another type
     */
    public static void write(@Nullable Object value, JsonGenerator generator) {
        write(value, UnaryOperator.identity(), generator);
    }

    private static void write(@Nullable Object given, UnaryOperator<Object> conversion, JsonGenerator generator) {
        Object value = given == null ? null : conversion.apply(given);
        switch (value) {
            case null -> generator.writeNull();
            case Value known -> known.writeTo(generator);
            case Map<?, ?> map -> {
                generator.writeStartObject();
                map.forEach((key, inner) -> {
                    generator.writeName(
                            key == null ? "null" : conversion.apply(key).toString());
                    write(inner, conversion, generator);
                });
                generator.writeEndObject();
            }
            case List<?> list -> {
                generator.writeStartArray();
                list.forEach(inner -> write(inner, conversion, generator));
                generator.writeEndArray();
            }
            case String text -> generator.writeString(text);
            case Boolean truth -> generator.writeBoolean(truth);
            case Integer number -> generator.writeNumber(number);
            case Long number -> generator.writeNumber(number);
            case Double number -> generator.writeNumber(number);
            case BigDecimal number -> generator.writeNumber(number);
            default ->
                throw new IllegalArgumentException(
                        "JSON has no " + value.getClass().getName());
        }
    }
}
