package dev.orrery.programs;

import java.lang.reflect.Method;

/** A way to define a class as Guice does. It is a class of Orrery, because the agent opens the JDK only to those. */
public final class Definitions {
    private Definitions() {}

    /** Defines a class in a loader without giving its name. */
    public static Class<?> define(ClassLoader loader, byte[] bytes) throws ReflectiveOperationException {
        Method define =
                ClassLoader.class.getDeclaredMethod("defineClass", String.class, byte[].class, int.class, int.class);
        define.setAccessible(true);
        return (Class<?>) define.invoke(loader, null, bytes, 0, bytes.length);
    }
}
