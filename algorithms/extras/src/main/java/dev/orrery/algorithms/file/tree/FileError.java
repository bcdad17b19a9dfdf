package dev.orrery.algorithms.file.tree;

import dev.orrery.sim.history.Keyword;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The reasons for which a file system refuses an operation, with the names of POSIX. */
public enum FileError {
    ENOENT("There is no such file or directory."),
    EEXIST("The name already exists."),
    ENOTDIR("A directory is needed, but this is a file."),
    EISDIR("A file is needed, but this is a directory."),
    ENOTEMPTY("The directory is not empty."),
    EINVAL("A directory cannot be moved into its own subtree, '.' cannot be removed, and an offset cannot be"
            + " negative."),
    EBUSY("Another client has the file open for writing (a killed client keeps it until its lease expires). Or the"
            + " name is the root, '.' or '..', which cannot be moved or replaced."),
    ENAMETOOLONG("A name has more than 255 bytes, or a path more than 4,095."),
    EBADF("The descriptor is not open."),
    ESTALE("The file was removed, or its writer was unresponsive for longer than its lease and has lost the file.");

    private final String text = name().toLowerCase(Locale.ROOT);
    private final String description;

    FileError(String description) {
        this.description = description;
    }

    /** Returns all names in lower case with their descriptions, in order. */
    public static Map<String, String> descriptions() {
        Map<String, String> descriptions = new LinkedHashMap<>();
        for (FileError error : values()) {
            descriptions.put(error.text, error.description);
        }
        return descriptions;
    }

    /** Returns the name in lower case, such as {@code enoent}. */
    public String text() {
        return text;
    }

    /** Returns the answer of a refused operation in a history, such as {@code :enoent}. */
    public Keyword keyword() {
        return new Keyword(text);
    }
}
