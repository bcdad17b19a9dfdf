package dev.orrery.sim.system;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A system whose servers are installed programs. A scenario can give each of its nodes another command. */
public interface NativeSystem extends SystemProvider, SystemHooks {
    /**
     * The settings of a node in a scenario.
     *
     * @param command a shell command; null for the system's own server
     * @param files the content of initial files, by their paths in the working directory
     */
    record Node(String name, @Nullable String command, Map<String, String> files) {}

    /** The process of an installed program. */
    interface Program {
        /** Sets the function that hides the secrets in each line that the program prints. */
        void filterOutput(UnaryOperator<String> filter);
    }

    /** Returns this system for the nodes of a scenario, in order. Use the result to validate options and to create clusters. */
    SystemProvider on(List<Node> nodes);

    @Override
    default boolean runsPrograms() {
        return true;
    }

    /** Returns what is wrong with the path of an initial file, or null. */
    static @Nullable String problemWithFile(String path) {
        return path.matches("[^/\\x00]{1,255}(/[^/\\x00]{1,255}){0,20}") && !("/" + path + "/").matches(".*/\\.\\.?/.*")
                ? null
                : "the file '" + path + "' must be inside the working directory: use a path such as app.conf";
    }
}
