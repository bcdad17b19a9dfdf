package dev.orrery.programs.hook;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The methods of maps that call a function of the program. {@link ConcurrentHashMap} does so in a monitor of the JDK, where others that change the map
 * would stop the simulation if the function waits, for example for a connection. Here, a thread waits only if it changes the same key.
 */
// The descriptors are those of Map, without its type parameters.
@SuppressWarnings({"unchecked", "rawtypes", "ReferenceEquality"})
public final class MapCalls {
    private MapCalls() {}

    // A subclass may have methods of its own.
    private static boolean isShared(Map map) {
        return map.getClass() == ConcurrentHashMap.class;
    }

    private static @Nullable Object change(Map map, Object key, UnaryOperator<@Nullable Object> function) {
        Object lock = Hooks.enterKey(map, key);
        try {
            Object old = map.get(key);
            Object next = function.apply(old);
            if (next == null) {
                map.remove(key);
            } else if (next != old) {
                map.put(key, next);
            }
            return next;
        } finally {
            Hooks.exitKey(lock);
        }
    }

    // As the JDK does, without a message.
    private static void requireAll(@Nullable Object... arguments) {
        for (Object argument : arguments) {
            if (argument == null) {
                throw new NullPointerException();
            }
        }
    }

    public static @Nullable Object computeIfAbsent(Map map, Object key, Function function) {
        if (!isShared(map)) {
            return map.computeIfAbsent(key, function);
        }
        requireAll(key, function);
        Object found = map.get(key);
        return found != null ? found : change(map, key, old -> old != null ? old : function.apply(key));
    }

    public static @Nullable Object computeIfPresent(Map map, Object key, BiFunction function) {
        if (!isShared(map)) {
            return map.computeIfPresent(key, function);
        }
        requireAll(key, function);
        return change(map, key, old -> old == null ? null : function.apply(key, old));
    }

    public static @Nullable Object compute(Map map, Object key, BiFunction function) {
        if (!isShared(map)) {
            return map.compute(key, function);
        }
        requireAll(key, function);
        return change(map, key, old -> function.apply(key, old));
    }

    public static @Nullable Object merge(Map map, Object key, Object value, BiFunction function) {
        if (!isShared(map)) {
            return map.merge(key, value, function);
        }
        requireAll(key, value, function);
        return change(map, key, old -> old == null ? value : function.apply(old, value));
    }
}
