package dev.orrery.algorithms.encoding;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.NodeId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A reader of bytes written by a {@link ByteWriter}, in the same order. Other bytes cause an {@link IllegalArgumentException} or an {@link
 * IndexOutOfBoundsException}, so data from a disk must be checked for damage first.
 */
public final class ByteReader {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    private int at;

    /** Creates a reader at the first byte. */
    public ByteReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Reads all bytes, which may not have been written by a {@link ByteWriter}.
     *
     * @param form reads the expected values
     * @throws IllegalArgumentException if the bytes have another form, or if some are left over
     */
    public static void readAll(byte[] bytes, Consumer<ByteReader> form) {
        ByteReader in = new ByteReader(bytes);
        try {
            form.accept(in);
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("incomplete data of " + bytes.length + " bytes", e);
        }
        if (in.at != bytes.length) {
            throw new IllegalArgumentException((bytes.length - in.at) + " bytes too many");
        }
    }

    /** Whether there are bytes that were not read yet. */
    public boolean hasMore() {
        return at < bytes.length;
    }

    /** One byte. */
    public byte getByte() {
        return bytes[at++];
    }

    /** Four bytes. */
    public int getInt() {
        at += Integer.BYTES;
        return (int) INT.get(bytes, at - Integer.BYTES);
    }

    /** Eight bytes. */
    public long getLong() {
        at += Long.BYTES;
        return (long) LONG.get(bytes, at - Long.BYTES);
    }

    /** Bytes with their number before them. */
    public byte[] getBytes() {
        int length = getInt();
        int from = at;
        at = Objects.checkFromIndexSize(from, length, bytes.length) + length;
        return Arrays.copyOfRange(bytes, from, at);
    }

    /** A string. */
    public String getString() {
        int length = getInt();
        at += length;
        return new String(bytes, at - length, length, StandardCharsets.UTF_8);
    }

    /** A value with its type. */
    public @Nullable Object getValue() {
        byte tag = getByte();
        return switch (tag) {
            case Tags.NULL -> null;
            case Tags.FALSE -> false;
            case Tags.TRUE -> true;
            case Tags.LONG -> getLong();
            case Tags.INTEGER -> getInt();
            case Tags.STRING -> getString();
            case Tags.COMPARE_AND_SET -> new CompareAndSet(getValue(), getValue());
            case Tags.LIST -> Collections.unmodifiableList(getList(ByteReader::getValue));
            default -> throw new IllegalArgumentException("unknown type of value: byte " + tag);
        };
    }

    /** Reads the index and the name of a node. */
    public NodeId getNode() {
        return new NodeId(getInt(), getString());
    }

    /** Reads what {@link ByteWriter#putList} wrote. */
    public <T> List<T> getList(Function<ByteReader, @Nullable T> element) {
        List<T> list = new ArrayList<>();
        forEach(() -> list.add(element.apply(this)));
        return list;
    }

    /** Reads the size of a list or a map, and calls the reader of an element that often. */
    public void forEach(Runnable element) {
        for (int left = getInt(); left > 0; left--) {
            element.run();
        }
    }
}
