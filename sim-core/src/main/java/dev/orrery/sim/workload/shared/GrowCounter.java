package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.eventual.EventualCheck;
import dev.orrery.sim.random.RandomStream;
import java.util.List;

/** The workload {@code g-counter}: a counter that only grows. */
public final class GrowCounter extends SharedObject {
    /** Creates the workload. */
    public GrowCounter() {
        super(
                "g-counter",
                "Clients add values from 0 to 4 to a single counter, and read it.",
                List.of("increment", READ),
                eventual(EventualCheck::ofCounters));
    }

    @Override
    Object argument(long fresh, RandomStream random) {
        return random.below(5L);
    }
}
