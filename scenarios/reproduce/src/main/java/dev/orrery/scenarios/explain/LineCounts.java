package dev.orrery.scenarios.explain;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.runtime.StepListener;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The paths of the current run. A path is the set of the outcomes of {@link LineProbes} in one step. Code that checks call does not count. */
final class LineCounts implements Observer, StepListener, IntConsumer {
    private final Set<BitSet> paths = new HashSet<>();
    private final BitSet path = new BitSet();

    /** The paths by step; null unless they are recorded. */
    private @Nullable Map<Long, BitSet> bySteps;

    private long step;

    @Override
    public void enters(Simulation simulation) {
        paths.clear();
        simulation.onSteps(this);
    }

    @Override
    public void before(long next, NodeId node) {
        step = next;
        path.clear();
    }

    @Override
    public void accept(int outcome) {
        path.set(outcome);
    }

    @Override
    public void after() {
        if (!paths.contains(path)) {
            paths.add((BitSet) path.clone());
        }
        if (bySteps != null && !path.isEmpty()) {
            bySteps.put(step, (BitSet) path.clone());
        }
    }

    /** Returns the distinct paths of the latest run. */
    Stream<BitSet> paths() {
        return paths.stream();
    }

    /** Adds the path of each step to a map from now on; null ends that. */
    void recordSteps(@Nullable Map<Long, BitSet> steps) {
        bySteps = steps;
    }
}
