package dev.orrery.programs.file;

import java.io.IOException;
import java.util.Map;

/** An error of the operating system, by its number on Linux. */
final class Errno extends IOException {
    private static final long serialVersionUID = 1;

    static final int NO_SUCH_FILE = 2;
    static final int FAILED = 5;
    static final int TRY_AGAIN = 11;
    static final int BAD_DESCRIPTOR = 9;
    static final int NO_PERMISSION = 13;
    static final int EXISTS = 17;
    static final int NOT_A_DIRECTORY = 20;
    static final int IS_A_DIRECTORY = 21;
    static final int INVALID = 22;
    static final int FULL = 28;
    static final int READ_ONLY = 30;
    static final int NAME_TOO_LONG = 36;
    static final int NOT_EMPTY = 39;
    static final int TOO_MANY_LINKS = 40;
    static final int NOT_SUPPORTED = 95;

    private static final Map<Integer, String> TEXTS = Map.ofEntries(
            Map.entry(NO_SUCH_FILE, "No such file or directory"),
            Map.entry(FAILED, "Input/output error"),
            Map.entry(TRY_AGAIN, "Resource temporarily unavailable"),
            Map.entry(BAD_DESCRIPTOR, "Bad file descriptor"),
            Map.entry(NO_PERMISSION, "Permission denied"),
            Map.entry(EXISTS, "File exists"),
            Map.entry(NOT_A_DIRECTORY, "Not a directory"),
            Map.entry(IS_A_DIRECTORY, "Is a directory"),
            Map.entry(INVALID, "Invalid argument"),
            Map.entry(FULL, "No space left on device"),
            Map.entry(READ_ONLY, "Read-only file system"),
            Map.entry(NAME_TOO_LONG, "File name too long"),
            Map.entry(NOT_EMPTY, "Directory not empty"),
            Map.entry(TOO_MANY_LINKS, "Too many levels of symbolic links"),
            Map.entry(NOT_SUPPORTED, "Operation not supported"));

    private final int number;

    Errno(int number) {
        super(TEXTS.get(number));
        this.number = number;
    }

    int number() {
        return number;
    }
}
