package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.eventual.EventualCheck;
import dev.orrery.sim.random.RandomStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The workload {@code unique-ids}: identifiers that differ. */
public final class UniqueIds extends SharedObject {
    /** Creates the workload. */
    public UniqueIds() {
        super(
                "unique-ids",
                "Clients request unique IDs.",
                List.of("generate"),
                new Check.OnHistory("unique", "No ID is issued twice.", EventualCheck::ofIdentifiers));
    }

    @Override
    @Nullable
    Object argument(long fresh, RandomStream random) {
        return null;
    }
}
