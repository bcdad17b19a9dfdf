package dev.orrery.sim.trace;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.SelfDescribingMessage;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The conversion of values to JSON, with the same result in every process. Records are objects of their components; lists and arrays keep
 * their order; unordered sets and maps are sorted by their text; a {@link NodeId} and an enum are written by name. A number with a fraction
 * is written with its exact value, since its usual text differs between Java releases. Other objects are written by their class only,
 * since their text may contain a memory address.
 */
final class ValueText {
    private static final int SHORT_BYTES = 32;

    private final RecordShapes shapes = new RecordShapes();
    private final boolean allBytes;

    /** Hides the secrets in a string. */
    UnaryOperator<String> filter = UnaryOperator.identity();

    /**
     * Creates a conversion.
     *
     * @param allBytes whether byte arrays of more than {@value #SHORT_BYTES} bytes are written completely; else only their length is written
     */
    ValueText(boolean allBytes) {
        this.allBytes = allBytes;
    }

    RecordShapes shapes() {
        return shapes;
    }

    void write(@Nullable Object value, JsonText out) {
        switch (value) {
            case null -> out.raw("null");
            case String text -> out.string(filter.apply(text));
            case Long _, Integer _, Short _, Byte _ -> out.number(((Number) value).longValue());
            case Boolean truth -> out.raw(truth ? "true" : "false");
            case NodeId node -> out.string(node.name());
            case SelfDescribingMessage message -> writeContents(message.contents(), out);
            case Record record -> writeRecord(record, out);
            case Enum<?> constant -> out.string(constant.name());
            case byte[] bytes -> writeBytes(bytes, out);
            case Map<?, ?> map -> writeMap(map, out);
            case Collection<?> values -> writeCollection(values, out);
            default -> writeRare(value, out);
        }
    }

    /** Writes the contents of a message, which readers of traces expect to have names. */
    private void writeContents(Object contents, JsonText out) {
        if (contents instanceof Record) {
            write(contents, out);
        } else {
            out.raw("{\"text\":");
            write(contents, out);
            out.raw('}');
        }
    }

    private void writeRecord(Record record, JsonText out) {
        out.raw('{');
        String text = record instanceof TransportMessage transport ? transport.text() : null;
        if (text != null) {
            out.raw("\"text\":").string(filter.apply(text)).raw(',');
        }
        RecordShapes.Component[] components = shapes.of(record.getClass());
        for (int i = 0; i < components.length; i++) {
            if (i > 0) {
                out.raw(',');
            }
            out.string(components[i].name()).raw(':');
            write(components[i].of(record), out);
        }
        out.raw('}');
    }

    private void writeBytes(byte[] bytes, JsonText out) {
        if (!allBytes && (bytes.length > SHORT_BYTES || hasSecret(bytes))) {
            out.string(bytes.length + " bytes");
            return;
        }
        out.raw("\"0x");
        for (byte b : bytes) {
            out.hex(b, 2);
        }
        out.raw('"');
    }

    private boolean hasSecret(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return !filter.apply(text).equals(text);
    }

    private void writeCollection(Collection<?> values, JsonText out) {
        boolean ordered = values instanceof List
                || values instanceof SortedSet
                || values instanceof LinkedHashSet
                || values.size() < 2;
        String separator = "[";
        if (ordered) {
            for (Object value : values) {
                out.raw(separator);
                write(value, out);
                separator = ",";
            }
        } else {
            TreeSet<String> texts = new TreeSet<>();
            values.forEach(value -> texts.add(text(value)));
            for (String text : texts) {
                out.raw(separator).json(text);
                separator = ",";
            }
        }
        out.raw(values.isEmpty() ? "[]" : "]");
    }

    private void writeMap(Map<?, ?> map, JsonText out) {
        boolean ordered = map instanceof SortedMap || map instanceof LinkedHashMap;
        Map<String, @Nullable Object> byText = ordered ? new LinkedHashMap<>() : new TreeMap<>();
        map.forEach((key, value) -> byText.put(key instanceof String name ? name : text(key), value));
        String separator = "{";
        for (Map.Entry<String, @Nullable Object> entry : byText.entrySet()) {
            out.raw(separator).string(filter.apply(entry.getKey())).raw(':');
            write(entry.getValue(), out);
            separator = ",";
        }
        out.raw(map.isEmpty() ? "{}" : "}");
    }

    private void writeRare(Object value, JsonText out) {
        if (value instanceof Double || value instanceof Float) {
            writeFraction(((Number) value).doubleValue(), out);
        } else if (value instanceof Character) {
            out.string(value.toString());
        } else if (value instanceof Number number && number.getClass().getName().startsWith("java.math.")) {
            out.raw(number.toString());
        } else if (value.getClass().isArray()) {
            out.raw('[');
            for (int i = 0; i < Array.getLength(value); i++) {
                if (i > 0) {
                    out.raw(',');
                }
                write(Array.get(value, i), out);
            }
            out.raw(']');
        } else {
            out.string("a " + value.getClass().getSimpleName());
        }
    }

    private static void writeFraction(double value, JsonText out) {
        if (Double.isFinite(value)) {
            out.raw(new BigDecimal(value).toString());
        } else {
            out.string(Double.isNaN(value) ? "NaN" : value > 0 ? "Infinity" : "-Infinity");
        }
    }

    /** Returns the JSON of a value as a string. */
    String text(@Nullable Object value) {
        JsonText text = new JsonText();
        write(value, text);
        return text.toString();
    }
}
