package dev.orrery.programs.hook;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The operations that make a class look newly loaded, although it has served an earlier boot. */
public final class ReusedClasses {
    /** Whether this JVM finds static fields by name, without which classes cannot be reset. */
    public static final boolean IS_SUPPORTED = RawFields.offset(ReusedClasses.class, "IS_SUPPORTED") >= 0;

    /** The fields in which the JDK caches objects of a class's earlier boot, such as enum constants. */
    private static final long[] CACHES = offsets(
            "annotationData",
            "annotationType",
            "cachedConstructor",
            "classValueMap",
            "enumConstantDirectory",
            "enumConstants",
            "reflectionData");

    /** The classes whose frames precede a moved initializer. */
    private static final Set<String> INITIALIZING =
            Set.of(ClassState.class.getName(), ReusedClasses.class.getName(), StaticFields.class.getName());

    private static final long FRAME_METHOD = RawFields.offset(StackTraceElement.class, "methodName");
    private static final long NAME = RawFields.offset(Class.class, "name");
    private static final long LOADER_VALUES = RawFields.offset(ClassLoader.class, "classLoaderValueMap");
    private static final long MODIFIERS = RawFields.offset(Field.class, "modifiers");
    private static final long TRUSTED_FINAL = RawFields.offset(Field.class, "trustedFinal");

    private ReusedClasses() {}

    private static long[] offsets(String... names) {
        long[] offsets = new long[names.length];
        for (int i = 0; i < names.length; i++) {
            offsets[i] = RawFields.offset(Class.class, names[i]);
        }
        return offsets;
    }

    /** Registers a class that has just been defined. */
    public static ClassState add(Class<?> type, Statics statics) {
        return new ClassState(type, statics);
    }

    /** Clears the static fields of a loader's classes, and the JDK's caches for them. */
    public static void reset(ClassLoader loader, List<ClassState> classes) {
        RawFields.clear(loader, LOADER_VALUES, 'L');
        for (ClassState state : classes) {
            state.reset();
            for (long cache : CACHES) {
                if (cache < 0 || RawFields.reference(state.type, cache) != null) {
                    RawFields.clear(state.type, cache, 'L');
                }
            }
            for (Map.Entry<String, Character> field : state.statics.kinds().entrySet()) {
                RawFields.clear(state.type, StaticFields.offset(state.type, field.getKey()), field.getValue());
            }
        }
    }

    /** Returns whether another thread's boot uses a class, so that a finalizer or a test with a leftover object must not initialize it. */
    static boolean isBusyElsewhere(Class<?> type) {
        return type.getClassLoader() instanceof BooleanSupplier busy && busy.getAsBoolean();
    }

    /** Sets the name that programs see for a class. */
    public static void rename(Class<?> type, String name) {
        RawFields.put(type, NAME, 'L', name.intern());
    }

    // --- hooks in the JDK ---

    /** Called where the JDK initializes a class for reflection or a method handle. */
    public static void beforeUse(@Nullable Object type) {
        if (type instanceof Class<?> used && used.getClassLoader() != null) {
            ClassState.beforeUse(used);
        }
    }

    /** Returns the class that {@code Class.forName} finds in this boot, given the class that the JVM has found. */
    public static Class<?> found(Class<?> type, boolean initializes) throws ClassNotFoundException {
        Machine machine = type.getClassLoader() == null ? null : Hooks.current();
        Class<?> current = machine == null ? type : machine.inThisBoot(type);
        if (initializes && current.getClassLoader() != null) {
            ClassState.beforeUse(current);
            if (current != type) {
                try {
                    RawFields.initialize(current);
                } catch (Throwable thrown) {
                    throw (Error) thrown;
                }
            }
        }
        return current;
    }

    /** Returns the class file that {@code Lookup.defineClass} defines beside a class. */
    public static byte[] beforeDefine(Class<?> neighbour, byte[] bytes) {
        Machine machine = Hooks.current();
        return machine == null ? bytes : machine.beforeDefine(neighbour, bytes);
    }

    public static void afterDefine(Class<?> type) {
        Machine machine = Hooks.current();
        if (machine != null) {
            machine.afterDefine(type);
        }
    }

    /** Returns a stack trace as it would be if the JVM had called the static initializers. Netty, for example, checks that it is in an initializer. */
    static StackTraceElement[] filterFrames(StackTraceElement[] stack) {
        List<StackTraceElement> original = new ArrayList<>(stack.length);
        boolean followsHook = false;
        for (StackTraceElement frame : stack) {
            String method = methodName(frame.getMethodName());
            if (!method.equals(frame.getMethodName())) {
                RawFields.put(frame, FRAME_METHOD, 'L', method);
            }
            boolean isHook = INITIALIZING.contains(frame.getClassName()) || method.startsWith(ClassState.ADDED);
            // The guard at the start of a method has no line. The JVM would not have entered that method yet.
            if (!isHook && !(followsHook && frame.getLineNumber() == -1)) {
                original.add(frame);
            }
            followsHook = isHook;
        }
        return original.toArray(new StackTraceElement[0]);
    }

    /** Returns the name that a method has in the original class. */
    public static String methodName(String name) {
        return name.startsWith(ClassState.INITIALIZER) ? "<clinit>" : name;
    }

    /** Hides the methods that rewriting has added. */
    public static Method[] filterMethods(Method[] methods) {
        if (methods.length == 0 || methods[0].getDeclaringClass().getClassLoader() == null) {
            return methods;
        }
        List<Method> original = new ArrayList<>(methods.length);
        for (Method method : methods) {
            if (!method.getName().startsWith(ClassState.ADDED)) {
                original.add(method);
            }
        }
        return original.size() == methods.length ? methods : original.toArray(new Method[0]);
    }

    /** Shows fields as final if they are final in the original class. */
    public static Field[] filterFields(Field[] fields) {
        Class<?> type = fields.length == 0 ? Object.class : fields[0].getDeclaringClass();
        ClassState state = type.getClassLoader() == null ? null : ClassState.find(type);
        if (state != null && state.statics != null) {
            for (Field field : fields) {
                if (state.statics.finals().contains(field.getName())) {
                    RawFields.put(field, MODIFIERS, 'I', field.getModifiers() | Modifier.FINAL);
                    RawFields.put(field, TRUSTED_FINAL, 'Z', true);
                }
            }
        }
        return fields;
    }
}
