package dev.orrery.programs;

import java.util.ArrayList;
import java.util.List;

/** The lines that the programs of a test have written down. Programs share it with the test, since it is a class of Orrery. */
public final class Journal {
    private static final List<String> LINES = new ArrayList<>();

    /** An object that outlives a run, like the JDK's own locks. */
    public static final Object SHARED_LOCK = new Object();

    private Journal() {}

    /** Adds a line. */
    public static void add(String line) {
        LINES.add(line);
    }

    /** Returns the number of lines. */
    public static int size() {
        return LINES.size();
    }

    /** Returns all lines, and begins anew. */
    public static List<String> take() {
        List<String> all = List.copyOf(LINES);
        LINES.clear();
        return all;
    }
}
