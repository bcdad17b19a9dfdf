package dev.orrery.sim.network;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Undetected corruption: copies of messages in which one bit of a number, a text or a byte array is flipped, in the message itself, in a
 * record inside it or in a list.
 */
final class BitFlips {
    private static final int BITS_OF_ASCII = 7;

    /** The record classes that were damaged so far. Only used for lookups, so that the hash codes of classes have no effect. */
    private final Map<Class<?>, Shape> shapes = new LinkedHashMap<>();

    /** The accessors of a record class, and its constructor from their values. */
    private record Shape(List<Method> accessors, Constructor<?> constructor) {}

    /**
     * Returns a damaged copy of a message.
     *
     * @param key random key for the choice of the place and the bit
     * @return null if the message has no place to damage, or if its constructor rejects the damaged value, as its receiver
     *     would
     */
    @Nullable
    Message in(Message message, long key) {
        int places = places(message);
        if (places == 0) {
            return null;
        }
        RandomStream random = new RandomStream(key);
        try {
            return (Message) damaged(message, random.below(places), random);
        } catch (InvocationTargetException refused) {
            return null;
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(message + " cannot be copied", impossible);
        }
    }

    private int places(@Nullable Object value) {
        if (isPlace(value)) {
            return 1;
        }
        int places = 0;
        for (Object part : parts(value)) {
            places += places(part);
        }
        return places;
    }

    private static boolean isPlace(@Nullable Object value) {
        return value instanceof Integer
                || value instanceof Long
                || (value instanceof String text && !text.isEmpty())
                || (value instanceof byte[] bytes && bytes.length > 0);
    }

    /** Returns the parts of a record or a list; none for all other values. The id of a node is never damaged. */
    private List<@Nullable Object> parts(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return new ArrayList<>(list);
        }
        List<@Nullable Object> parts = new ArrayList<>();
        if (value instanceof Record && !(value instanceof NodeId)) {
            for (Method accessor : shape(value.getClass()).accessors()) {
                parts.add(read(value, accessor));
            }
        }
        return parts;
    }

    private static @Nullable Object read(Object owner, Method accessor) {
        try {
            return accessor.invoke(owner);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private Shape shape(Class<?> type) {
        return shapes.computeIfAbsent(type, BitFlips::inspect);
    }

    private static Shape inspect(Class<?> type) {
        List<Method> accessors = new ArrayList<>();
        List<Class<?>> types = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            // The record, or what it is nested in, may be private.
            component.getAccessor().setAccessible(true);
            accessors.add(component.getAccessor());
            types.add(component.getType());
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types.toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new Shape(accessors, constructor);
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns a copy of a value with a flipped bit at one of its places. The parts without it are shared. */
    private @Nullable Object damaged(@Nullable Object value, int place, RandomStream random)
            throws ReflectiveOperationException {
        if (value == null || isPlace(value)) {
            return flipped(value, random);
        }
        List<@Nullable Object> parts = parts(value);
        int part = 0;
        int left = place;
        for (int places = places(parts.get(part)); left >= places; places = places(parts.get(part))) {
            left -= places;
            part++;
        }
        parts.set(part, damaged(parts.get(part), left, random));
        // A list may have missing values, which List.copyOf refuses.
        return value instanceof List<?>
                ? Collections.unmodifiableList(parts)
                : shape(value.getClass()).constructor().newInstance(parts.toArray());
    }

    private static @Nullable Object flipped(@Nullable Object value, RandomStream random) {
        return switch (value) {
            case Integer number -> number ^ (1 << random.below(Integer.SIZE));
            case Long number -> number ^ (1L << random.below(Long.SIZE));
            case byte[] bytes -> {
                byte[] copy = bytes.clone();
                copy[random.below(copy.length)] ^= (byte) (1 << random.below(Byte.SIZE));
                yield copy;
            }
            case String text -> {
                char[] copy = text.toCharArray();
                copy[random.below(copy.length)] ^= (char) (1 << random.below(BITS_OF_ASCII));
                yield new String(copy);
            }
            case null, default -> value;
        };
    }
}
