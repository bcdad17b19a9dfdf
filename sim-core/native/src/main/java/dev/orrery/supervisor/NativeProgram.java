package dev.orrery.supervisor;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.system.ServerSupplier;
import dev.orrery.tcp.Tcp;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.apiguardian.api.API;

/**
 * An unmodified Linux program that runs as a node, with virtual time, seeded randomness, simulated TCP and the node's disk.
 *
 * <pre>{@code
 * NativeProgram.command("redis-server", "redis.conf").file("redis.conf", "protected-mode no\nappendonly yes")
 * }</pre>
 *
 * <p>Its working directory is {@code /data}, which is on the node's disk. In its arguments, variables and files, {@code {self}} stands for the
 * node's host name and {@code {address}} for its IP address. If the program exits, it restarts after one second. Instances are immutable.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class NativeProgram implements ServerSupplier {
    private static final int SIGTERM = 15;

    /** Makes OpenSSL ignore the processor's random instructions, which cannot be intercepted. */
    private static final String WITHOUT_RDRAND = "~0x4000000000000000:~0x40000";

    private final List<String> shared = new ArrayList<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final Map<String, String> files = new TreeMap<>();
    private final Map<String, String> roles = new TreeMap<>();
    private List<String> words = List.of();
    private SortedMap<String, byte[]> prepared = Collections.emptySortedMap();
    /** Everything that the prepared files depend on. */
    private List<?> preparation = List.of();

    private int stopSignal = SIGTERM;

    private NativeProgram() {}

    /**
     * Returns a program with its arguments. A name without a slash is looked up in the directories of the system property {@code orrery.path},
     * then on the {@code PATH}, and then where PostgreSQL's packages install.
     *
     * @throws SupervisorUnavailableException if this machine cannot run native programs
     * @throws IllegalArgumentException if the program is not installed
     */
    public static NativeProgram command(String program, String... arguments) {
        Supervisor.requireAvailable();
        NativeProgram first = new NativeProgram().running(program, arguments);
        Path directory = Executables.directory(Path.of(first.words.get(0)));
        return first.environment("PATH", directory + ":/usr/local/bin:/usr/bin:/bin")
                .environment("HOME", "/data")
                .environment("HOSTNAME", "{self}")
                .environment("LANG", "C.UTF-8")
                .environment("TZ", "UTC")
                .environment("OPENSSL_ia32cap", WITHOUT_RDRAND);
    }

    private NativeProgram running(String program, String... arguments) {
        Path executable = Executables.find(program);
        List<String> all = new ArrayList<>(List.of(executable.toString()));
        all.addAll(List.of(arguments));
        return with(copy -> {
            copy.words = all;
            copy.shared.addAll(Executables.sharedWith(executable));
        });
    }

    private NativeProgram with(Consumer<NativeProgram> change) {
        NativeProgram copy = new NativeProgram();
        copy.shared.addAll(shared);
        copy.environment.putAll(environment);
        copy.files.putAll(files);
        copy.roles.putAll(roles);
        copy.words = words;
        copy.prepared = prepared;
        copy.preparation = preparation;
        copy.stopSignal = stopSignal;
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
        List<?> key = List.of(preparation, command.words, command.environment, command.files);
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

    /** Returns a copy that gets another signal than {@code SIGTERM} for a graceful stop, such as 2 for {@code SIGINT}. */
    public NativeProgram stopSignal(int signal) {
        return with(copy -> copy.stopSignal = signal);
    }

    int stopSignal() {
        return stopSignal;
    }

    /** Creates the process of a server. */
    @Override
    public Server create(Host host, List<NodeId> servers) {
        return new NativeProcess(() -> this, host, servers, (lastLines, status) -> {});
    }

    List<String> sharedPaths() {
        return shared;
    }

    Map<String, String> roles() {
        return roles;
    }

    List<String> words(NodeId node) {
        return words.stream().map(word -> expand(word, node)).toList();
    }

    List<String> variables(NodeId node) {
        return environment.entrySet().stream()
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
        return text.replace("{self}", node.name())
                .replace("{address}", Tcp.addressOf(node).getHostAddress());
    }
}
