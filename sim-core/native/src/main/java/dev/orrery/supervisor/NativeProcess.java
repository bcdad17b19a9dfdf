package dev.orrery.supervisor;

import dev.orrery.sim.fault.ConnectionReset;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.service.ServiceHost;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.ProgramStoppedException;
import dev.orrery.supervisor.Frame.Kind;
import dev.orrery.tcp.Datagram;
import dev.orrery.tcp.Tcp;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One boot of a {@link NativeProgram}. Virtual time stands still while the program runs, and the program stands still at all other times. */
public final class NativeProcess implements Server, NativeSystem.Program {
    private static final long RESTART_NANOS = 1_000_000_000;

    private static final long STOP_NANOS = 30_000_000_000L;

    /** Some programs take a monotonic time near 0 for "never". */
    private static final long MIN_UPTIME_NANOS = 1_000_000_000_000L;

    /** The system property with the seconds after which a program that does not wait is reported. */
    private static final String LOOP_SECONDS = "orrery.loopSeconds";

    private static final int DEFAULT_LOOP_SECONDS = 10;

    private final Supplier<NativeProgram> program;
    private final Host host;
    private final List<NodeId> nodes;
    private final ObjIntConsumer<String> exited;
    private final long wallOrigin;
    private final long uptime;
    private final Tcp tcp;
    private final Streams streams;
    private final NodeFiles files;
    final Console console;
    final MissingPaths missing = new MissingPaths();
    private final Timer deadline;
    private final Timer change;
    private final Set<String> refusals = new TreeSet<>();

    /** Null unless the program is an {@link InteractiveProgram}. */
    InteractiveProgram.@Nullable Terminal terminal;

    /** The service of each node that is one of several replicas. It is the node's role, and a host name for all replicas. */
    Map<String, String> replicas = Map.of();

    private final ByteArrayOutputStream input = new ByteArrayOutputStream();

    /** Null before the boot and after the end. */
    private @Nullable Supervisor supervisor;

    /** Whether the program has been started, and is not inside {@link #advance}. */
    private boolean isIdle;

    private boolean hasNews;
    private boolean isStopping;
    private int knownNodes;

    /**
     * Creates the process of a node.
     *
     * @param program returns the program, from the node's first event on
     * @param nodes the nodes that have names; the list may grow during the run
     * @param exited receives the end of a message with the last lines, and the status, if the program exits without being asked to
     */
    public NativeProcess(
            Supplier<NativeProgram> program, Host host, List<NodeId> nodes, ObjIntConsumer<String> exited) {
        this(program, host, nodes, ServiceHost.START_NANOS, exited);
    }

    NativeProcess(
            Supplier<NativeProgram> program,
            Host host,
            List<NodeId> nodes,
            long startNanos,
            ObjIntConsumer<String> exited) {
        this.program = program;
        this.host = host;
        this.nodes = nodes;
        this.exited = exited;
        // Programs seed their timeouts from the clock. With equal clocks, etcd's nodes never elect a leader.
        wallOrigin = startNanos + host.random().below(ServiceHost.MAX_CLOCK_OFFSET_NANOS);
        uptime = MIN_UPTIME_NANOS + host.random().below(MIN_UPTIME_NANOS);
        files = new NodeFiles(host, () -> wallOrigin + host.clock().wall(), this::sendFile);
        console = new Console(host, program.get().roles());
        deadline = host.timer("deadline", () -> advance(/* isDue= */ true));
        change = host.timer("sockets", () -> advance(/* isDue= */ false));
        tcp = new Tcp(
                host,
                () -> host.clock().monotonic(),
                host.random(),
                nodes,
                host.self().name()) {
            @Override
            public void changed() {
                // A connection has timed out.
                if (isIdle) {
                    change.set(0);
                }
            }
        };
        streams = new Streams(tcp, this::send);
    }

    @Override
    public void filterOutput(UnaryOperator<String> filter) {
        console.filter = filter;
    }

    @Override
    public void start() {
        // Not immediately, because the nodes that the program connects to may not exist yet.
        host.after("boot", 0, this::boot);
    }

