package dev.orrery.programs.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * The hash codes of objects whose class defines none. The virtual machine draws such a code when it is first asked for it, and keeps it in the header
 * of the object. Here it comes from the seed, so that a {@code HashSet} of connections has the same order in each run.
 */
final class IdentityHashes {
    private static final long MASK = 0x7FFF_FFFF;
    private static final long LOCK_MASK = 3;
    private static final long UNLOCKED = 1;

    private static final MethodHandle GET;
    private static final MethodHandle REPLACE;
    /** The bit position of the hash code in a header; -1 if it is not known for this virtual machine. */
    private static final int SHIFT;

    static {
        try {
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            Object unsafe = lookup.findStatic(type, "getUnsafe", MethodType.methodType(type))
                    .invoke();
            MethodHandle get = lookup.findVirtual(
                            type, "getLong", MethodType.methodType(long.class, Object.class, long.class))
                    .bindTo(unsafe);
            GET = MethodHandles.insertArguments(get, 1, 0L);
            MethodType replacing =
                    MethodType.methodType(boolean.class, Object.class, long.class, long.class, long.class);
            MethodHandle replace =
                    lookup.findVirtual(type, "compareAndSetLong", replacing).bindTo(unsafe);
            MethodHandle replaceHeader = MethodHandles.insertArguments(replace, 1, 0L);
            REPLACE = replaceHeader.asType(replaceHeader.type().changeReturnType(void.class));
            SHIFT = findShift();
        } catch (Throwable other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private IdentityHashes() {}

    private static int findShift() {
        Object hashed = new Object();
        long hash = System.identityHashCode(hashed);
        long header = header(hashed);
        for (int shift = 0; shift < Long.SIZE - Integer.SIZE; shift++) {
            if ((header >>> shift & MASK) == hash) {
                Object fresh = new Object();
                replace(fresh, header(fresh), header(fresh) | hash << shift);
                return System.identityHashCode(fresh) == hash ? shift : -1;
            }
        }
        return -1;
    }

    private static long header(Object object) {
        try {
            return (long) GET.invokeExact(object);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Replaces the header of an object, if it is still the expected one. If not, another thread was faster, and has set the hash code. */
    private static void replace(Object object, long expected, long header) {
        try {
            REPLACE.invokeExact(object, expected, header);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Gives an object a hash code, unless it has one. */
    @SuppressWarnings("ReferenceEquality")
    static void draw(Object object, Machine machine) {
        long header = header(object);
        if ((header >>> SHIFT & MASK) == 0 && (header & LOCK_MASK) == UNLOCKED && SHIFT >= 0) {
            replace(object, header, header | (hash(object, machine) & MASK) << SHIFT);
            ClassLoader loader = object instanceof Module module
                    ? module.getClassLoader()
                    : object.getClass().isHidden() ? object.getClass().getClassLoader() : null;
            if (loader == machine.classLoader()) {
                machine.inherited.add(object);
            }
        }
    }

    /** Gives a new class its hash code, before the JVM can choose a random one that later boots would inherit. */
    static void assign(Class<?> type) {
        long header = header(type);
        if (SHIFT >= 0 && (header >>> SHIFT & MASK) == 0 && (header & LOCK_MASK) == UNLOCKED) {
            replace(type, header, header | Math.max(1, type.getName().hashCode() & MASK) << SHIFT);
        }
    }

    static void erase(Object object) {
        long header = header(object);
        if ((header & LOCK_MASK) == UNLOCKED) {
            replace(object, header, header & ~(MASK << SHIFT));
        }
    }

    /** Returns a hash code that is not 0. Those of classes and constants do not depend on which run used them first. */
    private static int hash(Object object, Machine machine) {
        int hash;
        if (object instanceof Class<?> type) {
            hash = type.getName().hashCode();
        } else if (object instanceof Enum<?> constant) {
            hash = 31 * constant.getDeclaringClass().getName().hashCode()
                    + constant.name().hashCode();
        } else {
            hash = machine.nextHash(object.getClass());
        }
        return (hash & (int) MASK) == 0 ? 1 : hash;
    }
}
