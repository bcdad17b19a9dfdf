package dev.orrery.play.standin;

import java.nio.ByteOrder;
import java.util.Objects;

/** Stands for a {@link java.lang.invoke.VarHandle} that reads and writes numbers in byte arrays. */
public final class VarHandle {
    static final VarHandle BIG_ENDIAN = new VarHandle(true);
    private static final VarHandle LITTLE_ENDIAN = new VarHandle(false);

    private final boolean isBigEndian;

    private VarHandle(boolean isBigEndian) {
        this.isBigEndian = isBigEndian;
    }

    /** See {@link java.lang.invoke.MethodHandles#byteArrayViewVarHandle}. The type of numbers follows from each call. */
    public static VarHandle byteArrayViewVarHandle(Class<?> numbers, ByteOrder order) {
        return order == ByteOrder.BIG_ENDIAN ? BIG_ENDIAN : LITTLE_ENDIAN;
    }

    public long getLong(byte[] bytes, int at) {
        return get(bytes, at, Long.BYTES);
    }

    public int getInt(byte[] bytes, int at) {
        return (int) get(bytes, at, Integer.BYTES);
    }

    public short getShort(byte[] bytes, int at) {
        return (short) get(bytes, at, Short.BYTES);
    }

    public char getChar(byte[] bytes, int at) {
        return (char) get(bytes, at, Character.BYTES);
    }

    public void setLong(byte[] bytes, int at, long number) {
        set(bytes, at, Long.BYTES, number);
    }

    public void setInt(byte[] bytes, int at, int number) {
        set(bytes, at, Integer.BYTES, number);
    }

    public void setShort(byte[] bytes, int at, short number) {
        set(bytes, at, Short.BYTES, number);
    }

    public void setChar(byte[] bytes, int at, char number) {
        set(bytes, at, Character.BYTES, number);
    }

    private long get(byte[] bytes, int at, int size) {
        Objects.checkFromIndexSize(at, size, bytes.length);
        long number = 0;
        for (int i = 0; i < size; i++) {
            number = number << 8 | (bytes[isBigEndian ? at + i : at + size - 1 - i] & 0xFF);
        }
        return number;
    }

    private void set(byte[] bytes, int at, int size, long number) {
        Objects.checkFromIndexSize(at, size, bytes.length);
        long rest = number;
        for (int i = size - 1; i >= 0; i--) {
            bytes[isBigEndian ? at + i : at + size - 1 - i] = (byte) rest;
            rest >>>= 8;
        }
    }
}
