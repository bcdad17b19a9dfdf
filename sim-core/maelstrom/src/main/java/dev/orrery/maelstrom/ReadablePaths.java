package dev.orrery.maelstrom;

import static java.util.function.Predicate.not;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files and folders that a script needs to read: its own, and installed software. They never include a whole home or temporary folder. */
final class ReadablePaths {
    private static final String SYSTEM = "/bin:/gnu/store:/lib:/lib64:/nix/store:/opt:/sbin:/snap:/usr:/var/lib/gems";

    /** The entries of {@code /etc} that belong to the dynamic loader and to language runtimes. The others describe the real machine. */
    private static final Pattern CONFIGURATION =
            Pattern.compile("alternatives|crypto-policies|ld[.-].*|(dotnet|erlang|java|mono|perl|php|python|ruby).*");

    /** The variables that name folders of libraries. */
    private static final List<String> LIBRARIES = List.of(
            "CLASSPATH",
            "GEM_HOME",
            "GEM_PATH",
            "JAVA_HOME",
            "LD_LIBRARY_PATH",
            "NODE_PATH",
            "PYTHONHOME",
            "PYTHONPATH");

    /** The parts of an installation beside its folder {@code bin}. The whole may be a folder such as {@code ~/.local}, which also holds data. */
    private static final List<String> INSTALLED = List.of("conf", "lib", "lib64", "libexec", "pyvenv.cfg");

    /** The places in a home for the packages of a user. */
    private static final List<String> USER_PACKAGES = List.of(".gem/ruby", ".local/lib", ".local/share/gem/ruby");

    /** The files that Node.js looks for in all folders above a script. */
    private static final List<String> PACKAGES = List.of("node_modules", "package.json");

    private final Map<String, String> environment;
    private final Path home;

    ReadablePaths(Map<String, String> environment) {
        this.environment = environment;
        home = real(Path.of(environment.getOrDefault("HOME", System.getProperty("user.home", "/"))));
    }

    /** Returns the paths in a text that separates them by colons. */
    static Stream<Path> split(String paths) {
        return Stream.of(paths.split(":", -1)).filter(path -> !path.isEmpty()).map(Path::of);
    }

    /**
     * Returns the paths for a program, each after its parents and after the target of its link.
     *
     * @param allowed further paths that the user has specified
     */
    List<Path> of(Executable program, List<Path> allowed) {
        List<String> interpreter = program.interpreter();
        List<Path> paths = new ArrayList<>(split(SYSTEM).toList());
        Stream.of(Objects.requireNonNullElse(new File("/etc").list(), new String[0]))
                .filter(CONFIGURATION.asMatchPredicate())
                .forEach(name -> paths.add(Path.of("/etc", name)));
        LIBRARIES.stream().flatMap(this::variable).forEach(paths::add);
        USER_PACKAGES.stream().map(home::resolve).forEach(paths::add);
        variable("PATH").flatMap(ReadablePaths::installation).forEach(paths::add);
        // The interpreter of a virtual environment is a link to another installation.
        interpreter.stream()
                .filter(word -> !word.startsWith("-"))
                .limit(interpreter.stream().anyMatch(word -> word.endsWith("/env")) ? 2 : 1)
                .flatMap(word -> word.startsWith("/")
                        ? Stream.of(Path.of(word))
                        : variable("PATH").map(folder -> folder.resolve(word)))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .flatMap(file -> Stream.of(file, real(file)))
                .flatMap(file -> Stream.concat(Stream.of(file), installation(parent(file))))
                .forEach(paths::add);
        paths.addAll(project(real(program.file())));
        paths.add(program.file());
        paths.removeIf(path -> Files.notExists(path) || isShared(real(path)));
        // The node has its own /tmp, so only the entries of the real one can be added.
        allowed.stream()
                .flatMap(path -> isShared(real(path)) ? entries(path) : Stream.of(path))
                .forEach(paths::add);
        return Stream.concat(
                        paths.stream().map(ReadablePaths::real).sorted(),
                        paths.stream()
                                .map(path -> path.toAbsolutePath().normalize())
                                .sorted())
                .distinct()
                .toList();
    }

    private static Stream<Path> entries(Path directory) {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                .map(directory::resolve);
    }

    /** Returns the absolute paths in a variable. A relative one begins in the working directory of the server. */
    private Stream<Path> variable(String name) {
        return split(environment.getOrDefault(name, "")).filter(Path::isAbsolute);
    }

    /** Returns the paths that the commands in a folder need. The shims of pyenv, rbenv and asdf start any version that lies beside them. */
    private static Stream<Path> installation(Path commands) {
        return commands.endsWith("shims")
                ? Stream.of(parent(commands))
                : Stream.concat(Stream.of(commands), INSTALLED.stream().map(commands::resolveSibling));
    }

    /** Returns the folder of a script; in a shared one, only the files of the script's language. */
    private List<Path> project(Path script) {
        Path folder = parent(script);
        List<Path> paths = new ArrayList<>(List.of(script, folder));
        for (Path above = folder; above != null; above = above.getParent()) {
            PACKAGES.stream()
                    .map(above::resolve)
                    .filter(not(Files::isSymbolicLink))
                    .forEach(paths::add);
        }
        String name = String.valueOf(script.getFileName());
        if (isShared(folder) && name.contains(".")) {
            String extension = name.substring(name.lastIndexOf('.'));
            entries(folder)
                    .filter(file -> file.toString().endsWith(extension))
                    .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .forEach(paths::add);
        }
        return paths;
    }

    /** Returns whether a directory holds unrelated files, or has the same name as a directory of the node. */
    private boolean isShared(Path folder) {
        return home.startsWith(folder)
                || List.of("/tmp", "/data").contains(folder.toString())
                || real(Path.of(System.getProperty("java.io.tmpdir"))).startsWith(folder);
    }

    private static Path parent(Path path) {
        return Objects.requireNonNullElse(path.getParent(), path);
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath();
        }
    }
}
