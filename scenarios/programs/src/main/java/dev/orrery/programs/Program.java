package dev.orrery.programs;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.programs.rewrite.ProgramAgent;
import dev.orrery.programs.rewrite.ProgramLoader;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.system.ServerSupplier;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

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
    /** The time after which a supervisor starts a program again that has ended. */
    private static final long RESTART_NANOS = 1_000_000_000;

    /** The time for a clean shutdown, after which a supervisor kills a program. */
    private static final long STOP_NANOS = 30_000_000_000L;

    private static final int MAX_LAST_LINES = 3;
    private static final int MAX_LINE_LENGTH = 300;

    /** The first part of a run, in nanoseconds, in which an exception counts as a mistake in the program or its test: no fault can have caused it yet. */
    private static final long BEGIN_NANOS = 1_000_000_000;

    /** The first line of the stack trace of a failed assertion, which frameworks such as Spring's scheduler catch and log. */
    private static final Pattern FAILED_ASSERTION =
            Pattern.compile("(Caused by: )?(java\\.lang\\.AssertionError|org\\.opentest4j\\.\\w+Error)\\b");

    private final Main main;
    private final boolean isFine;
    private final MachineSettings machine;
    /** The roles that printed lines report, by a part of the line. */
    private final Map<String, String> roles;

    private Program(Main main, boolean isFine, MachineSettings machine, Map<String, String> roles) {
        this.main = main;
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

    /** Returns a program that runs the given main method, which must be a lambda expression that captures only strings and numbers. */
    public static Program server(Main main) {
        ProgramAgent.load();
        return new Program(main, false, MachineSettings.DEFAULT, Map.of());
    }

    /**
     * Returns a copy that can also switch threads between any two field accesses. This finds race conditions within a node, but makes runs
     * slower. By default, a thread runs until it blocks.
     */
    public Program interleaved() {
        return new Program(main, true, machine, roles);
    }

    /** Returns a copy that runs with the given machine settings instead of the defaults. */
    public Program on(MachineSettings other) {
        return new Program(main, isFine, other, roles);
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
        return new Program(main, isFine, machine, more);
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
        return new Running(host, servers);
    }

    static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }

    /** One incarnation of the program. */
    final class Running implements Server {
        private final Host host;
        private final List<NodeId> servers;
        private final ProgramLoader loader = new ProgramLoader(main.getClass().getClassLoader(), isFine);
        private final ProgramMachine machine;
        private @Nullable Throwable failure;
        private String lastLine = "";
        /** The last lines that the program printed, without stack frames. */
        private final Deque<String> lastLines = new ArrayDeque<>();

        /** The last exception that was printed with its stack; null if there was none. */
        @Nullable
        String printedException;

        Running(Host host, List<NodeId> servers) {
            this.host = host;
            this.servers = servers;
            machine = new ProgramMachine(
                    host,
                    servers,
                    Program.this.machine,
                    loader,
                    thrown -> failure = thrown,
                    this::read,
                    status -> host.exit(RESTART_NANOS, "with status " + status + lastLines()));
        }

        /** Looks at a line that the program prints. */
        private void read(String line) {
            roles.forEach((part, role) -> {
                if (line.contains(part)) {
                    host.role(role);
                }
            });
            boolean isFrame = line.startsWith("at ") && line.endsWith(")");
            if (isFrame && !lastLine.startsWith("at ")) {
                printedException = lastLine;
                if (FAILED_ASSERTION.matcher(lastLine).lookingAt()) {
                    throw new IllegalStateException("the program logged a failed assertion: " + lastLine + ", " + line);
                }
            }
            lastLine = line;
            if (!line.startsWith("at ") && !line.startsWith("... ")) {
                lastLines.add(line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "…" : line);
                if (lastLines.size() > MAX_LAST_LINES) {
                    lastLines.remove();
                }
            }
        }

        private String lastLines() {
            return lastLines.isEmpty() ? "" : "; its last lines: \"" + String.join("\", \"", lastLines) + "\"";
        }

        @Override
        public void start() {
            MethodHandle own = loader.here(main);
            machine.volume.load(() -> machine.start(
                    "main",
                    /* isDaemon= */ false,
                    () -> {
                        try {
                            own.invokeWithArguments(host.self().name(), names(servers));
                        } catch (Throwable thrown) {
                            fail(thrown);
                        }
                    }));
        }

        /** Ends the run if the main method throws at the start. A later exception only ends the main thread. */
        private void fail(Throwable thrown) {
            if (machine.threads.monotonic() >= BEGIN_NANOS) {
                machine.hasMainFailed = true;
                machine.threads.handle(Thread.currentThread(), thrown);
                return;
            }
            machine.threads.afterwards(() -> {
                throw new ProgramException(thrown);
            });
        }

        @Override
        public void receive(NodeId from, Message message) {
            machine.network.receive(from, message);
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            receive(from, request);
        }

        @Override
        public boolean beginStop() {
            machine.terminate();
            host.after("SIGKILL", STOP_NANOS, () -> host.exit(0));
            return true;
        }

        @Override
        public void closeSockets() {
            machine.close();
        }

        @Override
        public boolean remain(Host system) {
            machine.network.remain(system);
            return true;
        }

        @Override
        public void refused(NodeId to, Message message) {
            machine.network.refused(to, message);
        }

        @Override
        public void describe(StatePanel panel) {
            machine.threads.describe(panel);
            if (failure != null) {
                panel.highlight("uncaught", String.valueOf(failure));
            }
        }
    }

    /** The report of a main method that threw, which ends the run. */
    private static final class ProgramException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ProgramException(Throwable thrown) {
            super("the program's main method threw " + thrown + cause(thrown), thrown);
        }

        private static String cause(Throwable thrown) {
            Throwable cause = thrown;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return cause == thrown ? "" : ", caused by " + cause;
        }
    }
}
