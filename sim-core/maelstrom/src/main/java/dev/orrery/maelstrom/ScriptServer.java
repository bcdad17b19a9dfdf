package dev.orrery.maelstrom;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.supervisor.InteractiveProgram;
import dev.orrery.supervisor.NativeProcess;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** A server whose program is a script or a native executable, which runs under the supervisor. */
final class ScriptServer extends ProgramServer implements InteractiveProgram.Terminal {
    /** The words with which interpreters report a file that they cannot see. */
    private static final Pattern MISSING_FILE = Pattern.compile(
            "(?i)No such file|not found|permission ?denied|EACCES|ENOENT|AccessDenied|No module named|Cannot find module"
                    + "|LoadError|Unable to access|Could not find or load|error while loading");

    private final NativeProcess process;
    private final boolean isGo;
    private final Lines output = new Lines(this::send);
    private final Lines log = new Lines(this::print);
    private boolean isStarted;
    private long writtenBytes;

    ScriptServer(Host host, InteractiveProgram program, boolean isGo, Surroundings surroundings) {
        super(host, surroundings);
        this.isGo = isGo;
        process = program.create(host, this);
    }

    @Override
    void give(String line) {
        process.input((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    boolean awaitsInput() {
        return isStarted;
    }

    @Override
    void run() {
        if (isStarted) {
            process.deliverInput();
        } else {
            isStarted = true;
            process.start();
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (message instanceof Line) {
            super.receive(from, message);
        } else {
            // A segment of a connection over the loopback interface.
            process.receive(from, message);
        }
    }

    @Override
    public boolean isNonBlocking() {
        return isGo;
    }

    @Override
    public void output(byte[] bytes) {
        write(output, bytes);
    }

    @Override
    public void log(byte[] bytes) {
        write(log, bytes);
    }

    private void write(Lines file, byte[] bytes) {
        writtenBytes += bytes.length;
        if (writtenBytes > MAX_WRITTEN_BYTES) {
            throw failure(ENDLESS);
        }
        file.write(bytes);
    }

    @Override
    public void stopped(boolean isBusy) {
        writtenBytes = isBusy ? writtenBytes : 0;
    }

    @Override
    public RuntimeException exited(int status) {
        log.flush();
        return failure(ended(status)
                + (hasPrinted(MISSING_FILE)
                        ? ". It sees only its own directory and installed software: allow another directory with"
                                + " --readable DIR, or with the option 'readable' in a scenario"
                        : ""));
    }

    @Override
    public RuntimeException failed(String reason) {
        log.flush();
        return failure("cannot continue: " + reason);
    }

    @Override
    public RuntimeException looped() {
        log.flush();
        return failure(ENDLESS);
    }

    @Override
    public void dispose() {
        super.dispose();
        process.dispose();
    }
}
