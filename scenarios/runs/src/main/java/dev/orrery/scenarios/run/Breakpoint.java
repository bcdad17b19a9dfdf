package dev.orrery.scenarios.run;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;

/** A place for a debugger to stop just before the handler of one step. Set a breakpoint on the method {@link #reached}. */
public final class Breakpoint implements Observer {
    private final long step;
    private final Consumer<String> messages;
    private boolean isReached;

    /**
     * Creates a breakpoint.
     *
     * @param messages receives a line that says whether the step was reached
     */
    public Breakpoint(long step, Consumer<String> messages) {
        this.step = step;
        this.messages = messages;
    }

    /** Returns whether the JVM accepts a debugger. */
    public static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.contains("jdwp"));
    }

    @Override
    public void enters(Simulation simulation) {
        simulation.onSteps((next, node) -> {
            if (next == step) {
                isReached = true;
                messages.accept("step " + step + " starts on " + node + ". To stop here, "
                        + (isDebugged() ? "" : "start the JVM with a debugger, and ") + "set a breakpoint on "
                        + Breakpoint.class.getName() + ".reached");
                reached(step, node);
            }
        });
    }

    @Override
    public void runEnded() {
        if (!isReached) {
            messages.accept(
                    "warning: no handler runs in step " + step + ": the step is a fault, or the run ends earlier");
        }
    }

    /** Does nothing. The next code of your system that runs is the handler of this step. */
    public static void reached(long step, NodeId node) {}
}
