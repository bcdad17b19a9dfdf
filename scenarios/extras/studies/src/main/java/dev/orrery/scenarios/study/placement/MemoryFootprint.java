package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.ServerList;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory of an object and everything reachable from it, except the list of members, which every placement
 * needs.
 */
final class MemoryFootprint {
    private static final long HEADER = 16;
    private static final long REFERENCE = 4;

    private final IdentityHashMap<Object, Boolean> seen = new IdentityHashMap<>();

    private MemoryFootprint() {}

    /** Returns the size in bytes on a 64-bit virtual machine with compressed references. */
    static long of(Object object) {
        return new MemoryFootprint().walk(object);
    }

    private long walk(@Nullable Object object) {
        if (object == null
                || object instanceof Members
                || object instanceof ServerList
                || object instanceof String
                || object instanceof Enum
                || object.getClass().isSynthetic()) {
            return 0;
        }
        if (seen.put(object, true) != null) {
            return 0;
        }
        if (object instanceof BitSet bits) {
            return 2 * HEADER + bits.size() / Byte.SIZE;
        }
        if (object instanceof Collection<?> elements) {
            return 2 * HEADER
                    + elements.stream()
                            .mapToLong(element -> REFERENCE + walk(element))
                            .sum();
        }
        return object.getClass().isArray() ? array(object) : fields(object);
    }

    private long array(Object array) {
        Class<?> type = array.getClass().getComponentType();
        long size = HEADER + Array.getLength(array) * size(type);
        for (int i = 0; !type.isPrimitive() && i < Array.getLength(array); i++) {
            size += walk(Array.get(array, i));
        }
        return size;
    }

    private long fields(Object object) {
        long size = HEADER;
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    size += size(field.getType());
                    if (!field.getType().isPrimitive()) {
                        field.setAccessible(true);
                        size += walk(value(field, object));
                    }
                }
            }
        }
        return size;
    }

    private static @Nullable Object value(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(field + " was made accessible", impossible);
        }
    }

    private static long size(Class<?> type) {
        if (type == long.class || type == double.class) {
            return Long.BYTES;
        }
        if (type == byte.class || type == boolean.class) {
            return 1;
        }
        return type == short.class || type == char.class ? 2 : REFERENCE;
    }
}
