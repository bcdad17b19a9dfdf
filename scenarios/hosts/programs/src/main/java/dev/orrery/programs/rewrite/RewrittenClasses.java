package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Statics;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The rewritten classes of a class path. They are cached, because rewriting takes longer than loading. */
final class RewrittenClasses {
    private static final Map<ClassLoader, Map<Kind, Map<String, Rewritten>>> CACHES =
            Collections.synchronizedMap(new WeakHashMap<>());

    private static final ClassStore STORE = new ClassStore(Path.of("target", "orrery-classes"));

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(STORE::save));
    }

    /**
     * A kind of rewriting.
     *
     * @param isFine whether threads may also change between any two accesses to fields
     * @param reuses whether classes are prepared for later boots
     */
    record Kind(boolean isFine, boolean reuses) {}

    /** A rewritten class with its directory or jar. Its static state is null if it is not reusable. */
    @SuppressWarnings("ArrayRecordComponent")
    record Rewritten(
            byte[] bytes, ProtectionDomain source, @Nullable Statics statics) {}

    final Kind kind;
    private final ClassLoader originals;
    private final Map<String, Rewritten> cache;

    RewrittenClasses(ClassLoader originals, Kind kind) {
        this.originals = originals;
        this.kind = kind;
        cache = CACHES.computeIfAbsent(originals, first -> new ConcurrentHashMap<>())
                .computeIfAbsent(kind, first -> new ConcurrentHashMap<>());
    }

    Rewritten find(String name) throws ClassNotFoundException {
        Rewritten found = cache.get(name);
        if (found == null) {
            found = read(name);
            cache.put(name, found);
        }
        return found;
    }

    private Rewritten read(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        URL url = originals.getResource(path);
        if (url == null) {
            throw new ClassNotFoundException(name);
        }
        try (InputStream in = url.openStream()) {
            // A multi-release jar has some of its classes in a directory for the JDK's version.
            String folder =
                    url.toString().replace(path, "").replaceFirst("^jar:(.*)!/(META-INF/versions/\\d+/)?$", "$1");
            ProtectionDomain source =
                    new ProtectionDomain(new CodeSource(URI.create(folder).toURL(), (Certificate[]) null), null);
            byte[] original = in.readAllBytes();
            ReusableClass scan = ReusableClass.of(original);
            if (!kind.reuses || !scan.isReusable()) {
                return new Rewritten(rewrite(original, /* isReusable= */ false), source, null);
            }
            byte[] bytes = rewrite(original, /* isReusable= */ true);
            return new Rewritten(bytes, source, scan.statics(CustomLoaderRewriter.mayWait(bytes, original, source)));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    byte[] rewrite(byte[] original, boolean isReusable) {
        long key = STORE.key(original, (kind.isFine ? 1 : 0) + (isReusable ? 2 : 0));
        byte[] bytes = STORE.find(key);
        if (bytes == null) {
            bytes = ProgramRewriter.rewrite(original, kind.isFine, isReusable);
            STORE.add(key, bytes);
        }
        return bytes;
    }
}
