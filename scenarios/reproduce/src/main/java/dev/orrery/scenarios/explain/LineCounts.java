package dev.orrery.scenarios.explain;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.runtime.StepListener;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The lines that the handlers of the current run execute. Lines that checks call are not counted. */
final class LineCounts implements Observer, StepListener, IntConsumer {
    /** By line, the number of steps that executed it. */
    private int[] steps = {};

    private long[] lastStep = {};

    /** The running step; 0 between handlers. */
    private long step;

    /** The executions of one line in a run. */
    record Executed(int line, int steps, long lastStep) {}

    @Override
    public void enters(Simulation simulation) {
        Arrays.fill(steps, 0);
        Arrays.fill(lastStep, 0);
        simulation.onSteps(this);
    }

    @Override
    public void before(long next, NodeId node) {
        step = next;
    }

    @Override
    public void after() {
        step = 0;
    }

    @Override
    public void accept(int line) {
        if (step == 0) {
            return;
        }
        if (line >= steps.length) {
            steps = Arrays.copyOf(steps, 2 * line + 1);
            lastStep = Arrays.copyOf(lastStep, steps.length);
        }
        if (lastStep[line] != step) {
            lastStep[line] = step;
            steps[line]++;
        }
    }

    boolean wasExecuted(int line) {
        return steps[line] > 0;
    }

    List<Executed> executed() {
        return IntStream.range(0, steps.length)
                .filter(this::wasExecuted)
                .mapToObj(line -> new Executed(line, steps[line], lastStep[line]))
                .toList();
    }
}
