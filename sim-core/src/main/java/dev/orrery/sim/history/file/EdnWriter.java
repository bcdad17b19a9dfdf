package dev.orrery.sim.history.file;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history as Jepsen's {@code history.edn}: one event per line, as a map, so that Knossos, Elle and related tools can read it.
 *
 * <pre>{@code
 * {:index 0, :time 12250000, :type :invoke, :process 0, :f :write, :value ["x" 3]}
 * {:index 1, :time 14000000, :type :ok, :process 0, :f :write, :value ["x" 3]}
 * }</pre>
 *
 * <p>{@link JepsenEvent} documents the events. There are some additional fields, which Jepsen's tools ignore: an invocation has
 * {@code :intended}, the time at which the client intended to invoke the operation, if it differs from {@code :time}, and {@code
 * :client}, the name of the client, if it has one. A completion has {@code :place}, the place at which the operation took effect, if
 * the system reported it ({@link History#placeOf}). {@link JepsenEvent#more} has the rest. A fault is an {@code :info} of the process
 * {@code :nemesis}.
 *
 * <p>An {@code Integer}, {@code Long}, {@code BigInteger}, {@code BigDecimal}, {@code Boolean}, {@code String}, {@link Keyword}, list,
 * set, map or null is written in the EDN form of its kind. Any other value is written as a string with its text, which therefore must
 * not depend on the identity of the object. {@link EdnReader} reads all of this.
 */
public final class EdnWriter {
    /** The operation whose input is a {@link CompareAndSet}. */
    static final String COMPARE_AND_SET = "cas";

    private final Appendable out;

    private EdnWriter(Appendable out) {
        this.out = out;
    }

    /** Writes a whole history. */
    public static void write(History history, Appendable out) throws IOException {
        new EdnWriter(out).write(history);
    }

    /** Formats a value as EDN. */
    static String text(@Nullable Object value) {
        StringBuilder text = new StringBuilder();
        try {
            new EdnWriter(text).writeValue(value);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }

    /** Formats a value as EDN, but a string without quotes and a keyword without its colon. */
    static String plainText(Object value) {
        if (value instanceof String word) {
            return word;
        }
        return value instanceof Keyword keyword ? keyword.name() : text(value);
    }

    private void write(History history) throws IOException {
        try {
            JepsenEvent.forEach(history, this::writeEvent);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private void writeEvent(JepsenEvent event) {
        try {
            out.append("{:index ").append(Integer.toString(event.index()));
            out.append(", :time ").append(Long.toString(event.time()));
            out.append(", :type :").append(event.type());
            out.append(", :process ").append(event.process() == null ? ":nemesis" : Integer.toString(event.process()));
            out.append(", :f :").append(event.f());
            out.append(", :value ");
            writeValue(event.f().equals("txn") ? TransactionFormat.withKeywords(event.value()) : event.value());
            if (event.intended() != null) {
                out.append(", :intended ").append(Long.toString(event.intended()));
            }
            writeText(", :client ", event.client());
            writeText(", :error ", event.error());
            if (event.place() != null) {
                out.append(", :place ").append(Long.toString(event.place()));
            }
            for (Map.Entry<String, Object> more : event.more().entrySet()) {
                out.append(", :").append(more.getKey()).append(' ');
                writeValue(more.getValue());
            }
            out.append("}\n");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void writeText(String before, @Nullable String text) throws IOException {
        if (text != null) {
            out.append(before);
            writeString(text);
        }
    }

    private void writeValue(@Nullable Object value) throws IOException {
        switch (value) {
            case null -> out.append("nil");
            case CompareAndSet change -> writePair(change.from(), change.to());
            case Long _, Integer _, Boolean _, Keyword _ -> out.append(value.toString());
            case BigInteger _ -> out.append(value.toString()).append('N');
            case BigDecimal _ -> out.append(value.toString()).append('M');
            case List<?> list -> writeElements("[", list, ']');
            case Set<?> set -> writeElements("#{", set, '}');
            case Map<?, ?> map -> writeMap(map);
            default -> writeString(value.toString());
        }
    }

    private void writePair(@Nullable Object first, @Nullable Object second) throws IOException {
        out.append('[');
        writeValue(first);
        out.append(' ');
        writeValue(second);
        out.append(']');
    }

    private void writeElements(String start, Collection<?> elements, char end) throws IOException {
        out.append(start);
        String separator = "";
        for (Object element : elements) {
            out.append(separator);
            writeValue(element);
            separator = " ";
        }
        out.append(end);
    }

    private void writeMap(Map<?, ?> map) throws IOException {
        String separator = "{";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.append(separator);
            writeValue(entry.getKey());
            out.append(' ');
            writeValue(entry.getValue());
            separator = ", ";
        }
        out.append(map.isEmpty() ? "{}" : "}");
    }

    private void writeString(String text) throws IOException {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> out.append(c);
            }
        }
        out.append('"');
    }
}
