package dev.orrery.sim.workload;

import dev.orrery.sim.system.Option;
import java.util.List;

/** A workload provider with a constant name, description, default mix and options. */
public abstract class BundledWorkload implements WorkloadProvider, WorkloadHooks {
    private final String name;
    private final String description;
    private final OperationMix mix;
    private final List<Option<?>> options;

    protected BundledWorkload(String name, String description, OperationMix mix, List<Option<?>> options) {
        this.name = name;
        this.description = description;
        this.mix = mix;
        this.options = options;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String description() {
        return description;
    }

    @Override
    public final OperationMix mix() {
        return mix;
    }

    @Override
    public final List<Option<?>> options() {
        return options;
    }
}
