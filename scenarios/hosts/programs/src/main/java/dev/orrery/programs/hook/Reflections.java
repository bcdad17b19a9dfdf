package dev.orrery.programs.hook;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The hooks in the JDK's reflection code. They make a reusable class look as its original would if it had just been loaded. */
public final class Reflections {
    /** The classes whose frames precede a moved initializer. */
    private static final Set<String> INITIALIZING =
            Set.of(ClassState.class.getName(), Reflections.class.getName(), StaticFields.class.getName());

    private static final long FRAME_METHOD = RawFields.offset(StackTraceElement.class, "methodName");
    private static final long NAME = RawFields.offset(Class.class, "name");
    private static final long MODIFIERS = RawFields.offset(Field.class, "modifiers");
    private static final long TRUSTED_FINAL = RawFields.offset(Field.class, "trustedFinal");

    private Reflections() {}

    /** Sets the name that programs see for a class. */
    public static void rename(Class<?> type, String name) {
        RawFields.put(type, NAME, 'L', name.intern());
    }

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
            RawFields.initialize(current);
        }
        return current;
    }

    /** Returns the class file that {@code Lookup.defineClass} defines beside a class. */
    public static byte[] beforeDefine(Class<?> neighbour, byte[] bytes) {
        Machine machine = Hooks.current();
        return machine == null ? bytes : machine.beforeDefine(neighbour, bytes);
    }

    /** Returns the class file that {@code Lookup.defineHiddenClass} defines beside a class. */
    public static byte[] beforeDefineHidden(Class<?> neighbour, byte[] bytes) {
        Machine machine = Hooks.current();
        return machine == null ? bytes : machine.beforeDefineHidden(neighbour, bytes);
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
