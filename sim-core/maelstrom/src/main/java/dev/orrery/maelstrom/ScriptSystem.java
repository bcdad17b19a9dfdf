package dev.orrery.maelstrom;

import dev.orrery.sim.system.Linux;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SetupException;
import dev.orrery.supervisor.InteractiveProgram;
import dev.orrery.supervisor.NativeProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The system {@code script}: servers that are processes of this machine, such as programs in Python. */
public final class ScriptSystem extends ProgramSystem {
    private static final Option<String> READABLE = Option.text(
            "readable",
            "",
            "Additional files and directories that the program may read, separated by colons. It can"
                    + " always read its own directory, its interpreter and the system directories.");

    /** Creates the system. */
    public ScriptSystem() {
        super(
                "script",
                "Servers that are native Linux programs, or scripts with a #! line, for example in Go or Python. "
                        + PROTOCOL + " Each server is a real process with virtual time and a simulated disk.");
    }

    @Override
    public List<Option<?>> options() {
        return Stream.concat(super.options().stream(), Stream.of(READABLE)).toList();
    }

    @Override
    public @Nullable String doubt(Options options) {
        return NativeProgram.warning();
    }

    private static List<Path> readable(Options options) {
        return ReadablePaths.split(options.get(READABLE)).toList();
    }

    @Override
    void check(Path program, Options options) {
        for (Path path : readable(options)) {
            if (Files.notExists(path)) {
                throw new ProgramException("'readable' lists " + path + ", which does not exist");
            }
        }
        try {
            Linux.require("scripts and native programs");
            interactive(Executable.of(program), List.of(), List.of());
        } catch (SetupException unsupported) {
            throw new ProgramException(unsupported.getMessage() + ". Alternatively, " + WasmProgram.BUILD);
        }
    }

    @Override
    ServerFactory servers(Path program, List<String> arguments, Options options) {
        Executable executable = Executable.of(program);
        InteractiveProgram interactive = interactive(
                executable, arguments, new ReadablePaths(System.getenv()).of(executable, readable(options)));
        return (host, surroundings) -> new ScriptServer(host, interactive, executable.isGo(), surroundings);
    }

    private static InteractiveProgram interactive(Executable program, List<String> arguments, List<Path> readable) {
        Map<String, String> variables = new TreeMap<>(System.getenv());
        // These tell interpreters where their libraries are.
        variables.keySet().removeIf(name -> !name.endsWith("PATH") && !name.endsWith("HOME"));
        return new InteractiveProgram(program.file(), arguments, variables, readable);
    }
}
