package dev.orrery.algorithms.file.tree;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A path as Linux reads it. A relative path begins at the root, too.
 *
 * @param directories the components before the last, possibly {@code .} or {@code ..}
 * @param last the last component; empty if the path is the root
 * @param endsWithSlash whether a slash follows the last component, which must then be a directory
 */
public record FilePath(List<String> directories, String last, boolean endsWithSlash) {
    private static final int MAX_PATH_BYTES = 4095;
    private static final int MAX_NAME_BYTES = 255;

    /** Keeps a copy of the list. */
    public FilePath {
        directories = List.copyOf(directories);
    }

    /** Returns the reason why no file can have this path; null if there is none. */
    public static @Nullable FileError error(String text) {
        if (text.isEmpty()) {
            return FileError.ENOENT;
        }
        if (text.indexOf('\0') >= 0) {
            return FileError.EINVAL;
        }
        return bytes(text) > MAX_PATH_BYTES ? FileError.ENAMETOOLONG : null;
    }

    /** Splits a path. */
    public static FilePath of(String text) {
        List<String> components = new ArrayList<>();
        int from = 0;
        while (from < text.length()) {
            int slash = text.indexOf('/', from);
            int to = slash < 0 ? text.length() : slash;
            if (from < to) {
                components.add(text.substring(from, to));
            }
            from = to + 1;
        }
        if (components.isEmpty()) {
            return new FilePath(List.of(), "", false);
        }
        String last = components.remove(components.size() - 1);
        return new FilePath(components, last, text.endsWith("/"));
    }

    /** Returns whether the last component names an entry of a directory, and not the root, {@code .} or {@code ..}. */
    public boolean namesEntry() {
        return !last.isEmpty() && !last.equals(".") && !last.equals("..");
    }

    /** Returns whether a name is too long. */
    public static boolean isTooLong(String name) {
        return name.length() > MAX_NAME_BYTES / 4 && bytes(name) > MAX_NAME_BYTES;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
