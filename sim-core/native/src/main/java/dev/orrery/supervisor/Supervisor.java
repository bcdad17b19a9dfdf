package dev.orrery.supervisor;

import dev.orrery.sim.runtime.OutsideTheClockwork;
import dev.orrery.supervisor.Frame.Type;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import dev.orrery.sim.system.SetupException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A supervisor process, and the channel to it. It ends, with all processes of its program, when the channel closes. */
@OutsideTheClockwork(
        "The supervisor runs only while the simulation waits for it, and has no other source of time or randomness.")
final class Supervisor implements AutoCloseable {
    private static final int HEADER_BYTES = 32;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAX_EXIT_SECONDS = 5;
    private static final Type[] TYPES = Type.values();

    private static @Nullable Path executable;

    /** The reason why the supervisor cannot run; empty if it can, and null before the first check. */
    private static @Nullable String obstacle;

    private final Process process;
    private final OutputStream out;

    private Supervisor(Path file) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(file.toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().clear();
        process = builder.start();
        out = new BufferedOutputStream(process.getOutputStream(), BUFFER_BYTES);
    }

    /** Starts a supervisor, which waits for the frames that describe its program. */
    static Supervisor start() {
        requireAvailable();
        try {
            return new Supervisor(executable());
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot start the supervisor for native programs", failed);
        }
    }

    /** Throws a {@link SetupException} unless the supervisor works on this machine. */
    static synchronized void requireAvailable() {
        if (obstacle == null) {
            obstacle = findObstacle();
        }
        if (!obstacle.isEmpty()) {
            throw new SetupException("this machine cannot run native programs: " + obstacle, /* isUnsupported= */ true);
        }
    }

    private static String findObstacle() {
        String platform = System.getProperty("os.name") + " on " + System.getProperty("os.arch");
        if (!platform.equals("Linux on amd64")) {
            return "they need Linux on x86-64, but this is " + platform + ". Use a Linux virtual machine";
        }
        try (Supervisor probe = new Supervisor(executable())) {
            probe.send(Frame.of(Type.ARGUMENT, "/missing"));
            probe.send(new Frame(Type.BOOT, 1, 0, 0, Frame.NOTHING));
            probe.send(Frame.of(Type.GO, 0, 0));
            Frame frame = probe.receive();
            while (frame.type() == Type.OUTPUT) {
                frame = probe.receive();
            }
            return frame.type() == Type.EXITED
                    ? ""
                    : "they need Linux 5.12 or later, user namespaces and ptrace (" + frame.text()
                            + "). On Ubuntu 24.04, run 'sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0'."
                            + " For Docker, add '--security-opt seccomp=unconfined --security-opt apparmor=unconfined'";
        } catch (IOException | UncheckedIOException failed) {
            return "the supervisor does not start (" + failed.getMessage()
                    + "). Set java.io.tmpdir to a directory that has free space and allows executables";
        }
    }

    private static synchronized Path executable() throws IOException {
        if (executable == null) {
            Path file = Files.createTempFile(
                    "orrery-supervisor",
                    "",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            file.toFile().deleteOnExit();
            try (InputStream in = Objects.requireNonNull(Supervisor.class.getResourceAsStream("supervisor-x86_64"))) {
                Files.write(file, in.readAllBytes());
            }
            executable = file;
        }
        return executable;
    }

    /** Queues a frame, which is sent at the latest with the next {@link Type#GO}. */
    @SuppressWarnings("EnumOrdinal") // The order is the protocol.
    void send(Frame frame) {
        ByteBuffer header = Frame.buffer(new byte[HEADER_BYTES]);
        header.putInt(frame.type().ordinal()).putInt(frame.id());
        header.putLong(frame.first()).putLong(frame.second()).putLong(frame.data().length);
        try {
            out.write(header.array());
            out.write(frame.data());
            if (frame.type() == Type.GO) {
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
            throw new UncheckedIOException(failed);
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
