package dev.orrery.sim.trace;

import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.SelfDescribingMessage;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A formatter of values for human readers, such as <code>{tag: 104, value: 2}</code>. Its text is the same in every process. */
public final class PlainValues {
    private static final int MAX_DEPTH = 6;

    private final ValueText json = new ValueText(false);

    /** Hides the secrets in a string. */
    UnaryOperator<String> filter = UrlSecrets::hideValue;

    /** Returns whether a value has no parts, and its text contains no memory address. */
    public static boolean isScalar(Object value) {
        return value instanceof CharSequence
                || (value instanceof Number && value.getClass().getName().startsWith("java."))
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof Enum
                || value instanceof NodeId
                || value instanceof UUID
                || value instanceof BitSet
                || value instanceof TemporalAmount
                || value instanceof TemporalAccessor;
    }

    /** Formats a value on one line. Components of records that are null are omitted. */
    public String text(@Nullable Object value) {
        return ControlCharacters.escape(text(value, 0));
    }

    private String text(@Nullable Object value, int depth) {
        if (value == null || depth > MAX_DEPTH) {
            return value == null ? "null" : "…";
        } else if (isScalar(value)) {
            return filter.apply(scalar(value));
        } else if (value instanceof SelfDescribingMessage message) {
            return text(message.contents(), depth + 1);
        } else if (value instanceof Optional<?> optional) {
            return text(optional.orElse(null), depth + 1);
        } else if (value instanceof Record) {
            return components(value, depth);
        } else if (value instanceof byte[] bytes) {
            return bytes(bytes);
        } else if (value instanceof Map<?, ?> map) {
            Stream<String> entries = map.entrySet().stream()
                    .map(entry -> text(entry.getKey(), depth + 1) + ": " + text(entry.getValue(), depth + 1));
            return "{" + join(entries, map instanceof SortedMap) + "}";
        } else if (value instanceof Collection<?> all) {
            boolean isOrdered = !(all instanceof Set) || all instanceof SortedSet || all instanceof LinkedHashSet;
            return "[" + join(all.stream().map(each -> text(each, depth + 1)), isOrdered) + "]";
        } else if (value.getClass().isArray()) {
            return text(elements(value), depth);
        }
        // The name of a lambda's class contains an address.
        return value.getClass().isSynthetic()
                ? "a function"
                : "a " + value.getClass().getSimpleName();
    }

    /** Returns the elements of an array of any type. */
    public static List<?> elements(Object array) {
        return IntStream.range(0, Array.getLength(array))
                .mapToObj(index -> Array.get(array, index))
                .toList();
    }

    private static String scalar(Object value) {
        if ((value instanceof Double || value instanceof Float) && Double.isFinite(((Number) value).doubleValue())) {
            // Double.toString differs between Java releases.
            return new BigDecimal(
                            ((Number) value).doubleValue(),
                            value instanceof Float ? MathContext.DECIMAL32 : MathContext.DECIMAL64)
                    .stripTrailingZeros()
                    .toPlainString();
        }
        return value.toString().isEmpty() ? "\"\"" : value.toString();
    }

    private String components(Object record, int depth) {
        List<String> parts = new ArrayList<>();
        for (RecordShapes.Component component : json.shapes().of(record.getClass())) {
            Object part = component.of(record);
            if (part != null) {
                parts.add(component.name() + ": " + text(part, depth + 1));
            }
        }
        return parts.isEmpty() && depth > 0 ? record.getClass().getSimpleName() : "{" + String.join(", ", parts) + "}";
    }

    /** Shows the bytes of a text protocol as text. */
    private String bytes(byte[] bytes) {
        String text = filter.apply(new String(bytes, StandardCharsets.ISO_8859_1));
        json.filter = filter;
        return text.chars().allMatch(c -> (c >= ' ' && c <= '~') || c == '\r' || c == '\n')
                ? '"' + text.replace("\r\n", " ").replace('\n', ' ').strip() + '"'
                : json.text(bytes).replace("\"", "");
    }

    private static String join(Stream<String> parts, boolean isOrdered) {
        return String.join(", ", (isOrdered ? parts : parts.sorted()).toList());
    }
}
