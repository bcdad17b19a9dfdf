package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.eventual.EventualCheck;
import dev.orrery.sim.random.RandomStream;
import java.util.List;

/** The workload {@code broadcast}: messages that reach all servers. */
public final class Broadcast extends SharedObject {
    /** Creates the workload. */
    public Broadcast() {
        super(
                "broadcast",
                "Clients broadcast messages to all servers, and read the messages that a server has" + " received.",
                List.of("broadcast", READ),
                eventual(EventualCheck::ofSets));
    }

    @Override
    Object argument(long fresh, RandomStream random) {
        return fresh;
    }
}
