package dev.orrery.scenarios.cli;

import java.util.List;
import picocli.CommandLine;

/** The commands of another module, which lists its provider in {@code META-INF/services}. */
public interface CommandProvider {
    /** Returns the classes of the commands, in the order of the help. */
    List<Class<?>> commands();

    /** Adds converters and sections of the help. Only the commands that the arguments need are registered. */
    void configure(CommandLine orrery);
}
