package dev.orrery.play.standin;

import dev.orrery.sim.trace.TraceExecutor;

/** Stands for {@code dev.orrery.scenarios.run.TraceThreads}, since a page has one thread. */
public final class DirectTraceExecutor implements TraceExecutor, AutoCloseable {
    private final TraceExecutor direct = TraceExecutor.direct();

    @Override
    public void execute(Part part) {
        direct.execute(part);
    }

    @Override
    public void close() {}
}
