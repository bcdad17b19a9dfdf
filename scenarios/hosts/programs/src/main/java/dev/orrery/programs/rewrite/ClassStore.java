package dev.orrery.programs.rewrite;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The rewritten classes of the last run of a build, on its disk: to rewrite them takes longer than to load them. */
final class ClassStore {
    /** The classes that decide how others are rewritten. */
    private static final List<String> REWRITERS = List.of(
            "CaughtErrors",
            "ClassUses",
            "WaitingInitializers",
            "WaitingInitializers$1",
            "HookCalls",
            "MonitorHooks",
            "MonitoredMethod",
            "MovedInitializer",
            "MovedInitializer$1",
            "ReusableClass",
            "StaticAccesses",
            "StaticAccesses$1",
            "ProgramRewriter",
            "ProgramRewriter$Monitors",
            "ProgramRewriter$MonitorCalls");

    private final Path file;
    private final long version;
    private final Map<Long, byte[]> known = new HashMap<>();
    private final Map<Long, byte[]> used = new ConcurrentHashMap<>();
    private volatile boolean isChanged;

    /** Reads a file, if there is one. */
    ClassStore(Path file) {
        this.file = file;
        long hash = 0;
        try {
            for (String name : REWRITERS) {
                try (InputStream in = ClassStore.class.getResourceAsStream(name + ".class")) {
                    hash = 31 * hash + (in == null ? 0 : hash(in.readAllBytes()));
                }
            }
            if (Files.exists(file)) {
                try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
                    for (int left = in.readInt(); left > 0; left--) {
                        long key = in.readLong();
                        known.put(key, in.readNBytes(in.readInt()));
                    }
                }
            }
        } catch (IOException unreadable) {
            // Then the classes are rewritten again.
            known.clear();
        }
        version = hash;
    }

    private static long hash(byte[] bytes) {
        long hash = 1;
        for (byte each : bytes) {
            hash = 0x100000001B3L * (hash ^ each);
        }
        return hash;
    }

    /** Returns the key of a class, which changes with the class and with the rewriter. */
    long key(byte[] original, int kindOfRewriting) {
        return 31 * hash(original) + version + kindOfRewriting;
    }

    /** Returns a rewritten class; null if it is not there. */
    byte @Nullable [] find(long key) {
        byte[] found = used.getOrDefault(key, known.get(key));
        if (found != null) {
            used.put(key, found);
        }
        return found;
    }

    void add(long key, byte[] rewritten) {
        used.put(key, rewritten);
        isChanged = true;
    }

    /** Writes the classes that this process has used, if the folder exists and some of them are new. */
    void save() {
        Path folder = file.toAbsolutePath().getParent();
        if (!isChanged || folder == null || !Files.isDirectory(folder)) {
            return;
        }
        try {
            Path next = Files.createTempFile(folder, "classes", null);
            try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(next)))) {
                out.writeInt(used.size());
                for (Map.Entry<Long, byte[]> each : used.entrySet()) {
                    out.writeLong(each.getKey());
                    out.writeInt(each.getValue().length);
                    out.write(each.getValue());
                }
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException unwritable) {
            System.err.println("orrery: cannot cache rewritten classes for the next run: " + unwritable);
        }
    }
}
