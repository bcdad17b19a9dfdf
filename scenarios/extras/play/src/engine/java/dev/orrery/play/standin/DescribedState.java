package dev.orrery.play.standin;

import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import java.util.function.BiConsumer;

/** A stand-in for reading state by reflection, which the built-in systems do not need. */
public final class DescribedState {
    private DescribedState() {}

    /** Returns a reader of the state that processes describe. */
    public static BiConsumer<Process, StatePanel> reader() {
        return Process::describe;
    }
}
