package dev.orrery.supervisor;

import dev.orrery.sim.runtime.OutsideTheClockwork;
import dev.orrery.sim.runtime.TemporaryFiles;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.Linux;
import dev.orrery.sim.system.SetupException;
import dev.orrery.supervisor.Frame.Kind;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A supervisor process, and the channel to it. It ends, with all processes of its program, when the channel closes. */
@OutsideTheClockwork(
        "The supervisor runs only while the simulation waits for it, and has no other source of time or randomness.")
final class Supervisor implements AutoCloseable {
    /** The system property that turns namespaces off, to reproduce a run from a machine without them. */
    private static final String NAMESPACES = "orrery.namespaces";

    /** The system property that lets programs run on a machine that cannot confine them. */
    private static final String UNCONFINED = "orrery.unconfined";

    private static final int HEADER_BYTES = 32;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAX_EXIT_SECONDS = 5;
    private static final Kind[] TYPES = Kind.values();

    private static @Nullable Path executable;
    private static @Nullable String hash;

    private static final Map<Boolean, String> OBSTACLES = new HashMap<>();

    /** The warnings of the probe that has succeeded. */
    private static final List<String> WEAKNESSES = new ArrayList<>();

    /** Whether the probe without namespaces has found no other confinement. */
    private static boolean lacksLandlock;

    private static final Set<Supervisor> OPEN = ConcurrentHashMap.newKeySet();

    private final Process process;
    private final OutputStream out;

    private Supervisor(Path file, boolean withNamespaces) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(file.toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().clear();
        process = builder.start();
        out = new BufferedOutputStream(process.getOutputStream(), BUFFER_BYTES);
        OPEN.add(this);
        if (!withNamespaces) {
            send(Frame.of(Kind.NO_NAMESPACES, ""));
        }
    }

    /** Starts a supervisor, which waits for the frames that describe its program. */
    static Supervisor start() {
        try {
            return new Supervisor(executable(), usesNamespaces());
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot start the supervisor for native programs", failed);
        }
    }

    /**
     * Returns whether the supervisor uses namespaces on this machine.
     *
     * @throws SetupException if it works neither with nor without them, or if programs would run unconfined
     */
    static synchronized boolean usesNamespaces() {
        Linux.require("real servers and other native programs");
        String processor = System.getProperty("os.arch", "");
        if (!processor.matches("amd64|aarch64")) {
            throw unsupported("they need x86-64 or arm64, but this processor is " + processor);
        }
        if (!"false".equals(System.getProperty(NAMESPACES))
                && obstacle(/* withNamespaces= */ true).isEmpty()) {
            return true;
        }
        String obstacle = obstacle(/* withNamespaces= */ false);
        if (!obstacle.isEmpty()) {
            throw unsupported(obstacle);
        }
        if (lacksLandlock && !Boolean.getBoolean(UNCONFINED)) {
            throw new SetupException(
                    "neither user namespaces nor Landlock are available, so a program could read and write your files."
                            + " To allow that, set JAVA_TOOL_OPTIONS=-D" + UNCONFINED + "=true",
                    /* isUnsupported= */ false);
        }
        return false;
    }

    /** Returns what this machine lacks, if the supervisor works nevertheless; otherwise null. */
    static synchronized @Nullable String weaknesses() {
        try {
            usesNamespaces();
            return WEAKNESSES.isEmpty() ? null : String.join(". Also, ", WEAKNESSES);
        } catch (SetupException reportedByTheRun) {
            return null;
        }
    }

