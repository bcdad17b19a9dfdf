package dev.orrery.maelstrom;

import com.dylibso.chicory.runtime.ChicoryInterruptedException;
import com.dylibso.chicory.wasm.ChicoryException;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.node.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A server whose program is WebAssembly, and can also wait for its disk. */
final class WasmServer extends ProgramServer {
    private final Coroutine program;
    private final SystemCalls calls;

    /** The lines that the program has written since it last stopped. */
    private final List<Written> written = new ArrayList<>();

    private long writtenBytes;

    /** A line of the standard output, which is a message, or of the standard error. */
    private record Written(boolean isMessage, String line) {}

    /** An operation of the disk for which the program waits. */
    private @Nullable Consumer<Runnable> awaited;

    private boolean awaitsInput;
    private long monotonic;
    private long wall;
    private long until = Long.MAX_VALUE;

    /** The reason why the program has ended; null while it runs. */
    private volatile @Nullable String ending;

    /** Creates a process. */
    WasmServer(Host host, WasmProgram program, List<String> arguments, Surroundings surroundings) {
        super(host, surroundings);
        calls = new SystemCalls(this, arguments, host.random().next());
        this.program = new Coroutine(host.self().name(), () -> execute(program));
    }

    /** Runs on the program's own thread. */
    private void execute(WasmProgram program) {
        String how;
        try {
            program.run(calls::named);
            how = ended(0);
        } catch (SystemCalls.Exit exit) {
            how = ended(exit.status());
        } catch (WasmProgram.MemoryExhausted exhausted) {
            how = "needs more than " + (WasmProgram.MAX_BYTES >> 20)
                    + " MB of memory; look for data that grows without bound";
        } catch (ChicoryInterruptedException endless) {
            how = ENDLESS;
        } catch (ChicoryException trap) {
            how = "crashed: " + trap.getMessage();
        } catch (OutOfMemoryError full) {
            how = "needs more memory than the JVM has left; look for data that grows without bound, or"
                    + " set JAVA_TOOL_OPTIONS=-Xmx8g";
        } catch (RuntimeException | StackOverflowError | LinkageError unexpected) {
            how = "crashed: " + unexpected;
        }
        calls.flush();
        ending = how;
    }

    @Override
    void give(String line) {
        calls.give(line);
    }

    @Override
    boolean awaitsInput() {
        return awaitsInput;
    }

    @Override
    void run() {
        awaitsInput = false;
        runAt(Long.MAX_VALUE);
        while (resume()) {
            // It can continue at once.
        }
    }

    /** Runs the program until it stops, and does what it has asked for. Returns whether that is done already. */
    private boolean resume() {
        monotonic = host().clock().monotonic();
        wall = host().clock().wall();
        if (!program.resume()) {
            throw failure(ENDLESS);
        }
        if (ENDLESS.equals(ending)) {
            // How far the loop has come depends on the machine.
            written.stream().filter(each -> !each.isMessage()).forEach(each -> remember(each.line()));
            throw failure(ENDLESS);
        }
        for (Written each : written) {
            if (each.isMessage()) {
                send(each.line());
            } else {
                print(each.line());
            }
        }
        written.clear();
        writtenBytes = 0;
        if (ending != null) {
            throw failure(ending);
        }
        Consumer<Runnable> operation = awaited;
        awaited = null;
        if (operation != null) {
            return start(operation);
        }
        if (awaitsInput && calls.hasInput()) {
            return true;
        }
        runAt(until);
        return false;
    }

    /** Starts an operation of the disk, and returns whether it has ended at once. Otherwise its end runs the program. */
    private boolean start(Consumer<Runnable> operation) {
        awaitsInput = false;
        boolean[] isStarting = {true};
        boolean[] isDone = {false};
        operation.accept(() -> {
            isDone[0] = true;
            if (!isStarting[0]) {
                run();
            }
        });
        isStarting[0] = false;
        return isDone[0];
    }

    @Override
    public void dispose() {
        super.dispose();
        program.kill();
    }

    // What follows is called by the program, on its own thread, while the simulation waits.

    /** Returns the monotonic clock at which the program was resumed, in nanoseconds. */
    long monotonic() {
        return monotonic;
    }

    /** Returns the wall clock at which the program was resumed, in nanoseconds since the beginning of the simulation. */
    long wall() {
        return wall;
    }

    /** Counts what the program writes, and ends it if that is too much. */
    void writes(int bytes) {
        writtenBytes += bytes;
        if (writtenBytes > MAX_WRITTEN_BYTES) {
            throw new ChicoryInterruptedException("too much output");
        }
    }

    /** Sends a line of the standard output when the program has stopped. */
    void output(String line) {
        written.add(new Written(true, line));
    }

    /** Prints a line of the standard error when the program has stopped. */
    void log(String line) {
        written.add(new Written(false, line));
    }

    /**
     * Stops the program until there is input or its time has come.
     *
     * @param forInput whether it waits for input
     * @param untilNanos a time of the monotonic clock; {@link Long#MAX_VALUE} for none
     */
    void sleep(boolean forInput, long untilNanos) {
        awaitsInput = forInput;
        until = untilNanos;
        program.stop();
    }

    /**
     * Stops the program until an operation of its disk is completed.
     *
     * @param operation starts the operation, with the callback for its end
     */
    void await(BiConsumer<Disk, Runnable> operation) {
        awaited = end -> operation.accept(host().disk(), end);
        until = Long.MAX_VALUE;
        program.stop();
    }
}
