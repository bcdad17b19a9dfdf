package dev.orrery.programs;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The system {@code program}: servers and clients that are ordinary programs, named in a scenario by their classes. */
public final class ProgramSystem implements SystemProvider {
    private static final Option<String> MAIN =
            Option.text("main", "", "Main class of the server, such as com.example.KvServer.");

    private static final Option<String> ARGUMENTS = Option.lines(
            "arguments",
            "Arguments for the main method, separated by spaces. {self} expands to the server's host"
                    + " name, and {servers} to a comma-separated list of all servers' host names.");

    private static final Option<String> CLIENT = Option.text(
            "client",
            "",
            "Class that executes client operations. It must implement"
                    + " dev.orrery.programs.ProgramClients.Calls and have a constructor that takes the list of"
                    + " host names.");

    private static final Option<String> INTERLEAVE = Option.choice(
            "interleave",
            "coarse",
            List.of("coarse", "fine"),
            "Points at which a server can switch threads: coarse (only when a thread waits) or fine"
                    + " (also between any two field accesses).");

    @Override
    public String name() {
        return "program";
    }

    @Override
    public String description() {
        return "An unmodified Java application that uses threads and sockets.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(MAIN, ARGUMENTS, CLIENT, INTERLEAVE);
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        for (Option<String> option : List.of(MAIN, CLIENT)) {
            String name = options.get(option);
            if (name.isEmpty()) {
                return "the option '" + option.name()
                        + "' is missing: specify a class name, such as com.example.KvServer";
            }
            if (ProgramSystem.class.getClassLoader().getResource(name.replace('.', '/') + ".class") == null) {
                return "the class " + name
                        + " is not on the class path; set CLASSPATH to the directory or jar that contains it";
            }
        }
        Class<?> client = find(options.get(CLIENT));
        if (client != null && constructor(client) == null) {
            return "the class " + client.getName()
                    + " must implement dev.orrery.programs.ProgramClients.Calls, and have a constructor that takes"
                    + " a java.util.List of the servers' host names";
        }
        return null;
    }

    /** Returns a class without initializing it; null if something that it needs is missing, which the run reports. */
    private static @Nullable Class<?> find(String name) {
        try {
            return Class.forName(name, false, ProgramSystem.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError missing) {
            return null;
        }
    }

    private static @Nullable Constructor<?> constructor(Class<?> client) {
        return Arrays.stream(client.getDeclaredConstructors())
                .filter(each -> Arrays.equals(each.getParameterTypes(), new Class<?>[] {List.class}))
                .filter(each -> ProgramClients.Calls.class.isAssignableFrom(client))
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<String> operations() {
        return List.of("read", "write", "delete", "cas", "add", "remove", "increment", "enqueue", "dequeue");
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        String main = options.get(MAIN);
        String arguments = options.get(ARGUMENTS).strip();
        String client = options.get(CLIENT);
        List<NodeId> all = List.copyOf(servers);
        Program coarse = new Program(new ProgramCode(
                ProgramSystem.class.getClassLoader(),
                List.of(),
                (loader, self, names) -> ProgramCode.runMain(main, loader, expand(arguments, self, names))));
        Program program = options.get(INTERLEAVE).equals("fine") ? coarse.interleaved() : coarse;
        ProgramClients clients = Program.client(names -> newClient(client, names));
        return new Cluster() {
            @Override
            public Process server(Host host) {
                return program.create(host, all);
            }

            @Override
            public Client client(Host host) {
                return clients.create(host, all);
            }
        };
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, true, Thread.currentThread().getContextClassLoader());
    }

    private static String[] expand(String arguments, String self, List<String> servers) {
        String[] words = arguments.isEmpty() ? new String[0] : arguments.split("[ \n]+", -1);
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace("{self}", self).replace("{servers}", String.join(",", servers));
        }
        return words;
    }

    private static ProgramClients.Calls newClient(String client, List<String> servers) throws Exception {
        Constructor<?> constructor = Objects.requireNonNull(constructor(load(client)));
        constructor.setAccessible(true);
        return (ProgramClients.Calls) Objects.requireNonNull(call(() -> constructor.newInstance(servers)));
    }

    /** Makes a call by reflection, and rethrows the exception of its target. */
    private static @Nullable Object call(Callable<@Nullable Object> reflective) throws Exception {
        try {
            return reflective.call();
        } catch (InvocationTargetException wrapper) {
            if (wrapper.getCause() instanceof Exception thrown) {
                throw thrown;
            }
            throw wrapper;
        }
    }
}
