package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.eventual.EventualCheck;
import dev.orrery.sim.random.RandomStream;
import java.util.List;

/** The workload {@code g-set}: a set that only grows. */
public final class GrowSet extends SharedObject {
    /** Creates the workload. */
    public GrowSet() {
        super(
                "g-set",
                "Clients add elements to a single set, and read it.",
                List.of("add", READ),
                eventual(EventualCheck::ofSets));
    }

    @Override
    Object argument(long fresh, RandomStream random) {
        return fresh;
    }
}
