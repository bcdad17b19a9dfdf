package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Hooks;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/** Rewrites the classes of the loaders that a program creates, such as those for plugins. Otherwise they would use the real clock and monitors. */
final class CustomLoaderRewriter implements ClassFileTransformer {
    /** The loader that the JDK creates once for all programs, to call methods by reflection. */
    private static final String SHARED_LOADER = "sun.reflect.misc.MethodUtil";

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            ProtectionDomain domain,
            byte[] bytes) {
        if (loader == null
                || loader instanceof ProgramLoader
                || !Hooks.isKept(loader)
                || loader.getClass().getName().equals(SHARED_LOADER)
                || !(Hooks.getSystemClassLoader() instanceof ProgramLoader program)) {
            return null;
        }
        try {
            return program.rewrite(bytes);
        } catch (RuntimeException failed) {
            // The JVM would ignore an exception and load the original class. It rejects this class file instead.
            System.err.println("orrery: cannot rewrite the class " + name + ": " + failed);
            return new byte[1];
        }
    }
}
