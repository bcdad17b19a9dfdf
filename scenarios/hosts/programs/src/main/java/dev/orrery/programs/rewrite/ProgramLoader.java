package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.hook.Reflections;
import dev.orrery.programs.hook.ReusedClasses;
import dev.orrery.programs.hook.Statics;
import dev.orrery.programs.rewrite.RewrittenClasses.Rewritten;
import java.beans.Introspector;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * The loader of a program's rewritten classes. It serves one incarnation of a node at a time, so each incarnation has separate static fields, as a
 * process does. Classes of the JDK and of Orrery are shared.
 */
public final class ProgramLoader extends ClassLoader {
    private static final List<String> SHARED = List.of("java.", "dev.orrery.", "org.junit.", "org.jspecify.");

    /** The prefixes of the classes that throw an assertion on behalf of their caller. */
    private static final List<String> ASSERTING =
            List.of("com.google.common.truth.", "org.assertj.", "org.hamcrest.", "org.junit.", "org.testng.");

    /** The prefixes of packages that contain both classes of the JDK and classes of libraries. */
    private static final List<String> MIXED =
            List.of("com.sun.", "javax.", "jdk.", "org.ietf.", "org.w3c.", "org.xml.", "sun.");

    /** The number of classes that boots may generate before a loader is discarded, because they cannot be unloaded separately. */
    private static final int MAX_GENERATED = 5_000;

    private static final AtomicBoolean REPORTED = new AtomicBoolean();
    private static final Pattern PROXY = Pattern.compile("(.*/)?\\$Proxy\\d+");

    private final RewrittenClasses rewritten;
    /** The names of the loaded classes that are not in a jar, and so are probably the user's own. */
    private final Set<String> own = ConcurrentHashMap.newKeySet();

    private final @Nullable ClassLoader application;

    private final ReusedClasses classes = new ReusedClasses();
    private final GeneratedClasses generated = new GeneratedClasses();
    private int generatedCount;

    /** The first class whose state cannot be reset; null if there is none. */
    private @Nullable String obstacle;

    /** The internal name of the class that this loader expects the JVM to define next. */
    private String announced = "";

    /** Whether the initializer of that class is already moved. */
    private boolean isMoved;

    /**
     * Creates a loader that has loaded nothing.
     *
     * @param isFine whether threads may also change between any two accesses to fields
     * @param application the loader of a running application, whose classes take precedence; null for none
     * @param reuses whether to prepare the classes for later boots
     */
    public ProgramLoader(ClassLoader originals, boolean isFine, @Nullable ClassLoader application, boolean reuses) {
        super(originals);
        this.application = application;
        rewritten = new RewrittenClasses(originals, new RewrittenClasses.Kind(isFine, reuses));
    }

    @SuppressWarnings("ReferenceEquality")
    boolean loads(ClassLoader originals, boolean isFine) {
        return getParent() == originals && rewritten.kind.isFine() == isFine;
    }

    /** Removes all traces of the last boot. */
    void startBoot() {
        classes.startBoot(this);
        generated.startBoot();
        ResourceBundle.clearCache(this);
        if (ModuleLayer.boot().findModule("java.desktop").isPresent()) {
            Introspector.flushCaches();
        }
    }

    /** Returns whether this loader can serve another boot. */
    boolean endBoot() {
        classes.endBoot();
        if (obstacle != null && rewritten.kind.reuses() && REPORTED.compareAndSet(false, true)) {
            System.err.println("orrery: the class " + obstacle.replace('/', '.')
                    + " cannot be reset, so its node loads all classes again for each boot, which is slower");
        }
        return obstacle == null && rewritten.kind.reuses() && generatedCount < MAX_GENERATED;
    }

    private void requireReusable(boolean isReusable, String className) {
        if (!isReusable && obstacle == null) {
            obstacle = className;
        }
    }

    /** Returns the class file to define for a class that the program has generated. */
    public byte[] beforeDefine(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        // Code that the JDK generates for a lambda expression would refer to the class of an earlier boot.
        requireReusable(
                getParent().getResource(reader.getClassName() + ".class") == null
                        && !new String(bytes, StandardCharsets.ISO_8859_1).contains("BootstrapMethods"),
                reader.getClassName());
        byte[] renamed = rewrite(bytes);
        announced = new ClassReader(renamed).getClassName();
        isMoved = false;
        return renamed;
    }

    /** Records a class that the program has generated. */
    public void afterDefine(Class<?> type) {
        generatedCount++;
        generated.add(type);
    }

