package dev.orrery.maelstrom;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The system {@code script}: servers that are processes of this machine, such as programs in Python. */
public final class ScriptSystem extends ProgramSystem {
    private static final Option<String> READABLE = Option.text(
            "readable",
            "",
            "Additional files and directories that the program may read, separated by colons. It can"
                    + " always read its own directory, its interpreter and the system directories.");

    /** The folder for the files of all runs of this process, which is deleted at its end; null before the first run. */
    private static @Nullable Path work;

    /** Creates the system. */
    public ScriptSystem() {
        super(
                "script",
                "Servers in Python or another scripting language with a #! line, and native programs"
                        + " that load glibc. " + PROTOCOL
                        + " Each server is a real process that has no network access and can write only to its own"
                        + " directory.");
    }

    @Override
    public List<Option<?>> options() {
        return Stream.concat(super.options().stream(), Stream.of(READABLE)).toList();
    }

    @Override
    public @Nullable String doubt(Options options) {
        return libraryName() == null || Sandbox.limitsFiles()
                ? null
                : "this Linux kernel does not support Landlock, so the script can read and write your"
                        + " files; run only scripts that you trust, or use Linux 5.13 or later with Landlock"
                        + " enabled";
    }

    /** Returns the name of the library for this machine; null if there is none. */
    private static @Nullable String libraryName() {
        boolean isLinux = System.getProperty("os.name", "").equals("Linux");
        return switch (isLinux ? System.getProperty("os.arch", "") : "") {
            case "amd64", "x86_64" -> "clock-x86_64.so";
            case "aarch64" -> "clock-aarch64.so";
            default -> null;
        };
    }

    private static synchronized Path work() {
        if (work == null) {
            try {
                Path created = Folders.createIn(Path.of(System.getProperty("java.io.tmpdir")), "orrery-scripts");
                Runtime.getRuntime().addShutdownHook(new Thread(() -> Folders.delete(created)));
                work = created;
            } catch (IOException full) {
                throw new UncheckedIOException("cannot create a temporary directory", full);
            }
        }
        return work;
    }

    /** Returns the library that programs load first. */
    static synchronized Path library() {
        String name = Objects.requireNonNull(libraryName());
        Path library = work().resolve(name);
        if (Files.notExists(library)) {
            try (InputStream in = ScriptSystem.class.getResourceAsStream(name)) {
                if (in == null) {
                    throw new IllegalStateException(name + " is missing from the class path");
                }
                Files.copy(in, library);
            } catch (IOException full) {
                throw new UncheckedIOException("cannot write " + library, full);
            }
        }
        return library;
    }

    private static List<Path> readable(Options options) {
        return ReadablePaths.split(options.get(READABLE)).toList();
    }

    @Override
    void check(Path program, Options options) {
        Executable.of(program);
        if (libraryName() == null) {
            throw new ProgramException(
                    "scripts run only on Linux with x86-64 or arm64; compile the program to WebAssembly");
        }
        for (Path path : readable(options)) {
            if (Files.notExists(path)) {
                throw new ProgramException("'readable' lists " + path + ", which does not exist");
            }
        }
    }

    @Override
    ServerFactory servers(Path program, List<String> arguments, Options options) {
        List<String> command = new ArrayList<>(List.of(program.toAbsolutePath().toString()));
        command.addAll(arguments);
        List<Path> readable = new ArrayList<>(readable(options));
        readable.addAll(new ReadablePaths(System.getenv()).of(Executable.of(program)));
        Sandbox sandbox = new Sandbox(command, readable);
        Path run;
        try {
            run = Folders.createIn(work(), "run");
        } catch (IOException full) {
            throw new UncheckedIOException("cannot create a directory for the servers", full);
        }
        return (host, surroundings) -> new ScriptServer(host, sandbox, folder(run, host), surroundings);
    }

    private static Path folder(Path run, Host host) {
        NodeId node = host.self();
        try {
            return Files.createDirectories(run.resolve(node.name()));
        } catch (IOException full) {
            throw new UncheckedIOException("cannot create a directory for " + node, full);
        }
    }
}
