package dev.orrery.sim.history.file;

import dev.orrery.sim.history.Keyword;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads operations on locks and semaphores as Jepsen's tests of Hazelcast record them. The input of {@code acquire} and {@code release}
 * is a unique text, and the answer is a map such as {@code {:client "n1" :fence 5 :uid "3f…"}}. The lock belongs to this client,
 * independent of the process. A fence of 0 or less means that there is none.
 */
final class HazelcastLocks {
    private HazelcastLocks() {}

    /** Returns whether this is an operation on locks. */
    static boolean isOf(@Nullable String f) {
        return "acquire".equals(f) || "release".equals(f);
    }

    /** Returns the input: a number of permits, or null. */
    static @Nullable Object input(@Nullable Object value) {
        return value instanceof String ? null : value;
    }

    /** Returns the answer: the fence of a map or null; a value that is not such a map is returned like an input. */
    static @Nullable Object answer(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> map) || (in(map, "client") == null && in(map, "fence") == null)) {
            return input(value);
        }
        return in(map, "fence") instanceof Long fence && fence > 0 ? fence : null;
    }

    /** Returns the client named by the answer, or by the {@code debug} field of an operation without an answer; null if none is. */
    static @Nullable Object client(RecordedEvent event) {
        Object named = event.payload(true) instanceof Map<?, ?> value ? in(value, "client") : null;
        return named == null && event.get("debug") instanceof Map<?, ?> beside ? in(beside, "client") : named;
    }

    /** Returns a value by its key, which is a keyword in EDN and a string in JSON. */
    private static @Nullable Object in(Map<?, ?> map, String name) {
        Object value = map.get(new Keyword(name));
        return value == null ? map.get(name) : value;
    }
}
