package dev.orrery.programs.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The initialization of a program's class in the current boot. An initializer that was moved into an ordinary method runs here, as in section 12.4.2
 * of the language specification, so it can wait and can run again in the next boot.
 */
public final class ClassState {
    /** The prefix of the methods that rewriting adds to a class. */
    public static final String ADDED = "orrery$";

    static final String INITIALIZER = ADDED + "initialize$";

    /** A field of {@code Class} that only hidden classes use. It is faster than a map, and needs no hash code, which a program could see. */
    private static final long SLOT = RawFields.offset(Class.class, "classData");

    private static final MethodHandle PIN = continuation("pin");
    private static final MethodHandle UNPIN = continuation("unpin");

    /** The names of the classes that are not reusable but have a moved initializer, in any run so far. */
    private static final Set<String> MOVED = ConcurrentHashMap.newKeySet();

    final Class<?> type;

    /** Null if the class is not reusable. */
    final @Nullable Statics statics;

    /** Whether the class is or inherits from a reusable interface with static fields. */
    final boolean hasInterfaceFields;

    /** The classes that declare the static fields that were accessed through this class, by field name. */
    final Map<String, Class<?>> declaring = new ConcurrentHashMap<>();

    final Map<String, Long> offsets = new ConcurrentHashMap<>();

    /** Whether no moved initializer has to run before the class is used. */
    boolean isReady;

    final @Nullable ReusedClasses owner;
    private @Nullable Thread initializer;

    /** The description of what the initializer threw; null if it did not fail. */
    private @Nullable String failure;

    private @Nullable MethodHandle body;

    /** Attaches the state to a class. */
    ClassState(Class<?> type, @Nullable Statics statics, @Nullable ReusedClasses owner) {
        this.type = type;
        this.owner = owner;
        this.statics = statics;
        boolean inherits = type.getSuperclass() != null && hasInterfaceFields(type.getSuperclass());
        for (Class<?> each : type.getInterfaces()) {
            inherits |= hasInterfaceFields(each);
        }
        hasInterfaceFields = inherits
                || (statics != null && statics.isInterface() && !statics.kinds().isEmpty());
        RawFields.put(type, SLOT, 'L', this);
    }

    private static boolean hasInterfaceFields(Class<?> type) {
        return isOfProgram(type) && of(type).hasInterfaceFields;
    }

    private static MethodHandle continuation(String method) {
        try {
            return MethodHandles.lookup()
                    .findStatic(
                            Class.forName("jdk.internal.vm.Continuation"), method, MethodType.methodType(void.class));
        } catch (ReflectiveOperationException other) {
            throw new IllegalStateException(other);
        }
    }

    static boolean isOfProgram(Class<?> type) {
        return type.getClassLoader() != null && !type.isHidden();
    }

    /** Returns the state of a class; null if it has none yet. */
    static @Nullable ClassState find(Class<?> type) {
        return RawFields.reference(type, SLOT) instanceof ClassState state ? state : null;
    }

    static ClassState of(Class<?> type) {
        ClassState state = find(type);
        return state == null ? new ClassState(type, null, null) : state;
    }

    /** Returns the name of the method with a class's moved initializer. It contains the class name, so that a lookup never finds a superclass's method. */
    public static String movedInitializer(String name) {
        return INITIALIZER.concat(name.replace('.', '_').replace('/', '_'));
    }

    /** Records that a class with this name has a moved initializer, although it is not reusable. */
    public static void addMovedInitializer(String name) {
        MOVED.add(name);
    }

    /** Runs the moved initializers of a class and its supertypes, or waits for the thread that runs them. */
    public static void beforeUse(Class<?> type) {
        ClassState state = find(type);
        if (state == null ? isOfProgram(type) : !state.isReady) {
            of(type).initialize();
        }
    }

    /** Returns the thread that runs the initializer; null if none does. */
    public @Nullable Thread initializer() {
        return initializer;
    }

    void reset() {
        isReady = false;
        failure = null;
        initializer = null;
    }

    private void initialize() {
        Machine machine = Hooks.current();
        if (statics == null && !MOVED.contains(type.getName())) {
            isReady = initializeSuperclass();
        } else if (initializer != null || failure != null) {
            if (machine != null) {
                machine.awaitInitializer(this);
            }
            if (failure != null) {
                NoClassDefFoundError error =
                        new NoClassDefFoundError("Could not initialize class ".concat(type.getName()));
                error.initCause(new ExceptionInInitializerError(failure));
                throw error;
            }
        } else if (machine != null || (owner != null && !owner.isBusyElsewhere())) {
            run(machine);
        }
    }

    /** Returns whether the superclass is ready afterwards. */
    private boolean initializeSuperclass() {
        Class<?> parent = type.getSuperclass();
        if (parent == null || !isOfProgram(parent)) {
            return true;
        }
        beforeUse(parent);
        return of(parent).isReady;
    }

    private static void initializeInterfaces(Class<?> type) {
        for (Class<?> each : type.getInterfaces()) {
            if (isOfProgram(each)) {
                initializeInterfaces(each);
                Statics known = of(each).statics;
                if (known != null && known.hasDefaults()) {
                    beforeUse(each);
                }
            }
        }
    }

    private void run(@Nullable Machine machine) {
        initializer = Thread.currentThread();
        try {
            initializeSuperclass();
            if (!type.isInterface()) {
                initializeInterfaces(type);
            }
            RawFields.initialize(type);
            if (statics == null || statics.hasInitializer()) {
                invoke(machine == null || statics == null || statics.mayWait() || machine.isListed(type.getName()));
            }
            isReady = true;
        } catch (Throwable thrown) {
            failure = "Exception " + thrown + " [in thread \""
                    + Thread.currentThread().getName() + "\"]";
            throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
        } finally {
            initializer = null;
            if (machine != null) {
                machine.initialized(this);
            }
        }
    }

    /** Runs the initializer. Most initializers are not preempted, because other threads could need the class where they cannot wait. */
    private void invoke(boolean mayWait) throws Throwable {
        if (body == null) {
            try {
                body = MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                        .findStatic(type, movedInitializer(type.getName()), MethodType.methodType(void.class));
            } catch (NoSuchMethodException onlyOfAnotherClassWithThisName) {
                return;
            }
        }
        if (!mayWait) {
            PIN.invokeExact();
        }
        try {
            body.invokeExact();
        } finally {
            if (!mayWait) {
                UNPIN.invokeExact();
            }
        }
    }
}
