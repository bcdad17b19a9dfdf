package dev.orrery.reports.document;

import dev.orrery.sim.random.Seed;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes values of one type as JSON, and reads them back.
 *
 * @param <V> the type of the values
 */
public final class Codec<V> {
    /** A text. */
    public static final Codec<String> TEXT = new Codec<>(
            "a string", (text, json) -> json.writeString(text), json -> json instanceof String text ? text : null);

    /** A whole number. */
    public static final Codec<Long> NUMBER = new Codec<>(
            "an integer",
            (number, json) -> json.writeNumber(number),
            json -> json instanceof Long number ? number : null);

    /** A whole number that fits an {@code int}, such as the index of an operation. */
    public static final Codec<Integer> INDEX = NUMBER.as(Integer::longValue, Math::toIntExact);

    /** A number with all its digits. */
    public static final Codec<Double> FRACTION = new Codec<>(
            "a number",
            (number, json) -> json.writeNumber(number),
            json -> json instanceof Number number ? number.doubleValue() : null);

    /** A decimal number of any precision. */
    public static final Codec<BigDecimal> DECIMAL = new Codec<>(
            "a number",
            (number, json) -> json.writeNumber(number),
            json -> json instanceof Number number ? new BigDecimal(number.toString()) : null);

    /** A number with nine significant digits, which suffice to draw it; null if it is not a number. */
    public static final Codec<Double> ROUNDED = new Codec<>(
            "a number",
            (number, json) -> {
                if (number.isNaN()) {
                    json.writeNull();
                } else {
                    json.writeNumber(new BigDecimal(number, new MathContext(9)));
                }
            },
            json -> json == null ? (Double) Double.NaN : FRACTION.reader.apply(json));

    /** {@code true} or {@code false}. */
    public static final Codec<Boolean> FLAG = new Codec<>(
            "true or false",
            (flag, json) -> json.writeBoolean(flag),
            json -> json instanceof Boolean flag ? flag : null);

    /** A 64-bit identifier, such as a digest, as hexadecimal text: {@code 0x000000000000002A}. */
    public static final Codec<Long> HEXADECIMAL =
            TEXT.as(Codec::hexadecimal, text -> Seed.parse(text).value());

    /** A seed as hexadecimal text without leading zeros. */
    public static final Codec<Long> SEED =
            TEXT.as(seed -> new Seed(seed).brief(), seed -> Seed.parse(seed).value());

    /** A text or a number, for rows of different values. */
    public static final Codec<Object> CELL = new Codec<>(
            "a string or a number",
            JsonText::write,
            json -> json instanceof String || json instanceof Number ? json : null);

    private final String expected;
    private final BiConsumer<V, JsonGenerator> writer;
    private final Function<@Nullable Object, @Nullable V> reader;

    private Codec(
            String expected, BiConsumer<V, JsonGenerator> writer, Function<@Nullable Object, @Nullable V> reader) {
        this.expected = expected;
        this.writer = writer;
        this.reader = reader;
    }

    /**
     * Returns a codec of objects.
     *
     * @param keys names the keys of a value, and makes it of their values
     */
    public static <V> Codec<V> object(Function<Keys<V>, V> keys) {
        return new Codec<>(
                "an object",
                (value, json) -> {
                    json.writeStartObject();
                    Keys.write(keys, value, json);
                    json.writeEndObject();
                },
                json -> json instanceof Map<?, ?> map ? keys.apply(new Keys.Reader<>(map)) : null);
    }

    /** Returns a codec of lists. */
    public static <V> Codec<List<V>> list(Codec<V> element) {
        return new Codec<>(
                "a list",
                (list, json) -> {
                    json.writeStartArray();
                    list.forEach(value -> element.write(value, json));
                    json.writeEndArray();
                },
                json -> json instanceof List<?> list ? element.readAll(list) : null);
    }

    private List<V> readAll(List<?> list) {
        List<V> values = new ArrayList<>(list.size());
        for (Object json : list) {
            int index = values.size();
            values.add(InvalidDocumentException.inside("[" + index + "]", () -> read(json)));
        }
        return Collections.unmodifiableList(values);
    }

    /** Returns a codec of pairs, which are lists of two values. */
    public static <A, V> Codec<V> pair(
            Codec<A> element, Function<V, A> first, Function<V, A> second, BiFunction<A, A, V> maker) {
        return list(element).as(pair -> Arrays.asList(first.apply(pair), second.apply(pair)), list -> {
            if (list.size() != 2) {
                throw new IllegalArgumentException("not two values");
            }
            return maker.apply(list.get(0), list.get(1));
        });
    }

    /** Returns a codec of maps, which keep their order. */
    public static <V> Codec<Map<String, V>> map(Codec<V> element) {
        return new Codec<>(
                "an object",
                (map, json) -> {
                    json.writeStartObject();
                    map.forEach((name, value) -> {
                        json.writeName(name);
                        element.write(value, json);
                    });
                    json.writeEndObject();
                },
                json -> json instanceof Map<?, ?> map ? element.readAll(map) : null);
    }

    private Map<String, V> readAll(Map<?, ?> map) {
        Map<String, V> values = new LinkedHashMap<>();
        map.forEach((name, json) -> {
            String key = String.valueOf(name);
            values.put(key, InvalidDocumentException.inside(key, () -> read(json)));
        });
        return Collections.unmodifiableMap(values);
    }

    /** Returns a codec of constants, each written as its word. */
    public static <V> Codec<V> word(V[] constants, Function<V, String> word) {
        Map<String, V> values = new LinkedHashMap<>();
        for (V constant : constants) {
            values.put(word.apply(constant), constant);
        }
        return new Codec<>(
                "one of " + String.join(", ", values.keySet()),
                (value, json) -> json.writeString(word.apply(value)),
                json -> json instanceof String text ? values.get(text) : null);
    }

    /**
     * Returns a codec of another type, whose values are written as those of this one.
     *
     * @param back throws an {@link IllegalArgumentException} if there is no such value
     */
    public <W> Codec<W> as(Function<W, V> there, Function<V, W> back) {
        return new Codec<>(expected, (value, json) -> writer.accept(there.apply(value), json), json -> {
            V value = reader.apply(json);
            return value == null ? null : back.apply(value);
        });
    }

    /** Returns a value for {@link JsonText}. */
    public Object json(V value) {
        return (JsonText.Value) json -> writer.accept(value, json);
    }

    void write(V value, JsonGenerator json) {
        writer.accept(value, json);
    }

    /**
     * Reads a value.
     *
     * @param json the value as maps, lists, texts, numbers and booleans
     * @throws InvalidDocumentException if it has another type
     */
    public V read(@Nullable Object json) {
        V value;
        try {
            value = reader.apply(json);
        } catch (InvalidDocumentException inner) {
            throw inner;
        } catch (IllegalArgumentException
                | ArithmeticException
                | ClassCastException
                | IndexOutOfBoundsException wrong) {
            throw new InvalidDocumentException("is invalid: " + wrong.getMessage(), wrong);
        }
        if (value == null) {
            throw new InvalidDocumentException("is not " + expected, null);
        }
        return value;
    }

    /** Returns a number with all 16 hexadecimal digits, such as {@code 0x000000000000002A}. */
    public static String hexadecimal(long value) {
        return String.format(Locale.ROOT, "0x%016X", value);
    }
}
