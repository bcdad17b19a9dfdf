package dev.orrery.scenarios.run.observe;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.runtime.StepListener;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A filter for what a user's system prints to {@code System.out} and {@code System.err}. An analysis repeats a run hundreds of times, so its
 * thread's output is dropped, or added to the step that printed it. Other threads are not affected.
 */
public final class NodeOutput {
    /** The receiver of the current thread's bytes; null for the original stream. */
    private static final ThreadLocal<@Nullable IntConsumer> TARGET = new ThreadLocal<>();

    private NodeOutput() {}

    /** An action that runs a scenario again. */
    @FunctionalInterface
    public interface Action<T extends @Nullable Object, E extends Exception> {
        /** Returns the result. */
        T run() throws E;
    }

    /** Puts the filter in front of both streams, unless it is already there. */
    public static synchronized void install() {
        if (!(System.out instanceof Filter)) {
            System.setOut(new Filter(System.out));
            System.setErr(new Filter(System.err));
        }
    }

    /** Runs an action, and drops what it prints. */
    public static <T extends @Nullable Object, E extends Exception> T muted(Action<T, E> action) throws E {
        IntConsumer before = TARGET.get();
        TARGET.set(dropped -> {});
        try {
            return action.run();
        } finally {
            TARGET.set(before);
        }
    }

    /** Adds what each handler prints to the trace. Call this in a {@linkplain #muted muted} action, and do not store that trace. */
    public static void trace(Simulation simulation) {
        Lines lines = new Lines(simulation);
        simulation.onSteps(lines);
        TARGET.set(lines);
    }

    private static final class Lines implements StepListener, IntConsumer {
        private final Simulation simulation;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private @Nullable NodeId running;

        Lines(Simulation simulation) {
            this.simulation = simulation;
        }

        @Override
        public void before(long step, NodeId node) {
            running = node;
        }

        @Override
        public void accept(int printed) {
            if (running != null && printed != '\n' && printed != '\r') {
                line.write(printed);
            } else if (running != null && line.size() > 0) {
                simulation.tracePrinted(running, new String(line.toByteArray(), Charset.defaultCharset()));
                line.reset();
            }
        }

        @Override
        public void after() {
            accept('\n');
            running = null;
        }
    }

    private static final class Filter extends PrintStream {
        Filter(PrintStream original) {
            super(original, /* autoFlush= */ true, Charset.defaultCharset());
        }

        @Override
        public void write(int printed) {
            write(new byte[] {(byte) printed}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            IntConsumer target = TARGET.get();
            if (target == null) {
                super.write(bytes, offset, length);
            } else {
                IntStream.range(offset, offset + length).forEach(i -> target.accept(bytes[i]));
            }
        }
    }
}
