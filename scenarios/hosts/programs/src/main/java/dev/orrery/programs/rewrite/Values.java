package dev.orrery.programs.rewrite;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies values between a test and a program, each of which has its own copy of every class outside the JDK. */
public final class Values {
    private static final int MAX_DEPTH = 100;

    private final ClassLoader target;

    private Values(ClassLoader target) {
        this.target = target;
    }

    /**
     * Returns a copy of a value that consists of the classes of a loader. Objects of the JDK other than collections are not copied.
     *
     * @throws IllegalArgumentException if the value contains an object that cannot be copied
     */
    public static @Nullable Object copy(@Nullable Object value, ClassLoader target) {
        try {
            return new Values(target).copy(value, 0);
        } catch (ReflectiveOperationException | IOException failed) {
            throw new IllegalArgumentException("cannot copy a value between the test and a node: " + failed, failed);
        }
    }

    /** Returns a value that a lambda expression has captured. An object of the JDK stays shared with the test, unless it must be copied. */
    static @Nullable Object captured(@Nullable Object value, ClassLoader target) {
        return isShared(value, 0) ? value : copy(value, target);
    }

    private static boolean isShared(@Nullable Object value, int depth) {
        if (value == null || depth > MAX_DEPTH) {
            return true;
        }
        Class<?> type = value.getClass();
        while (type.isArray()) {
            type = type.getComponentType();
        }
        return (type.isPrimitive() || ProgramLoader.isShared(type.getName()))
                && parts(value).allMatch(part -> isShared(part, depth + 1));
    }

    private static Stream<?> parts(Object value) {
        if (value instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        } else if (value instanceof Collection<?> all) {
            return all.stream();
        } else if (value instanceof Object[] all) {
            return Arrays.stream(all);
        }
        return value instanceof Optional<?> optional ? optional.stream() : Stream.empty();
    }

    private @Nullable Object copy(@Nullable Object value, int depth) throws ReflectiveOperationException, IOException {
        if (value == null) {
            return null;
        } else if (depth > MAX_DEPTH) {
            throw new IOException("it contains itself, or is nested more than " + MAX_DEPTH + " levels deep");
        } else if (value.getClass().isArray()) {
            Object array = Array.newInstance(type(value.getClass().getComponentType()), Array.getLength(value));
            for (int i = 0; i < Array.getLength(value); i++) {
                Array.set(array, i, copy(Array.get(value, i), depth + 1));
            }
            return array;
        } else if (value instanceof Throwable) {
            return serialized(value);
        } else if (ProgramLoader.isShared(value.getClass().getName())) {
            return contents(value, depth);
        } else if (value instanceof Enum<?> constant) {
            return Arrays.stream(type(constant.getDeclaringClass()).getEnumConstants())
                    .filter(each -> ((Enum<?>) each).name().equals(constant.name()))
                    .findFirst()
                    .orElseThrow();
        } else if (value instanceof Record) {
            return record(value, depth);
        } else if (value instanceof Serializable) {
            return serialized(value);
        } else if (value instanceof Map || value instanceof Collection) {
            return contents(value, depth);
        }
        throw new IllegalArgumentException("cannot pass a " + value.getClass().getName()
                + " between the test and a node, because each has its own classes. Pass objects of the JDK, records,"
                + " enums or Serializable objects. Keep other objects in static fields, and if the lambda expression"
                + " uses an instance member of the test, make that member static");
    }

    /** Copies a container into a plain one of the same kind, and returns any other object itself. */
    private Object contents(Object value, int depth) throws ReflectiveOperationException, IOException {
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> copy =
                    map instanceof SortedMap<?, ?> sorted && sorted.comparator() == null
                            ? new TreeMap<>()
                            : new LinkedHashMap<>();
            for (Map.Entry<?, ?> each : map.entrySet()) {
                copy.put(copy(each.getKey(), depth + 1), copy(each.getValue(), depth + 1));
            }
            return copy;
        } else if (value instanceof Collection<?> all) {
            Collection<@Nullable Object> copy = emptyLike(all);
            for (Object each : all) {
                copy.add(copy(each, depth + 1));
            }
            return copy;
        }
        return value instanceof Optional<?> optional
                ? Optional.ofNullable(copy(optional.orElse(null), depth + 1))
                : value;
    }

    private static Collection<@Nullable Object> emptyLike(Collection<?> all) {
        if (all instanceof Set) {
            return all instanceof SortedSet<?> sorted && sorted.comparator() == null
                    ? new TreeSet<>()
                    : new LinkedHashSet<>();
        }
        return all instanceof Queue && !(all instanceof List) ? new ArrayDeque<>() : new ArrayList<>();
    }

    private Object record(Object value, int depth) throws ReflectiveOperationException, IOException {
        List<Class<?>> types = new ArrayList<>();
        List<@Nullable Object> parts = new ArrayList<>();
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            Field field = value.getClass().getDeclaredField(component.getName());
            field.setAccessible(true);
            types.add(type(component.getType()));
            parts.add(copy(field.get(value), depth + 1));
        }
        Constructor<?> constructor = type(value.getClass()).getDeclaredConstructor(types.toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(parts.toArray());
    }

    private Class<?> type(Class<?> other) throws ClassNotFoundException {
        return other.isPrimitive() ? other : Class.forName(other.getName(), false, target);
    }

    private Object serialized(Object value) throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        // Classes are passed beside the stream, because rewriting can change a class's default serialVersionUID.
        Deque<Class<?>> classes = new ArrayDeque<>();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes) {
            @Override
            protected void writeClassDescriptor(ObjectStreamClass described) {
                classes.add(described.forClass());
            }
        }) {
            out.writeObject(value);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {
            @Override
            protected ObjectStreamClass readClassDescriptor() throws ClassNotFoundException {
                return ObjectStreamClass.lookupAny(type(classes.remove()));
            }

            @Override
            protected Class<?> resolveClass(ObjectStreamClass described) {
                return described.forClass();
            }
        }) {
            return in.readObject();
        }
    }
}
