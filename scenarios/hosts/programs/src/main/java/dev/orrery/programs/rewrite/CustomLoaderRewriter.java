package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.hook.Machine;
import java.lang.instrument.ClassFileTransformer;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * Rewrites the classes of the loaders that a program creates, such as those for plugins. Otherwise they would use the real clock and monitors. It
 * also moves the static initializers that may wait, in all of a program's loaders.
 */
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
        try {
            if (loader instanceof ProgramLoader program
                    && program.defines(name == null ? new ClassReader(bytes).getClassName() : name)) {
                return null;
            }
            byte[] rewritten = loader instanceof ProgramLoader ? bytes : rewrite(loader, bytes);
            if (rewritten != null && (mayWait(rewritten, rewritten, domain) || isListed(name))) {
                return MovedInitializer.rewrite(rewritten);
            }
            return loader instanceof ProgramLoader ? null : rewritten;
        } catch (RuntimeException failed) {
            return JdkRewriter.rejected(name, failed);
        }
    }

    /** Returns whether a class's initializer is expected to block. */
    static boolean mayWait(byte[] rewritten, byte[] withInitializer, ProtectionDomain domain) {
        return WaitingInitializers.isMarked(rewritten)
                || (isInDirectory(domain) && WaitingInitializers.callsOtherClasses(withInitializer));
    }

    private static byte @Nullable [] rewrite(@Nullable ClassLoader loader, byte[] bytes) {
        if (loader == null
                || !Hooks.isKept(loader)
                || loader.getClass().getName().equals(SHARED_LOADER)
                || !(Hooks.getSystemClassLoader() instanceof ProgramLoader program)) {
            return null;
        }
        return program.rewrite(bytes);
    }

    /** Returns whether a class is not in a jar, and so is probably the user's own. */
    static boolean isInDirectory(@Nullable ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        return source != null
                && source.getLocation() != null
                && source.getLocation().getProtocol().equals("file")
                && source.getLocation().getPath().endsWith("/");
    }

    private static boolean isListed(@Nullable String name) {
        Machine machine = Hooks.current();
        return name != null && machine != null && machine.isListed(name.replace('/', '.'));
    }
}
