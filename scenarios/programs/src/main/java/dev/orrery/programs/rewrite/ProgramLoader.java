package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Hooks;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Loads the classes of a program, rewritten, for one incarnation of a node. So each incarnation has static fields of its own, as a process
 * has. Classes of the JDK
 * and of Orrery are shared.
 */
public final class ProgramLoader extends ClassLoader {
    private static final List<String> SHARED = List.of("java.", "dev.orrery.", "org.junit.", "org.jspecify.");

    /** The prefixes of the classes that throw an assertion on behalf of their caller. */
    private static final List<String> ASSERTING =
            List.of("com.google.common.truth.", "org.assertj.", "org.hamcrest.", "org.junit.", "org.testng.");

    /** The prefixes of packages that contain both classes of the JDK and classes of libraries. */
    private static final List<String> MIXED =
            List.of("com.sun.", "javax.", "jdk.", "org.ietf.", "org.w3c.", "org.xml.", "sun.");

    /**
     * Two caches of rewritten classes by original loader: for plain programs, and for interleaved ones. Rewriting takes longer than loading.
     */
    private static final List<Map<ClassLoader, Map<String, Rewritten>>> REWRITTEN =
            List.of(Collections.synchronizedMap(new WeakHashMap<>()), Collections.synchronizedMap(new WeakHashMap<>()));

    private static final ClassStore STORE = new ClassStore(Path.of("target", "orrery-classes"));

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(STORE::save));
    }

    private final Map<String, Rewritten> rewritten;
    /** The names of the loaded classes that are not in a jar, and so are probably the user's own. */
    private final Set<String> own = ConcurrentHashMap.newKeySet();

    private final boolean isFine;
    private final @Nullable ClassLoader application;

    /**
     * Creates a loader that has loaded nothing.
     *
     * @param isFine whether threads may also change between any two accesses to fields
     */
    public ProgramLoader(ClassLoader originals, boolean isFine) {
        this(originals, isFine, null);
    }

    /**
     * Creates a loader that adds classes to an application.
     *
     * @param application the loader of a running application, whose classes take precedence; null for none
     */
    public ProgramLoader(ClassLoader originals, boolean isFine, @Nullable ClassLoader application) {
        super(originals);
        this.application = application;
        this.isFine = isFine;
        rewritten = REWRITTEN.get(isFine ? 1 : 0).computeIfAbsent(originals, first -> new ConcurrentHashMap<>());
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
            return loaded != null ? loaded : findClass(name);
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
        Rewritten found = rewritten.get(name);
        if (found == null) {
            found = rewrite(name);
            rewritten.put(name, found);
        }
        if (CustomLoaderRewriter.isInDirectory(found.source)) {
            own.add(name);
            // Surefire enables assertions only in its own loader.
            setClassAssertionStatus(name, true);
        }
        return defineClass(name, found.bytes, 0, found.bytes.length, found.source);
    }

    /** A rewritten class, and the folder or jar that it comes from. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Rewritten(byte[] bytes, ProtectionDomain source) {}

    @Override
    protected @Nullable String findLibrary(String name) {
        throw Hooks.missingLibrary(name);
    }

    /** Returns a class file as this program runs it. */
    byte[] rewrite(byte[] original) {
        long key = STORE.key(original, isFine);
        byte[] bytes = STORE.find(key);
        if (bytes == null) {
            bytes = ProgramRewriter.rewrite(original, isFine);
            STORE.add(key, bytes);
        }
        return bytes;
    }

    private Rewritten rewrite(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        URL url = getParent().getResource(path);
        if (url == null) {
            throw new ClassNotFoundException(name);
        }
        try (InputStream in = url.openStream()) {
            String folder = url.toString().replace(path, "").replaceFirst("^jar:(.*)!/$", "$1");
            CodeSource source = new CodeSource(URI.create(folder).toURL(), (Certificate[]) null);
            return new Rewritten(rewrite(in.readAllBytes()), new ProtectionDomain(source, null));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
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
        Hooks.beforeUse(owner);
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
