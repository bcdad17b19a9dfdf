package dev.orrery.programs.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Memory outside of the heap, in which the JDK exchanges data with the operating system. */
public final class Memory {
    private static final MethodHandle GET_BYTE;
    private static final MethodHandle GET_LONG;
    private static final MethodHandle COPY;
    private static final MethodHandle FREE;
    private static final long ARRAY_BASE;

    static {
        try {
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            Object unsafe = lookup.findStatic(type, "getUnsafe", MethodType.methodType(type))
                    .invoke();
            GET_BYTE = lookup.findVirtual(type, "getByte", MethodType.methodType(byte.class, long.class))
                    .bindTo(unsafe);
            GET_LONG = lookup.findVirtual(type, "getLong", MethodType.methodType(long.class, long.class))
                    .bindTo(unsafe);
            COPY = lookup.findVirtual(
                            type,
                            "copyMemory",
                            MethodType.methodType(
                                    void.class, Object.class, long.class, Object.class, long.class, long.class))
                    .bindTo(unsafe);
            FREE = lookup.findVirtual(type, "invokeCleaner", MethodType.methodType(void.class, ByteBuffer.class))
                    .bindTo(unsafe);
            ARRAY_BASE = type.getField("ARRAY_BYTE_BASE_OFFSET").getLong(null);
        } catch (Throwable other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private Memory() {}

    private static IllegalStateException impossible(Throwable thrown) {
        return new IllegalStateException(thrown);
    }

    /** Reads a zero-terminated string. */
    public static String text(long address) {
        try {
            int length = 0;
            while ((byte) GET_BYTE.invokeExact(address + length) != 0) {
                length++;
            }
            return new String(bytes(address, length), StandardCharsets.UTF_8);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Returns a number of 64 bits. */
    public static long number(long address) {
        try {
            return (long) GET_LONG.invokeExact(address);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Returns a copy of some bytes. */
    public static byte[] bytes(long address, int length) {
        byte[] bytes = new byte[length];
        copy(null, address, bytes, ARRAY_BASE, length);
        return bytes;
    }

    /** Writes the first bytes of an array. */
    public static void put(long address, byte[] bytes, int length) {
        copy(bytes, ARRAY_BASE, null, address, length);
    }

    /** Frees the memory of a direct buffer. */
    static void free(ByteBuffer buffer) {
        try {
            FREE.invokeExact(buffer);
        } catch (RuntimeException refused) {
            throw refused;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    private static void copy(@Nullable Object from, long offset, @Nullable Object to, long place, long length) {
        try {
            COPY.invokeExact(from, offset, to, place, length);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }
}
