package dev.orrery.programs.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Access to fields by their offsets. Unlike reflection, it reaches final and hidden fields, and loads no classes. The holder of a static field is its
 * class.
 */
final class RawFields {
    private static final MethodHandle OFFSET = unsafe("objectFieldOffset", long.class, Class.class, String.class);
    private static final MethodHandle REFERENCE = unsafe("getReference", Object.class, Object.class, long.class);
    private static final MethodHandle INITIALIZE = unsafe("ensureClassInitialized", void.class, Class.class);

    /** The accessors and the default values, by the first character of a field's descriptor. */
    private static final Map<Character, MethodHandle> GETTERS = new HashMap<>();

    private static final Map<Character, MethodHandle> SETTERS = new HashMap<>();
    private static final Map<Character, @Nullable Object> ZEROS = new HashMap<>();

    static {
        add('Z', "Boolean", boolean.class, false);
        add('B', "Byte", byte.class, (byte) 0);
        add('C', "Char", char.class, (char) 0);
        add('S', "Short", short.class, (short) 0);
        add('I', "Int", int.class, 0);
        add('J', "Long", long.class, 0L);
        add('F', "Float", float.class, 0f);
        add('D', "Double", double.class, 0d);
        add('L', "Reference", Object.class, null);
        add('[', "Reference", Object.class, null);
    }

    private RawFields() {}

    private static void add(char kind, String name, Class<?> type, @Nullable Object zero) {
        GETTERS.put(
                kind,
                unsafe("get".concat(name), type, Object.class, long.class)
                        .asType(MethodType.methodType(Object.class, Object.class, long.class)));
        SETTERS.put(
                kind,
                unsafe("put".concat(name), void.class, Object.class, long.class, type)
                        .asType(MethodType.methodType(void.class, Object.class, long.class, Object.class)));
        ZEROS.put(kind, zero);
    }

    /** Returns a method of the JDK's internal {@code Unsafe}. */
    private static MethodHandle unsafe(String name, Class<?> result, Class<?>... parameters) {
        try {
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            return MethodHandles.lookup()
                    .findVirtual(type, name, MethodType.methodType(result, parameters))
                    .bindTo(type.getMethod("getUnsafe").invoke(null));
        } catch (ReflectiveOperationException other) {
            throw new IllegalStateException(other);
        }
    }

    /** Returns the offset of a field that a class declares; -1 if there is no such field. */
    static long offset(Class<?> type, String name) {
        try {
            return (long) OFFSET.invokeExact(type, name);
        } catch (Throwable missing) {
            return -1;
        }
    }

    static @Nullable Object reference(Object holder, long offset) {
        try {
            return (Object) REFERENCE.invokeExact(holder, offset);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static @Nullable Object get(Object holder, long offset, char kind) {
        try {
            return (Object) Objects.requireNonNull(GETTERS.get(kind)).invokeExact(holder, offset);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static void put(Object holder, long offset, char kind, @Nullable Object value) {
        if (offset < 0) {
            throw new IllegalStateException("this JDK lacks a field of " + holder.getClass());
        }
        try {
            Objects.requireNonNull(SETTERS.get(kind)).invokeExact(holder, offset, value);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static void clear(Object holder, long offset, char kind) {
        put(holder, offset, kind, ZEROS.get(kind));
    }

    /** Lets the JVM link and initialize a class. */
    static void initialize(Class<?> type) {
        try {
            INITIALIZE.invokeExact(type);
        } catch (Error failed) {
            throw failed;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
