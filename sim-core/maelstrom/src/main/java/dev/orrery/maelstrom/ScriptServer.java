package dev.orrery.maelstrom;

import dev.orrery.sim.node.Host;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A server whose program is a {@link ScriptProcess}. */
final class ScriptServer extends ProgramServer {
    /** The number of bytes that are written to the standard input at once: fewer than fit into a pipe. */
    private static final int MAX_GIVEN = 32_768;

    private final Sandbox sandbox;
    private final Path folder;
    private final long seed;
    private final ByteArrayOutputStream input = new ByteArrayOutputStream();
    private final Lines output = new Lines(this::send);
    private final Lines log = new Lines(this::print);
    private @Nullable ScriptProcess running;
    private boolean awaitsInput;

    /**
     * Creates a process.
     *
     * @param folder the working directory, which belongs to this node
     */
    ScriptServer(Host host, Sandbox sandbox, Path folder, Surroundings surroundings) {
        super(host, surroundings);
        this.sandbox = sandbox;
        this.folder = folder;
        seed = host.random().next();
    }

    @Override
    void give(String line) {
        input.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    boolean awaitsInput() {
        return awaitsInput;
    }

    @Override
    void run() {
        String clocks = host().clock().monotonic() + " " + host().clock().wall();
        try {
            ScriptProcess process = running;
            long until;
            if (process == null) {
                process = new ScriptProcess(sandbox, folder, seed, clocks);
                running = process;
                until = listen(process);
            } else {
                until = resume(process, clocks);
            }
            while (awaitsInput && input.size() > 0) {
                until = resume(process, clocks);
            }
            runAt(until);
        } catch (IOException broken) {
            throw failure("cannot be run: " + broken.getMessage());
        }
    }

    private long resume(ScriptProcess process, String clocks) throws IOException {
        if (awaitsInput && input.size() > 0) {
            byte[] bytes = input.toByteArray();
            int count = Math.min(bytes.length, MAX_GIVEN);
            input.reset();
            input.write(bytes, count, bytes.length - count);
            process.give(bytes, count);
        }
        process.resume(clocks);
        return listen(process);
    }

    /** Waits until the program waits, and returns the time of the monotonic clock until which it does. */
    private long listen(ScriptProcess process) throws IOException {
        String told = process.listen();
        if (told.equals(ScriptProcess.ENDLESS) || told.equals(ScriptProcess.STUCK)) {
            // How far the program has come depends on the machine.
            new Lines(this::remember).write(process.log());
            throw failure(
                    told.equals(ScriptProcess.ENDLESS)
                            ? ENDLESS
                            : "was blocked for " + ScriptProcess.STUCK_AFTER.toSeconds()
                                    + "s of real time on something that cannot be simulated, such as another"
                                    + " process; a program that does not use the system's C library, such as a Go"
                                    + " program, must be compiled to WebAssembly");
        }
        log.write(process.log());
        output.write(process.output());
        if (told.equals(ScriptProcess.ENDED)) {
            log.flush();
            String ending = ended(process.exitStatus());
            throw failure(hasPrinted(Sandbox.REFUSAL) ? ending + "; " + Sandbox.CURE : ending);
        }
        awaitsInput = told.charAt(0) == '1';
        return Long.parseLong(told.substring(2));
    }

    @Override
    public void dispose() {
        try {
            if (running != null) {
                running.close();
            }
        } catch (IOException left) {
            throw new UncheckedIOException(left);
        }
    }
}
