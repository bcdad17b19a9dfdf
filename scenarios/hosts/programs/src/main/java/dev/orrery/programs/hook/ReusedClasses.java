package dev.orrery.programs.hook;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reusable classes of one class loader. */
public final class ReusedClasses {
    /** The fields in which the JDK caches objects from a class's earlier boot, such as enum constants and annotations. */
    private static final long[] CACHES = Stream.of(
                    "annotationData",
                    "annotationType",
                    "cachedConstructor",
                    "classValueMap",
                    "enumConstantDirectory",
                    "enumConstants",
                    "reflectionData")
            .mapToLong(field -> RawFields.offset(Class.class, field))
            .toArray();

    /** The field with a loader's proxy classes. */
    private static final long LOADER_CACHE = RawFields.offset(ClassLoader.class, "classLoaderValueMap");

    /** Whether this JDK has the expected caches, and finds static fields by name. Otherwise classes cannot be reset. */
    public static final boolean IS_SUPPORTED = LongStream.of(CACHES).allMatch(offset -> offset >= 0)
            && LOADER_CACHE >= 0
            && RawFields.offset(ReusedClasses.class, "CACHES") >= 0;

    private final List<ClassState> classes = new ArrayList<>();

    private final List<Switch> switches = new ArrayList<>();

    /** A pattern switch, whose call site caches enum constants. */
    private record Switch(MutableCallSite site, MethodHandle bootstrap, List<Object> arguments) {
        void link() {
            try {
                site.setTarget(((CallSite) bootstrap.invokeWithArguments(arguments)).getTarget());
            } catch (Throwable thrown) {
                throw new BootstrapMethodError(thrown);
            }
        }
    }

    /** The thread of the simulation that uses the classes; null between boots. */
    private volatile @Nullable Thread user;

    /** Registers a class that has just been defined. */
    public void add(Class<?> type, Statics statics) {
        IdentityHashes.assign(type);
        classes.add(new ClassState(type, statics, this));
    }

    /** Links a pattern switch with the JDK's bootstrap method, now and at the start of each later boot. */
    public static CallSite linkSwitch(
            MethodHandles.Lookup caller, String name, MethodType type, MethodHandle bootstrap, Object... labels) {
        Switch linked = new Switch(
                new MutableCallSite(type), bootstrap.asFixedArity(), List.<Object>of(caller, name, type, labels));
        linked.link();
        Objects.requireNonNull(ClassState.of(caller.lookupClass()).owner)
                .switches
                .add(linked);
        return linked.site;
    }

    /** Clears the static fields of the classes and the JDK's caches for them, and reserves the classes for the current thread. */
    public void startBoot(ClassLoader loader) {
        user = Thread.currentThread();
        if (!classes.isEmpty()) {
            RawFields.clear(loader, LOADER_CACHE, 'L');
        }
        for (ClassState state : classes) {
            state.reset();
            for (long cache : CACHES) {
                if (RawFields.reference(state.type, cache) != null) {
                    RawFields.clear(state.type, cache, 'L');
                }
            }
            for (Map.Entry<String, Character> field :
                    Objects.requireNonNull(state.statics).kinds().entrySet()) {
                RawFields.clear(state.type, StaticFields.offset(state.type, field.getKey()), field.getValue());
            }
        }
        switches.forEach(Switch::link);
    }

    /** Ends the reservation. */
    public void endBoot() {
        user = null;
    }

    /** Returns whether another thread's simulation uses the classes, so that a test with a leftover object must not initialize them. */
    boolean isBusyElsewhere() {
        Thread thread = user;
        return thread != null && thread != Thread.currentThread();
    }
}