    /** Returns the class of this boot that has the same name as a class, which an earlier boot may have generated. */
    public Class<?> inThisBoot(Class<?> type) throws ClassNotFoundException {
        return type.getClassLoader() == this && generated.isFromEarlierBoot(type.getName())
                ? generated.find(type.getName())
                : type;
    }

    /** Notes that the JVM defines a class in this loader, and returns whether its initializer is already moved. */
    boolean defines(String name) {
        if (name.equals(announced)) {
            return isMoved;
        }
        generatedCount++;
        // A proxy has a new name in each boot. Any other class could not be defined again.
        requireReusable(PROXY.matcher(name).matches(), name);
        return false;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isShared(name)) {
            return super.loadClass(name, resolve);
        }
        if (application != null && application.getResource(name.replace('.', '/') + ".class") != null) {
            return application.loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? inThisBoot(loaded) : findClass(name);
        }
    }

    /** Returns the context class loader for threads that run this loader's classes. */
    public ClassLoader context() {
        return application == null ? this : application;
    }

    /** Returns whether an assertion is the user's. Libraries also throw and catch such errors, for example to detect features. */
    public boolean isOfUser(AssertionError failed) {
        return Arrays.stream(failed.getStackTrace())
                .limit(1)
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> own.contains(name) || isAsserting(name));
    }

    static boolean isAsserting(String className) {
        return ASSERTING.stream().anyMatch(className::startsWith);
    }

    /** Returns a constant, because the JVM would choose an identity hash code before the seed can, and libraries keep loaders in hash maps. */
    @Override
    @SuppressWarnings("EqualsHashCode") // A loader equals only itself.
    public int hashCode() {
        return 1;
    }

    static boolean isShared(String name) {
        return SHARED.stream().anyMatch(name::startsWith)
                || (MIXED.stream().anyMatch(name::startsWith)
                        && getPlatformClassLoader().getResource(name.replace('.', '/') + ".class") != null);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Rewritten found = rewritten.find(name);
        if (CustomLoaderRewriter.isInDirectory(found.source())) {
            own.add(name);
            // Surefire enables assertions only in its own loader.
            setClassAssertionStatus(name, true);
        }
        Statics statics = found.statics();
        announced = name.replace('.', '/');
        isMoved = statics != null;
        requireReusable(isMoved, name);
        Class<?> type = defineClass(name, found.bytes(), 0, found.bytes().length, found.source());
        if (statics != null) {
            classes.add(type, statics);
        }
        return type;
    }

    /** Finds a resource for {@link Module#getResourceAsStream}, which asks only the loader that has defined a class, and not its parent. */
    @Override
    protected @Nullable URL findResource(@Nullable String module, String name) {
        return module == null ? getParent().getResource(name) : null;
    }

    @Override
    protected @Nullable String findLibrary(String name) {
        throw Hooks.missingLibrary(name);
    }

    /** Returns a class file that does not come from the class path, as this program runs it. */
    public byte[] rewrite(byte[] original) {
        return generated.rename(rewritten.rewrite(original, /* isReusable= */ false));
    }

    /**
     * Returns the code of a lambda expression or method reference, as the classes of this loader have it.
     *
     * @throws IllegalArgumentException if it is anything else, or captures an object that cannot be copied
     */
    public MethodHandle here(Serializable lambda) {
        try {
            Method describe = lambda.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            SerializedLambda code = (SerializedLambda) describe.invoke(lambda);
            Object[] captured = new Object[code.getCapturedArgCount()];
            for (int i = 0; i < captured.length; i++) {
                captured[i] = Values.captured(code.getCapturedArg(i), this);
            }
            return MethodHandles.insertArguments(find(code), 0, captured);
        } catch (ReflectiveOperationException | ClassCastException other) {
            throw new IllegalArgumentException(
                    "a program must be given as a lambda expression or method reference, not as a "
                            + lambda.getClass().getName(),
                    other);
        }
    }

    private MethodHandle find(SerializedLambda code) throws ReflectiveOperationException {
        Class<?> owner = loadClass(code.getImplClass().replace('/', '.'));
        // A method handle would let the JVM initialize the class, and then the initializer could not wait.
        if (Hooks.isSimulated()) {
            Reflections.beforeUse(owner);
        }
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
        MethodType type = MethodType.fromMethodDescriptorString(code.getImplMethodSignature(), this);
        String name = code.getImplMethodName();
        return switch (code.getImplMethodKind()) {
            case MethodHandleInfo.REF_newInvokeSpecial -> lookup.findConstructor(owner, type);
            case MethodHandleInfo.REF_invokeStatic -> lookup.findStatic(owner, name, type);
            default -> lookup.findVirtual(owner, name, type);
        };
    }
}
