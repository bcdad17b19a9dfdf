package dev.orrery.programs;

import dev.orrery.programs.rewrite.LoaderPool;
import dev.orrery.programs.rewrite.ProgramLoader;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.node.StatePanel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One incarnation of a {@link Program}. */
final class ProgramProcess implements Server {
    /** The time after which a supervisor starts a program again that has ended. */
    private static final long RESTART_NANOS = 1_000_000_000;

    /** The time for a clean shutdown, after which a supervisor kills a program. */
    static final long STOP_NANOS = 30_000_000_000L;

    private static final int MAX_LAST_LINES = 3;
    private static final int MAX_LINE_LENGTH = 300;

    /** The first line of the stack trace of a failed assertion, which frameworks such as Spring's scheduler catch and log. */
    private static final Pattern FAILED_ASSERTION =
            Pattern.compile("(Caused by: )?(java\\.lang\\.AssertionError|org\\.opentest4j\\.\\w+Error)\\b");

    final ProgramMachine machine;
    private final Program program;
    private final Host host;
    private final List<NodeId> servers;
    private final BooleanSupplier isBeforeFaults;
    private final ProgramLoader loader;
    /** The last lines that the program printed, without stack frames. */
    private final Deque<String> lastLines = new ArrayDeque<>();

    private @Nullable Throwable failure;
    private String lastLine = "";
    /** Null until the main thread has started to run. */
    private @Nullable Thread main;

    private @Nullable ProgramLoader testCode;
    private boolean isStopping;

    /** Receives the status if the program exits without being asked to. */
    IntConsumer exited = status -> {};

    /** The last exception that was printed with its stack; null if there was none. */
    @Nullable
    String printedException;

    /**
     * Creates a process that has not started.
     *
     * @param isBeforeFaults tells whether no fault can have occurred yet, so that an exception in the main method is a mistake
     */
    ProgramProcess(Program program, Host host, List<NodeId> servers, BooleanSupplier isBeforeFaults) {
        this.program = program;
        this.host = host;
        this.servers = servers;
        this.isBeforeFaults = isBeforeFaults;
        loader = LoaderPool.take(
                program.code.classes(), program.isFine, host.self().name());
        machine = new ProgramMachine(
                host, servers, program.settings(), loader, thrown -> failure = thrown, this::read, this::exit);
        machine.files.share(program.code.files());
    }

    private void exit(int status) {
        if (!isStopping) {
            exited.accept(status);
        }
        host.exit(RESTART_NANOS, status, program.isExitingByDesign, lastLines());
    }

    /** Looks at a line that the program prints. */
    private void read(String line) {
        program.roles.forEach((part, role) -> {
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
        machine.volume.load(() -> machine.start(
                "main",
                /* isDaemon= */ false,
                () -> {
                    main = Thread.currentThread();
                    try {
                        program.code.entry().run(loader, host.self().name(), Program.names(servers));
                    } catch (Throwable thrown) {
                        fail(thrown);
                    }
                }));
    }

    /** Ends the run if the main method throws before any fault. A later exception only ends the main thread. */
    private void fail(Throwable thrown) {
        if (thrown instanceof AssertionError || program.isExitingByDesign || !isBeforeFaults.getAsBoolean()) {
            machine.hasMainFailed = true;
            machine.threads.handle(Thread.currentThread(), thrown);
            return;
        }
        machine.threads.afterwards(() -> {
            throw new ProgramException(thrown);
        });
    }

    /** Returns whether the main thread has started to run. */
    boolean hasStarted() {
        return main != null;
    }

    /**
     * Returns the loader with which this process runs code of a test. If the program comes from a jar, that code uses the application's classes,
     * which a launcher such as Spring Boot's may have loaded, and the test's classes where the application has none.
     */
    ProgramLoader loaderFor(ClassLoader test) {
        if (program.code.files().isEmpty()) {
            return loader;
        }
        if (testCode == null) {
            ClassLoader application = main == null ? null : main.getContextClassLoader();
            testCode = new ProgramLoader(
                    test, program.isFine, application == null ? loader : application, /* reuses= */ false);
        }
        return testCode;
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
        isStopping = true;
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
    public void dispose() {
        machine.dispose();
    }

    @Override
    public void describe(StatePanel panel) {
        machine.threads.describe(panel);
        if (failure != null) {
            panel.highlight("uncaught", String.valueOf(failure));
        }
    }

    /** The report of a main method that threw, which ends the run. */
    private static final class ProgramException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ProgramException(Throwable thrown) {
            super("the program's main method threw " + thrown + cause(thrown), thrown);
        }

        @SuppressWarnings("ReferenceEquality")
        private static String cause(Throwable thrown) {
            Throwable cause = thrown;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return cause == thrown ? "" : ", caused by " + cause;
        }
    }
}
