package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.ReusedClasses;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The class loaders of processes that have ended. A new process takes such a loader and resets the static state of its classes, which is much faster
 * than loading, verifying and compiling them again. The idea is from VMVM (Bell and Kaiser, ICSE 2014).
 */
public final class LoaderPool {
    /** The system property that turns reuse off if it is {@code false}. */
    private static final String PROPERTY = "orrery.reuse";

    private static final int MAX_IDLE = 16 * Runtime.getRuntime().availableProcessors();

    /** The idle loaders, the most recently used last. */
    private static final List<Idle> IDLE = new ArrayList<>();

    private record Idle(SoftReference<ProgramLoader> loader, String node) {}

    private LoaderPool() {}

    /**
     * Returns a loader whose classes have no static state.
     *
     * @param isFine whether threads may also change between any two accesses to fields
     * @param node the name of the node. The loader of its last boot has the right classes
     */
    public static ProgramLoader take(ClassLoader originals, boolean isFine, String node) {
        ProgramLoader loader = isEnabled() ? find(originals, isFine, node) : null;
        if (loader == null) {
            loader = new ProgramLoader(originals, isFine, null, isEnabled());
        }
        loader.startBoot();
        return loader;
    }

    private static boolean isEnabled() {
        return ReusedClasses.IS_SUPPORTED && !"false".equals(System.getProperty(PROPERTY));
    }

    private static synchronized @Nullable ProgramLoader find(ClassLoader originals, boolean isFine, String node) {
        for (int i = IDLE.size() - 1; i >= 0; i--) {
            ProgramLoader loader = IDLE.get(i).loader.get();
            if (loader != null && IDLE.get(i).node.equals(node) && loader.loads(originals, isFine)) {
                IDLE.remove(i);
                return loader;
            }
        }
        return null;
    }

    /** Takes back the loader of a process that has ended. */
    public static synchronized void release(ProgramLoader loader, String node) {
        if (loader.endBoot()) {
            IDLE.add(new Idle(new SoftReference<>(loader), node));
            if (IDLE.size() > MAX_IDLE) {
                IDLE.remove(0);
            }
        }
    }
}
