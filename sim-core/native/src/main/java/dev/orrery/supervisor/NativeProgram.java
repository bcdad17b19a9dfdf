package dev.orrery.supervisor;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.ServerSupplier;
import dev.orrery.sim.system.SetupException;
import dev.orrery.tcp.Tcp;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An unmodified Linux program that runs as a node, with virtual time, seeded randomness, simulated TCP and the node's disk.
 *
 * <pre>{@code
 * NativeProgram.command("redis-server", "redis.conf").file("redis.conf", "protected-mode no\nappendonly yes")
 * }</pre>
 *
 * <p>Its working directory is {@code /data}, which is on the node's disk. In its arguments, variables and files, {@code {self}} stands for the
 * node's host name and {@code {address}} for its IP address. If the program exits with an error, it restarts after one second. Instances are immutable.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class NativeProgram implements ServerSupplier {
    private static final int SIGTERM = 15;
    private static final List<String> SYSTEM_PATH = List.of("/usr/local/bin", "/usr/bin", "/bin");

    /** Makes OpenSSL ignore the processor's random instructions, which cannot be intercepted. */
    private static final String WITHOUT_RDRAND = "~0x4000000000000000:~0x40000";

    private static final Pattern SIMPLE_COMMAND = Pattern.compile("[\\w./+-]+( [ \\w./+=:,@%{}-]*)?");
    /** After a dollar sign, the same text is a shell variable. */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{(self|address)}");

    private static final Pattern WORD = Pattern.compile("(?<![\\w./+=$-])[\\w/][\\w./+-]{0,250}");
    private static final Set<String> BUILT_IN = Set.of("exec", "exit", "cd", "set", "export", "eval", "wait");

    private final Set<Path> executables = new LinkedHashSet<>();
    private final Set<String> shared = new LinkedHashSet<>();
    private final Set<String> hidden = new LinkedHashSet<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final Map<String, String> files = new TreeMap<>();
    private final Map<String, String> roles = new TreeMap<>();
    private List<String> words = List.of();
    private SortedMap<String, byte[]> prepared = Collections.emptySortedMap();
    /** Everything that the prepared files depend on. */
    private List<?> preparation = List.of();

    private int stopSignal = SIGTERM;
    private boolean isHashingCalls;
    private Service.Restart restart = Service.Restart.AFTER_FAULTS;

    private NativeProgram() {}

    /**
     * Returns a program with its arguments. A name without a slash is looked up in the directories of the system property {@code orrery.path},
     * then on the {@code PATH}, and then where PostgreSQL's packages install.
     *
     * @throws SetupException if the program is not installed, or this machine cannot run native programs
     */
    public static NativeProgram command(String program, String... arguments) {
        Supervisor.usesNamespaces();
        return new NativeProgram()
                .running(program, arguments)
                .environment("HOME", "/data")
                .environment("HOSTNAME", "{self}")
                .environment("LANG", "C.UTF-8")
                .environment("TZ", "UTC")
                .environment("PYTHONUNBUFFERED", "1")
                .environment("OPENSSL_ia32cap", WITHOUT_RDRAND);
    }

    /**
     * Returns a program that {@code /bin/sh} runs. The programs that the script mentions are looked up as for {@link #command}. A script that is a
     * single command with plain arguments is executed directly, so that it receives signals itself.
     */
    public static NativeProgram shell(String script) {
        if (SIMPLE_COMMAND.matcher(script.strip()).matches()) {
            String[] words = script.strip().split(" +", -1);
            if (!BUILT_IN.contains(words[0])) {
                return command(words[0], Arrays.copyOfRange(words, 1, words.length));
            }
        }
        return command("/bin/sh", "-c", script).usingProgramsIn(script);
    }

    /**
     * Returns a warning if this machine lacks a feature that the determinism of native programs relies on; otherwise null.
     * The result is also null if the machine cannot run them at all.
     */
    public static @Nullable String warning() {
        return Supervisor.weaknesses();
    }

    /** Returns a copy that can execute the installed programs that a script mentions. */
    NativeProgram usingProgramsIn(String script) {
        return with(copy -> WORD.matcher(script)
                .results()
                .map(MatchResult::group)
                .distinct()
                .filter(word -> word.startsWith("/") || !word.contains("/"))
                .flatMap(word -> Executables.lookUp(word).stream())
                .forEach(copy::use));
    }

    NativeProgram using(Path executable) {
        return with(copy -> copy.use(executable));
    }

    private void use(Path executable) {
        executables.add(executable);
        shared.addAll(Executables.sharedWith(executable));
    }

    private NativeProgram running(String program, String... arguments) {
        Path executable = Executables.find(program);
        List<String> all = new ArrayList<>(List.of(executable.toString()));
        all.addAll(List.of(arguments));
        return with(copy -> {
            copy.words = all;
            copy.use(executable);
        });
    }

    /** Returns a copy that a shell script starts. The script gets the executable as {@code $0}, followed by its arguments. */
    NativeProgram startedBy(String script) {
        return running(
                "/bin/sh",
                Stream.concat(Stream.of("-c", script), words.stream()).toArray(String[]::new));
    }

    private NativeProgram with(Consumer<NativeProgram> change) {
        NativeProgram copy = new NativeProgram();
        copy.executables.addAll(executables);
        copy.isHashingCalls = isHashingCalls;
        copy.shared.addAll(shared);
        copy.hidden.addAll(hidden);
        copy.environment.putAll(environment);
        copy.files.putAll(files);
        copy.roles.putAll(roles);
        copy.words = words;
        copy.prepared = prepared;
        copy.preparation = preparation;
        copy.stopSignal = stopSignal;
        copy.restart = restart;
        change.accept(copy);
        return copy;
    }

    /** Returns a copy with an environment variable. The program does not inherit the test's variables. */
    public NativeProgram environment(String name, String value) {
        return with(copy -> copy.environment.put(name, value));
    }

    /**
     * Returns a copy with a file that is on the disk before the first boot.
     *
     * @param path relative to the working directory
     */
    public NativeProgram file(String path, String content) {
        Path file = Path.of(StoredFiles.DIRECTORY).resolve(path).normalize();
        if (!file.toString().startsWith(StoredFiles.DIRECTORY)) {
            throw new IllegalArgumentException(
                    "the file '" + path + "' must be inside the working directory: use a path such as app.conf");
        }
        return with(copy -> copy.files.put(file.toString(), content));
    }

    /** Returns a copy with a file in which no placeholders are replaced. */
    NativeProgram verbatimFile(String name, String content) {
        return with(copy -> {
            copy.prepared = new TreeMap<>(prepared);
            copy.prepared.put(StoredFiles.DIRECTORY + name, content.getBytes(StandardCharsets.UTF_8));
            copy.preparation = List.of(preparation, name, content);
        });
    }

    /**
     * Runs a command such as {@code initdb} now, and returns a copy that starts with the resulting files. The command sees the files and variables
     * that were added so far. It runs only once per JVM, and does not depend on the seed.
     *
     * @throws IllegalArgumentException if the command fails
     */
    public NativeProgram preparedBy(String program, String... arguments) {
        NativeProgram command = running(program, arguments);
        List<?> key = List.of(preparation, command.words, command.environment, command.files, command.shared);
        SortedMap<String, byte[]> result = Preparation.filesAfter(command, key);
        return with(copy -> {
            copy.prepared = result;
            copy.preparation = key;
            copy.files.clear();
        });
    }

    /**
     * Returns a copy that detects a server's role from its output, so that a trial's faults can target the role.
     *
     * @param printed a substring of the line that the program prints when it takes this role
     */
    public NativeProgram role(String role, String printed) {
        return with(copy -> copy.roles.put(printed, role));
    }

    /** Returns a copy that may exit with an error at any time. Otherwise, a run does not pass after a crash that no fault explains. */
    @API(status = EXPERIMENTAL, since = "0.4.0")
    public NativeProgram exitsByDesign() {
        return restarting(Service.Restart.ON_FAILURE);
    }

    NativeProgram restarting(Service.Restart policy) {
        return with(copy -> copy.restart = policy);
    }

    /** Returns whether the program has declared that it exits. */
    @API(status = API.Status.INTERNAL)
    public boolean isExitingByDesign() {
        return restart == Service.Restart.ON_FAILURE || restart == Service.Restart.ALWAYS;
    }

    Service.Restart restart() {
        return restart;
    }

    /** Returns a copy that gets another signal than {@code SIGTERM} for a graceful stop, such as 2 for {@code SIGINT}. */
    public NativeProgram stopSignal(int signal) {
        return with(copy -> copy.stopSignal = signal);
    }

    /**
     * Returns a copy that can also read a real file or directory, at its absolute path. By default, a program sees only {@code /usr} and its own
     * installation.
     */
    public NativeProgram readOnly(Path path) {
        if (!Files.exists(path)) {
            throw new IllegalArgumentException(path.toAbsolutePath() + " does not exist");
        }
        return with(copy -> copy.shared.add(path.toAbsolutePath().normalize().toString()));
    }

    /** Returns a copy that does not see a file or directory inside a directory that it can read. The path need not exist yet. */
    NativeProgram hiding(Path path) {
        return with(copy -> copy.hidden.add(path.toString()));
    }

    /** Returns a copy that can read no other real files than these. */
    NativeProgram readingOnly(List<Path> paths) {
        return with(copy -> {
            copy.shared.clear();
            paths.forEach(path -> copy.shared.add(path.toString()));
        });
    }

    /**
     * Returns a copy that reports a hash of its intercepted system calls each time it waits. The digest then covers the calls, so a replay finds
     * the first moment at which two runs differ.
     */
    public NativeProgram hashingCalls() {
        return with(copy -> copy.isHashingCalls = true);
    }

    boolean isHashingCalls() {
        return isHashingCalls;
    }

    /** Returns the version and the hash of each executable that the command mentions, and of the supervisor. */
    public List<Binary> binaries() {
        return Stream.concat(executables.stream().map(Executables::identify), Stream.of(Supervisor.identity()))
                .toList();
    }

    int stopSignal() {
        return stopSignal;
    }

    /** Creates the process of a server. */
    @Override
    public Server create(Host host, List<NodeId> servers) {
        return new NativeProcess(() -> this, host, servers, (lastLines, status) -> {});
    }

    Set<String> sharedPaths() {
        return shared;
    }

    Set<String> hiddenPaths() {
        return hidden;
    }

    Map<String, String> roles() {
        return roles;
    }

    List<String> words(NodeId node) {
        return words.stream().map(word -> expand(word, node)).toList();
    }

    List<String> variables(NodeId node) {
        Map<String, String> all = new TreeMap<>(environment);
        Stream<String> own =
                executables.stream().map(file -> Executables.directory(file).toString());
        // The system's directories come last, so that each name means the program that was looked up.
        all.putIfAbsent(
                "PATH",
                Stream.concat(own.filter(each -> !SYSTEM_PATH.contains(each)), SYSTEM_PATH.stream())
                        .distinct()
                        .collect(Collectors.joining(":")));
        return all.entrySet().stream()
                .map(each -> each.getKey() + "=" + expand(each.getValue(), node))
                .toList();
    }

    SortedMap<String, byte[]> initialFiles(NodeId node) {
        SortedMap<String, byte[]> all = new TreeMap<>(prepared);
        files.forEach((path, content) -> {
            all.put(path, expand(content, node).getBytes(StandardCharsets.UTF_8));
            for (int slash = path.indexOf('/', StoredFiles.DIRECTORY.length());
                    slash > 0;
                    slash = path.indexOf('/', slash + 1)) {
                all.put(path.substring(0, slash + 1), Frame.NOTHING);
            }
        });
        return all;
    }

    private static String expand(String text, NodeId node) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found -> found.group(1).equals("self") ? node.name() : Tcp.hostAddress(node));
    }
}
