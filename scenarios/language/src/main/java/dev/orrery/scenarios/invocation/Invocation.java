package dev.orrery.scenarios.invocation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** One execution of a command: the files that it reads, which must not be replaced, and the receiver of its messages about files. */
public final class Invocation {
    private static final ThreadLocal<@Nullable Invocation> CURRENT = new ThreadLocal<>();

    private final List<Path> inputs;
    private final boolean isQuiet;
    private final Consumer<String> messages;
    private final Set<String> reported = new HashSet<>();

    /** Creates an invocation with the input files from its command line. */
    public Invocation(List<Path> inputs, boolean isQuiet, Consumer<String> messages) {
        this.isQuiet = isQuiet;
        this.inputs = new ArrayList<>(inputs);
        this.messages = messages;
    }

    /** Runs the command on this thread, and returns its exit code. */
    public int run(IntSupplier command) {
        Invocation outer = CURRENT.get();
        inputs.addAll(inputs());
        CURRENT.set(this);
        try {
            return command.getAsInt();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Adds an input that is not on the command line, such as a scenario's data file. */
    public static void addInput(Path file) {
        Invocation current = CURRENT.get();
        if (current != null) {
            current.inputs.add(file);
        }
    }

    /** Returns the current command's inputs, which need not exist. */
    public static List<Path> inputs() {
        Invocation current = CURRENT.get();
        return current == null ? List.of() : List.copyOf(current.inputs);
    }

    /**
     * Shows a message to the user, at most once per command.
     *
     * @return false if there is no command, because Orrery is used as a library
     */
    public static boolean report(String message) {
        Invocation current = CURRENT.get();
        if (current != null && current.reported.add(message)) {
            current.messages.accept(message);
        }
        return current != null;
    }

    /** Shows a note, unless the command is quiet. */
    public static void note(String text) {
        Invocation current = CURRENT.get();
        if (current != null && !current.isQuiet) {
            report("note: " + text);
        }
    }
}
