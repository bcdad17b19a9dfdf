package dev.orrery.algorithms.encoding;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.NodeId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A growing array of bytes for numbers, in big-endian order, and values. {@link ByteReader} reads them back. */
public final class ByteWriter {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private byte[] bytes = new byte[256];
    private int size;

    /** Removes all written bytes, and keeps the memory for reuse. */
    public void clear() {
        size = 0;
    }

    /** One byte. */
    public void putByte(byte value) {
        int at = reserve(1);
        bytes[at] = value;
    }

    /** Four bytes. */
    public void putInt(int value) {
        int at = reserve(Integer.BYTES);
        INT.set(bytes, at, value);
    }

    /** Eight bytes. */
    public void putLong(long value) {
        int at = reserve(Long.BYTES);
        LONG.set(bytes, at, value);
    }

    /** Writes the number of bytes, and then the bytes. */
    public void putBytes(byte[] value) {
        putInt(value.length);
        putAll(value);
    }

    private void putAll(byte[] value) {
        int at = reserve(value.length);
        System.arraycopy(value, 0, bytes, at, value.length);
    }

    /** Writes a string: its length in bytes, and then its UTF-8. */
    public void putString(String value) {
        int length = value.length();
        int at = reserve(Integer.BYTES + length);
        INT.set(bytes, at, length);
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            if (c >= 0x80) {
                size = at;
                putBytes(value.getBytes(StandardCharsets.UTF_8));
                return;
            }
            bytes[at + Integer.BYTES + i] = (byte) c;
        }
    }

    /**
     * Writes a value with its type: null, a {@code Boolean}, {@code Long}, {@code Integer} or {@code String}, a {@link CompareAndSet} of
     * such values, or a list of them.
     *
     * @throws IllegalArgumentException if it has another type
     */
    public void putValue(@Nullable Object value) {
        switch (value) {
            case null -> putByte(Tags.NULL);
            case Long number -> {
                int at = reserve(1 + Long.BYTES);
                bytes[at] = Tags.LONG;
                LONG.set(bytes, at + 1, (long) number);
            }
            case Boolean flag -> putByte(flag ? Tags.TRUE : Tags.FALSE);
            case Integer number -> {
                putByte(Tags.INTEGER);
                putInt(number);
            }
            case String text -> {
                putByte(Tags.STRING);
                putString(text);
            }
            case CompareAndSet change -> {
                putByte(Tags.COMPARE_AND_SET);
                putValue(change.from());
                putValue(change.to());
            }
            case EncodedList list -> putAll(list.bytes());
            case List<?> list -> {
                putByte(Tags.LIST);
                putInt(list.size());
                for (int i = 0; i < list.size(); i++) {
                    putValue(list.get(i));
                }
            }
            default ->
                throw new IllegalArgumentException(
                        "cannot encode a " + value.getClass().getSimpleName());
        }
    }

    /** Writes the index and the name of a node. */
    public void putNode(NodeId node) {
        putInt(node.index());
        putString(node.name());
    }

    /** Writes the number of elements, and then each element. */
    public <T> void putList(Collection<T> elements, Consumer<T> element) {
        putInt(elements.size());
        elements.forEach(element);
    }

    /** Writes the number of entries, and then each key with its value. */
    public <K, V> void putMap(Map<K, V> map, Consumer<K> key, Consumer<V> value) {
        putList(map.entrySet(), entry -> {
            key.accept(entry.getKey());
            value.accept(entry.getValue());
        });
    }

    /** Returns the number of bytes that {@link #putValue} writes; an estimate if a string is not ASCII. */
    public static int sizeOf(@Nullable Object value) {
        return switch (value) {
            case Long _ -> 1 + Long.BYTES;
            case Integer _ -> 1 + Integer.BYTES;
            case String text -> 1 + Integer.BYTES + text.length();
            case CompareAndSet change -> 1 + sizeOf(change.from()) + sizeOf(change.to());
            case List<?> list -> {
                int size = 1 + Integer.BYTES;
                for (Object element : list) {
                    size += sizeOf(element);
                }
                yield size;
            }
            case null, default -> 1;
        };
    }

    /** The number of bytes written since the last {@link #clear}. */
    public int size() {
        return size;
    }

    /** The internal array, whose first {@link #size} bytes are valid until the next {@link #clear}. */
    public byte[] buffer() {
        return bytes;
    }

    /** Returns a copy of the bytes written since the last {@link #clear}. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Reserves bytes, growing the array if needed, and returns the position of the first. */
    private int reserve(int count) {
        int at = size;
        size = Math.addExact(size, count);
        if (size > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size, 2 * bytes.length));
        }
        return at;
    }
}