    private void boot() {
        supervisor = Supervisor.start();
        String name = host.self().name();
        if (replicas.containsKey(name)) {
            host.role(replicas.get(name));
        }
        if (terminal != null) {
            send(Frame.of(Kind.INTERACTIVE, terminal.isNonBlocking() ? 1 : 0, 0));
        }
        program.get().sharedPaths().forEach(path -> send(Frame.of(Kind.SHARE, path)));
        program.get().hiddenPaths().forEach(path -> send(Frame.of(Kind.HIDE, path)));
        program.get().words(host.self()).forEach(word -> send(Frame.of(Kind.ARGUMENT, word)));
        program.get().variables(host.self()).forEach(variable -> send(Frame.of(Kind.VARIABLE, variable)));
        int loopSeconds = Integer.getInteger(LOOP_SECONDS, DEFAULT_LOOP_SECONDS);
        send(new Frame(Kind.BOOT, loopSeconds, host.random().next(), Streams.number(tcp.localHost()), bytes(name)));
        if (!replicas.isEmpty()) {
            // Without this, a name resolves only to its first address.
            files.put("/etc/host.conf", "multi on\n");
        }
        files.boot(program.get().initialFiles(host.self()), () -> {
            isIdle = true;
            advance(/* isDue= */ true);
        });
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void sendFile(Frame frame, byte[] content) {
        if (supervisor != null) {
            supervisor.send(frame, content);
        }
    }

    private void send(Frame frame) {
        if (supervisor != null) {
            supervisor.send(frame);
            hasNews = true;
        }
    }

    /** Queues bytes for the standard input of an {@link InteractiveProgram}. */
    public void input(byte[] bytes) {
        input.writeBytes(bytes);
        hasNews = true;
    }

    /** Lets the program read the queued input. */
    public void deliverInput() {
        advance(/* isDue= */ false);
    }

    /** Lets the program run until it has handled all news, and its deadline if that is due. */
    private void advance(boolean isDue) {
        hasNews |= isDue;
        if (!isIdle) {
            return;
        }
        isIdle = false;
        if (knownNodes < nodes.size() || knownNodes == 0) {
            knownNodes = Math.max(1, nodes.size());
            files.put("/etc/hosts", tcp.hosts() + serviceHosts());
        }
        streams.exchange();
        while (hasNews && supervisor != null) {
            if (input.size() > 0) {
                supervisor.send(Frame.of(Kind.BYTES, 0, 0), input.toByteArray());
                input.reset();
            }
            supervisor.send(
                    new Frame(Kind.GO, 0, monotonic(), wallOrigin + host.clock().wall(), Frame.NOTHING));
            hasNews = false;
            Frame last = supervisor.receive();
            for (; last.type() != Kind.IDLE && last.type() != Kind.EXITED; last = supervisor.receive()) {
                handle(last);
                // A kill at a crash point ends the node in the middle of its turn.
                if (supervisor == null) {
                    return;
                }
            }
            if (program.get().isHashingCalls()) {
                host.note("system-calls", "hash", last.second());
            }
            streams.exchange();
            if (supervisor == null) {
                return;
            }
            if (terminal != null) {
                if (last.type() == Kind.EXITED) {
                    throw terminal.exited(last.id());
                }
                terminal.stopped(last.id() == 1);
            }
            if (last.type() == Kind.EXITED) {
                exit(last.id());
            } else if (last.first() == Long.MAX_VALUE) {
                deadline.cancel();
            } else {
                deadline.set(Math.max(1, last.first() - monotonic()));
            }
        }
        isIdle = supervisor != null;
    }

    private String serviceHosts() {
        return nodes.stream()
                .filter(node -> replicas.containsKey(node.name()))
                .map(node -> Tcp.hostAddress(node) + " " + replicas.get(node.name()) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns whether the program has started, and has not been asked to stop. */
    boolean isRunning() {
        return isIdle && !isStopping;
    }

    /** Returns the sockets on which the program listens. */
    public List<Tcp.Listener> listeners() {
        return tcp.listeners();
    }

    private long monotonic() {
        return uptime + host.clock().monotonic();
    }

    private RuntimeException stopped(String what, boolean isProgramsFault) {
        return new ProgramStoppedException(host.self().name() + " " + what + console.lastLines(), isProgramsFault);
    }

    private RuntimeException loop(Frame report) {
        boolean maySpin = report.first() == 1;
        String what = report.second() == 1
                ? "has made system calls for " + report.id() + " s of virtual time"
                : "has computed for " + report.id() + " s of CPU time";
        String thread =
                report.text().isBlank() ? "" : " in the thread " + report.text().strip();
        String advice = maySpin
                ? "It may also spin until another thread acts, which is not simulated"
                : "Let it sleep, or raise the system property " + LOOP_SECONDS;
        return stopped(what + thread + " without waiting, probably in an infinite loop. " + advice, !maySpin);
    }

    private void handle(Frame frame) {
        switch (frame.type()) {
            case FAILED ->
                throw terminal != null && frame.id() == 1
                        ? terminal.failed(frame.text())
                        : stopped("cannot continue on this machine: " + frame.text(), /* isProgramsFault= */ false);
            case NOT_FOUND -> missing.add(frame.text());
            case LOOPS -> throw terminal == null ? loop(frame) : terminal.looped();
            case BUSY -> host.print("orrery: the program has made system calls for 1s without waiting");
            case WEAKNESS -> {
                // NativeProgram.warning has reported it.
            }
            case OUTPUT -> {
                if (terminal == null) {
                    console.write(frame.data());
                } else if (frame.id() == 1) {
                    terminal.output(frame.data());
                } else {
                    terminal.log(frame.data());
                }
            }
            case REFUSED -> {
                String line = frame.refusal();
                if (!refusals.add(frame.text())) {
                    return;
                } else if (terminal == null) {
                    console.print(line);
                } else {
                    terminal.log(bytes(line + "\n"));
                }
            }
            case WRITE, TRUNCATE, RENAME, DELETE, SYNC, ATTRIBUTES, FREE_SPACE ->
                files.handle(frame, response -> {
                    send(response);
                    advance(/* isDue= */ false);
                });
            default -> streams.handle(frame);
        }
    }

    private void exit(int status) {
        console.finish();
        host.print("orrery: the program has exited with status " + status);
        dispose();
        streams.close();
        if (!isStopping) {
            exited.accept(console.lastLines(), status);
        }
        Service.Restart policy = program.get().restart();
        boolean isByDesign = program.get().isExitingByDesign();
        // A stop may outlast its fault, and the program must then restart whatever its status.
        boolean restarts =
                isStopping || policy == Service.Restart.ALWAYS || (status != 0 && policy != Service.Restart.NO);
        host.exit(restarts ? RESTART_NANOS : Long.MAX_VALUE, status, isByDesign, console.lastLines());
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (isIdle
                && message instanceof Datagram datagram
                && datagram.isIntact()
                && datagram.group().isEmpty()) {
            int sender = Streams.number(Tcp.addressOf(from));
            send(new Frame(Kind.UDP, datagram.toPort(), sender, datagram.fromPort(), datagram.data()));
        }
        withTcp(() -> tcp.receive(from, message));
    }

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        receive(from, request);
    }

    @Override
    public void refused(NodeId to, Message message) {
        withTcp(() -> tcp.refused(to, message));
    }

    @Override
    public boolean operate(String command, NodeId subject) {
        // The program reacts in an event of its own, when all connections of the fault are reset.
        return command.equals(ConnectionReset.KIND) && tcp.resetConnections(subject);
    }

    /** Changes the connections, and lets the program react in the same event. */
    private void withTcp(Runnable action) {
        boolean wasIdle = isIdle;
        isIdle = false;
        action.run();
        isIdle = wasIdle;
        advance(/* isDue= */ false);
    }

    @Override
    public boolean beginStop() {
        if (!isIdle) {
            return false;
        }
        isStopping = true;
        send(Frame.of(Kind.SIGNAL, program.get().stopSignal(), 0));
        change.set(0);
        host.after("SIGKILL", STOP_NANOS, () -> {
            closeSockets();
            host.exit(0);
        });
        return true;
    }

    @Override
    public void closeSockets() {
        isIdle = false;
        streams.close();
    }

    @Override
    public boolean remain(Host system) {
        tcp.remain(system);
        return true;
    }

    @Override
    public void dispose() {
        isIdle = false;
        if (supervisor != null) {
            supervisor.close();
            supervisor = null;
        }
    }
}
