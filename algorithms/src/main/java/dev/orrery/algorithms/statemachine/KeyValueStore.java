package dev.orrery.algorithms.statemachine;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.workload.control.Watchers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A key-value store. Null stands for no value, also in a compare-and-set.
 *
 * <table>
 * <caption>Its operations</caption>
 * <tr><th>f<th>argument<th>answer
 * <tr><td>read<td>none<td>the value, null for none
 * <tr><td>write<td>the value<td>null
 * <tr><td>cas<td>a {@link CompareAndSet}<td>{@code true} if the value was {@code from} and is now {@code to}
 * <tr><td>delete<td>none<td>null
 * <tr><td>txn<td>a list of steps {@code [f key value]}, where f is {@code r}, {@code w} or {@code append}, or the read {@code
 * rp} of a {@link KeyRange}<td>the steps, with the results of reads
 * <tr><td>commit<td>the same, but the first reads contain results<td>as for txn; null, without an effect, if one of these reads would find
 * another value
 * </table>
 */
public final class KeyValueStore implements StateMachine {
    /** The names of its operations. */
    public static final List<String> OPERATIONS = List.of("read", "write", "cas", "delete");

    private final Map<@Nullable Object, Object> values = new LinkedHashMap<>();
    /** An index for range reads. It is empty until the first range read, so that other workloads do not pay for it. */
    private final NavigableMap<@Nullable Object, Object> sorted = new TreeMap<>(KeyRange.ORDER);

    /** Whether an operation never changes the state. */
    public static boolean isRead(String f) {
        return f.equals("read") || f.equals(Watchers.WATCH);
    }

    @Override
    public boolean isReadOnly(String f) {
        return isRead(f);
    }

    @Override
    public @Nullable Object apply(String f, @Nullable Object key, @Nullable Object value) {
        return switch (f) {
            case "read", Watchers.WATCH -> values.get(key);
            case "write" -> write(key, value);
            case "cas" -> compareAndSet(key, value);
            case "delete" -> write(key, null);
            case "txn" -> value instanceof List<?> steps ? execute(steps) : null;
            case "commit" -> value instanceof List<?> steps && isUnchanged(steps) ? execute(steps) : null;
            default -> null;
        };
    }

    /** Returns whether the reads at the beginning of a transaction would find the same values again. */
    private boolean isUnchanged(List<?> steps) {
        for (Object step : steps) {
            if (!(step instanceof List<?> parts) || parts.size() != 3 || !isReadStep(parts)) {
                return true;
            }
            if (!Objects.equals(parts.get(2), read(parts.get(1)))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isReadStep(List<?> parts) {
        return "r".equals(parts.get(0)) || KeyRange.READ.equals(parts.get(0));
    }

    /** Returns the value of a key, or the rows of a range of keys. */
    private @Nullable Object read(@Nullable Object key) {
        KeyRange range = KeyRange.of(key);
        if (range != null && sorted.isEmpty()) {
            sorted.putAll(values);
        }
        return range == null ? values.get(key) : range.rows(range.within(sorted));
    }

    private @Nullable Object execute(List<?> steps) {
        List<Object> results = new ArrayList<>();
        for (Object step : steps) {
            if (!(step instanceof List<?> parts) || parts.size() != 3) {
                return null;
            }
            Object key = parts.get(1);
            Object value = parts.get(2);
            if (isReadStep(parts)) {
                results.add(Collections.unmodifiableList(Arrays.asList(parts.get(0), key, read(key))));
            } else {
                write(key, "append".equals(parts.get(0)) ? appended(values.get(key), value) : value);
                results.add(step);
            }
        }
        return Collections.unmodifiableList(results);
    }

    /** Returns a list with one more element. Any other value counts as an empty list. */
    public static List<@Nullable Object> appended(@Nullable Object list, @Nullable Object element) {
        List<@Nullable Object> longer = new ArrayList<>(list instanceof List<?> elements ? elements : List.of());
        longer.add(element);
        return Collections.unmodifiableList(longer);
    }

    /** Encodes the values in the order of their keys' insertion: {@code count 4 | key, value | ...}. */
    @Override
    public byte[] snapshot() {
        ByteWriter out = new ByteWriter();
        out.putMap(values, out::putValue, out::putValue);
        return out.toByteArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        values.clear();
        sorted.clear();
        ByteReader.readAll(snapshot, in -> {
            in.forEach(() -> write(in.getValue(), in.getValue()));
        });
    }

    private @Nullable Object write(@Nullable Object key, @Nullable Object value) {
        if (!sorted.isEmpty()) {
            sorted.compute(key, (same, before) -> value);
        }
        if (value == null) {
            values.remove(key);
        } else {
            values.put(key, value);
        }
        return null;
    }

    private @Nullable Boolean compareAndSet(@Nullable Object key, @Nullable Object value) {
        if (!(value instanceof CompareAndSet change)) {
            return null;
        }
        if (!Objects.equals(values.get(key), change.from())) {
            return false;
        }
        write(key, change.to());
        return true;
    }
}
