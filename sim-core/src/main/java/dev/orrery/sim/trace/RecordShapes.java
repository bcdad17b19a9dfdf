package dev.orrery.sim.trace;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A cache of the components of record classes, so that each class is inspected once. */
public final class RecordShapes {
    /** Only used for lookups, so the hash codes of classes, which differ between processes, have no effect. */
    private final Map<Class<?>, Component[]> shapes = new LinkedHashMap<>();

    /** Returns the components of a record class, in the order of their declaration. */
    public Component[] of(Class<?> type) {
        return shapes.computeIfAbsent(type, RecordShapes::inspect);
    }

    private static Component[] inspect(Class<?> type) {
        RecordComponent[] declared = type.getRecordComponents();
        Component[] components = new Component[declared.length];
        for (int i = 0; i < declared.length; i++) {
            Method accessor = declared[i].getAccessor();
            // The record or its enclosing class may be private.
            accessor.setAccessible(true);
            components[i] = new Component(declared[i].getName(), accessor);
        }
        return components;
    }

    /** A component of a record class. */
    public record Component(String name, Method accessor) {
        /** Returns its value in a record. */
        public @Nullable Object of(Object owner) {
            try {
                return accessor.invoke(owner);
            } catch (IllegalAccessException impossible) {
                throw new IllegalStateException(impossible);
            } catch (InvocationTargetException thrown) {
                throw new IllegalStateException(
                        owner.getClass().getSimpleName() + "." + name + " threw", thrown.getCause());
            }
        }
    }
}
