package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * A named property that a scenario can check. Each run gets a new checker. Two checks are equal if they have the same kind and
 * name.
 */
@API(status = STABLE, since = "0.1.0")
public sealed interface Check {

    /** The property's name in the literature, in lower case with hyphens. */
    String name();

    /** The property, its origin, and the meaning of a violation, in a paragraph of plain words. */
    String description();

    /**
     * A property of the history, checked when the run is over.
     *
     * @param make creates the checker of one run
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record OnHistory(String name, String description, Supplier<HistoryCheck> make) implements Check {
        @Override
        public boolean equals(Object other) {
            return other instanceof OnHistory that && name.equals(that.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /**
     * A property of the nodes, checked during the run.
     *
     * @param make creates the checker of one run
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record OnNodes(String name, String description, Supplier<Invariant> make) implements Check {
        /** Creates a check with the name of its invariant. */
        public OnNodes(String description, Supplier<Invariant> make) {
            this(make.get().name(), description, make);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof OnNodes that && name.equals(that.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }
}