    /** Describes the supervisor and its confinement, which a run also depends on. */
    static synchronized Binary identity() {
        try {
            if (hash == null) {
                hash = Executables.sha256(executable());
            }
            String mode = usesNamespaces() ? "with namespaces" : "without namespaces, as with " + NAMESPACES + "=false";
            return new Binary("supervisor", mode, hash);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static SetupException unsupported(String reason) {
        return new SetupException("this machine cannot run native programs: " + reason, /* isUnsupported= */ true);
    }

    /** Returns the reason why the supervisor cannot run a program; empty if it can. */
    private static String obstacle(boolean withNamespaces) {
        return OBSTACLES.computeIfAbsent(withNamespaces, first -> {
            try (Supervisor probe = new Supervisor(executable(), withNamespaces)) {
                Executables.SYSTEM.forEach(path -> probe.send(Frame.of(Kind.SHARE, path)));
                Stream.of("/bin/sh", "-c", "echo").forEach(word -> probe.send(Frame.of(Kind.ARGUMENT, word)));
                probe.send(new Frame(Kind.BOOT, 1, 0, 0, Frame.NOTHING));
                probe.send(Frame.of(Kind.GO, 0, 0));
                String output = "";
                Frame frame = probe.receive();
                WEAKNESSES.clear();
                for (;
                        Set.of(Kind.OUTPUT, Kind.WEAKNESS, Kind.NOT_FOUND).contains(frame.type());
                        frame = probe.receive()) {
                    if (frame.type() == Kind.OUTPUT) {
                        output = frame.text();
                    } else if (frame.type() == Kind.WEAKNESS && frame.id() == 1) {
                        lacksLandlock = true;
                    } else if (frame.type() == Kind.WEAKNESS) {
                        WEAKNESSES.add(frame.text());
                    }
                }
                return frame.type() == Kind.EXITED && frame.id() == 0
                        ? ""
                        : "they need ptrace and Linux 5.3 or later (" + (output + frame.text()).strip()
                                + "). In a container, add the capability SYS_PTRACE";
            } catch (IOException failed) {
                return "the supervisor does not start (" + failed.getMessage()
                        + "). Choose a temporary directory that has free space and allows executables, with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR";
            }
        });
    }

    private static synchronized Path executable() throws IOException {
        if (executable == null) {
            Path file = TemporaryFiles.create(
                    "orrery-supervisor",
                    "",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            String name = "aarch64".equals(System.getProperty("os.arch")) ? "supervisor-aarch64" : "supervisor-x86_64";
            try (InputStream in = Objects.requireNonNull(Supervisor.class.getResourceAsStream(name))) {
                Files.write(file, in.readAllBytes());
            }
            executable = file;
            Runtime.getRuntime().addShutdownHook(new Thread(Supervisor::closeAllSoon));
        }
        return executable;
    }

    /** Ends the programs that still compute two seconds after Ctrl-C, so that their runs can write their logs. */
    private static void closeAllSoon() {
        for (int i = 0; i < 20 && !OPEN.isEmpty(); i++) {
            LockSupport.parkNanos(100_000_000);
        }
        OPEN.forEach(Supervisor::close);
    }

    /** Queues a frame, which is sent at the latest with the next {@link Kind#GO}. */
    void send(Frame frame) {
        send(frame, Frame.NOTHING);
    }

    /** Queues a frame whose data continues in a second array. */
    @SuppressWarnings("EnumOrdinal") // The order is the protocol.
    void send(Frame frame, byte[] rest) {
        byte[] bytes = new byte[HEADER_BYTES];
        ByteBuffer header = Frame.buffer(bytes);
        header.putInt(frame.type().ordinal()).putInt(frame.id());
        header.putLong(frame.first()).putLong(frame.second()).putLong((long) frame.data().length + rest.length);
        try {
            out.write(bytes);
            out.write(frame.data());
            out.write(rest);
            if (frame.type() == Kind.GO) {
                out.flush();
            }
        } catch (IOException ended) {
            // The supervisor has failed, and the next frame from it has the reason.
            return;
        }
    }

    /** Waits for the next frame. */
    Frame receive() {
        try {
            ByteBuffer header = Frame.buffer(read(HEADER_BYTES));
            return new Frame(
                    TYPES[header.getInt()],
                    header.getInt(),
                    header.getLong(),
                    header.getLong(),
                    read(Math.toIntExact(header.getLong())));
        } catch (IOException failed) {
            return Frame.of(Kind.FAILED, String.valueOf(failed.getMessage()));
        }
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        if (process.getInputStream().readNBytes(bytes, 0, length) < length) {
            throw new EOFException("the supervisor has ended unexpectedly");
        }
        return bytes;
    }

    /** Closes the channel, and waits until the supervisor and its program have ended. */
    @Override
    public void close() {
        OPEN.remove(this);
        try {
            process.getInputStream().close();
            process.getOutputStream().close();
        } catch (IOException ended) {
            // Only frames that are no longer needed were lost.
        }
        try {
            if (!process.waitFor(MAX_EXIT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
