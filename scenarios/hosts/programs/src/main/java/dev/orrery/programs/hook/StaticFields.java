package dev.orrery.programs.hook;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The hooks for static fields. The fields of an interface must be final, and the JIT compiler would keep their values from an earlier boot, so
 * programs read them here.
 */
public final class StaticFields {
    private StaticFields() {}

    /** Initializes the class that declares a field, and returns whether the field must be {@linkplain #read read here}. */
    public static boolean beforeAccess(Class<?> owner, String name) {
        ClassState state = ClassState.find(owner);
        if (state == null ? owner.getClassLoader() == null : state.isReady && !state.hasInterfaceFields) {
            return false;
        }
        Class<?> declaring = declaring(owner, name);
        ClassState.beforeUse(declaring);
        Statics statics = statics(declaring);
        return statics != null && statics.isInterface() && statics.kinds().containsKey(name);
    }

    public static @Nullable Object read(Class<?> owner, String name) {
        Class<?> declaring = declaring(owner, name);
        return RawFields.get(declaring, offset(declaring, name), kind(declaring, name));
    }

    public static void write(@Nullable Object value, Class<?> declaring, String name) {
        RawFields.put(declaring, offset(declaring, name), kind(declaring, name), value);
    }

    static long offset(Class<?> declaring, String name) {
        ClassState state = ClassState.of(declaring);
        Long offset = state.offsets.get(name);
        if (offset == null) {
            offset = RawFields.offset(declaring, name);
            state.offsets.put(name, offset);
        }
        return offset;
    }

    private static @Nullable Statics statics(Class<?> type) {
        ClassState state = ClassState.find(type);
        return state == null ? null : state.statics;
    }

    private static char kind(Class<?> declaring, String name) {
        return Objects.requireNonNull(
                Objects.requireNonNull(statics(declaring)).kinds().get(name));
    }

    private static Class<?> declaring(Class<?> owner, String name) {
        if (ClassState.find(owner) == null && owner.isHidden()) {
            return Objects.requireNonNullElse(resolve(owner, name), owner);
        }
        ClassState state = ClassState.of(owner);
        Class<?> found = state.declaring.get(name);
        if (found == null) {
            found = Objects.requireNonNullElse(resolve(owner, name), owner);
            state.declaring.put(name, found);
        }
        return found;
    }

    /** Finds a field as in section 5.4.3.2 of the JVM specification. */
    private static @Nullable Class<?> resolve(@Nullable Class<?> type, String name) {
        if (type == null || RawFields.offset(type, name) >= 0) {
            return type;
        }
        for (Class<?> each : type.getInterfaces()) {
            Class<?> found = resolve(each, name);
            if (found != null) {
                return found;
            }
        }
        return resolve(type.getSuperclass(), name);
    }
}
