package dev.orrery.programs.file;

import dev.orrery.programs.file.Volume.Entry;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The objects of the JDK in which native methods describe files and file systems. */
public final class Structures {
    private static final int DEVICE_MODE = 0x2000;
    private static final int DIRECTORY_MODE = 0x4000;
    private static final int FILE_MODE = 0x8000;
    private static final int LINK_MODE = 0xA000;
    static final long SPACE_BYTES = 1L << 40;
    static final long BLOCK_BYTES = 4_096;
    private static final long NANOS = 1_000_000_000;

    private Structures() {}

    /** Describes the only file system. */
    static int mount(@Nullable String folder, Object into) {
        if (folder == null) {
            return -1;
        }
        set(into, "dir", folder.getBytes(StandardCharsets.UTF_8));
        set(into, "name", "disk".getBytes(StandardCharsets.UTF_8));
        set(into, "fstype", "ext4".getBytes(StandardCharsets.UTF_8));
        set(into, "opts", "rw".getBytes(StandardCharsets.UTF_8));
        return 0;
    }

    /** Sets a field of an object of the JDK, also if it is private. */
    public static void set(Object target, String field, Object value) {
        try {
            Field found = target.getClass().getDeclaredField(field);
            found.setAccessible(true);
            found.set(target, found.getType() == int.class ? (Object) ((Number) value).intValue() : value);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static @Nullable Object attributes(Entry entry, Object into, @Nullable Object result) {
        int kind = entry.isDirectory ? DIRECTORY_MODE : entry.target != null ? LINK_MODE : FILE_MODE;
        set(into, "st_mode", (entry.isNullDevice ? DEVICE_MODE : kind) | entry.permissions);
        set(into, "st_ino", entry.number);
        set(into, "st_nlink", 1);
        set(into, "st_size", entry.isDirectory ? BLOCK_BYTES : (long) entry.length());
        for (String time : List.of("st_atime", "st_mtime", "st_ctime", "st_birthtime")) {
            set(into, time + "_sec", Math.floorDiv(entry.modifiedNanos, NANOS));
            if (!time.equals("st_birthtime")) {
                set(into, time + "_nsec", Math.floorMod(entry.modifiedNanos, NANOS));
            }
        }
        return result;
    }

    static @Nullable Object space(Object into) {
        set(into, "f_frsize", BLOCK_BYTES);
        for (String field : List.of("f_blocks", "f_bfree", "f_bavail")) {
            set(into, field, SPACE_BYTES / BLOCK_BYTES);
        }
        return null;
    }
}
