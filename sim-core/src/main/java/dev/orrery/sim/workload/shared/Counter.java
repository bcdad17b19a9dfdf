package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.eventual.EventualCheck;
import dev.orrery.sim.random.RandomStream;
import java.util.List;

/** The workload {@code pn-counter}: a counter that grows and shrinks. */
public final class Counter extends SharedObject {
    /** Creates the workload. */
    public Counter() {
        super(
                "pn-counter",
                "Clients add values from -5 to 4 to a single counter, and read it.",
                List.of("increment", READ),
                eventual(EventualCheck::ofCounters));
    }

    @Override
    Object argument(long fresh, RandomStream random) {
        return random.below(10L) - 5;
    }
}
