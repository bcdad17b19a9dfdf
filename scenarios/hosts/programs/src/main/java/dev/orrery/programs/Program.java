package dev.orrery.programs;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.programs.rewrite.ProgramAgent;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.system.ServerSupplier;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * An unmodified Java application that runs as a server in a simulation.
 *
 * <pre>{@code
 * trial.servers(3, Program.server((self, servers) -> KvServer.main("7000", self)))
 *      .clients(4, Program.client(KvClient::new))
 * }</pre>
 *
 * <p>Each time a node boots, the program starts from scratch with its own static fields. If all its non-daemon threads end, or if it calls
 * {@code System.exit}, the program is restarted after one second.
 */
@API(status = STABLE, since = "0.2.0")
public final class Program implements ServerSupplier {
    /** The first part of a run, in nanoseconds, in which an exception counts as a mistake in the program or its test: no fault can have caused it yet. */
    private static final long BEGIN_NANOS = 1_000_000_000;

    final ProgramCode code;
    final boolean isFine;
    final boolean isExitingByDesign;
    /** The roles that printed lines report, by a part of the line. */
    final Map<String, String> roles;

    private final MachineSettings machine;

    Program(ProgramCode code) {
        this(code, false, MachineSettings.DEFAULT, Map.of(), false);
        ProgramAgent.load();
    }

    private Program(
            ProgramCode code,
            boolean isFine,
            MachineSettings machine,
            Map<String, String> roles,
            boolean isExitingByDesign) {
        this.isExitingByDesign = isExitingByDesign;
        this.code = code;
        this.isFine = isFine;
        this.machine = machine;
        this.roles = roles;
    }

    /** The main method of a server. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface Main extends Serializable {
        /**
         * Runs the server. This method may return while other threads keep running.
         *
         * @param self host name of this server, such as {@code n1}
         * @param servers host names of all servers
         */
        void run(String self, List<String> servers) throws Exception;
    }

    /** Returns a program that runs the given main method, which must be a lambda expression that captures only plain values. */
    public static Program server(Main main) {
        return new Program(ProgramCode.of(main));
    }

    /** Returns a program that runs a main class of the test's class path. */
    public static Program of(Class<?> main, String... arguments) {
        return new Program(ProgramCode.of(main, List.of(arguments)));
    }

    /** Returns a program that runs a lambda expression, and stays up after it has returned. */
    public static Program of(Node.Action<?> main) {
        return new Program(ProgramCode.staying(main));
    }

    /**
     * Returns a program that runs an executable jar, as {@code java -jar} does.
     *
     * @throws IllegalArgumentException if the jar is missing or has no main class
     */
    public static Program jar(Path jar, String... arguments) {
        return new Program(ProgramCode.of(jar, List.of(arguments)));
    }

    /**
     * Returns a copy that can also switch threads before each access to a field, an array store, or a call of a collection or an atomic variable. This finds race conditions within a node, but makes runs
     * slower. By default, a thread runs until it blocks.
     */
    public Program interleaved() {
        return new Program(code, true, machine, roles, isExitingByDesign);
    }

    /** Returns a copy that runs with the given machine settings instead of the defaults. */
    public Program on(MachineSettings other) {
        return new Program(code, isFine, other, roles, isExitingByDesign);
    }

    /**
     * Returns a copy that detects a server's role from its output, so that faults can target the role. For example, use
     * {@code role("leader", "LEADING")}. The trial must also declare the role.
     *
     * @param role name of the role, such as {@code leader}
     * @param printed a substring of the line that the program prints when it takes this role
     */
    public Program role(String role, String printed) {
        Map<String, String> more = new TreeMap<>(roles);
        more.put(printed, role);
        return new Program(code, isFine, machine, more, isExitingByDesign);
    }

    /** Returns a copy that may exit with an error at any time. Otherwise, a run does not pass after a crash that no fault explains. */
    @API(status = API.Status.EXPERIMENTAL, since = "0.4.0")
    public Program exitsByDesign() {
        return new Program(code, isFine, machine, roles, true);
    }

    /** Returns clients that run ordinary blocking code. */
    public static ProgramClients client(ProgramClients.Factory factory) {
        ProgramAgent.load();
        return new ProgramClients(factory, MachineSettings.DEFAULT);
    }

    /** Creates the process of a server. */
    @Override
    public Server create(Host host, List<NodeId> servers) {
        ProgramAgent.require();
        return new ProgramProcess(this, host, servers, () -> host.clock().monotonic() < BEGIN_NANOS);
    }

    /** Returns the settings of the machine, with the class path of a jar. */
    MachineSettings settings() {
        return code.files().isEmpty()
                ? machine
                : machine.property("java.class.path", code.files().get(0));
    }

    static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }
}
