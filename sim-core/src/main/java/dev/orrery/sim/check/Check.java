package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * A named property that a scenario can check. A new checker is created for each run. Two checks are equal if they have the same kind and
 * name.
 */
@API(status = STABLE, since = "0.1.0")
public sealed interface Check {

    /** Returns the name that the property has in the literature, in lower case with hyphens. */
    String name();

    /** Returns a paragraph that explains the property, its origin, and what a violation means. */
    String description();

    /**
     * A property of the history, checked after the run.
     *
     * @param make the factory that creates a checker for each run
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
     * @param make the factory that creates a checker for each run
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record OnNodes(String name, String description, Supplier<Invariant> make) implements Check {
        /** Creates a check that takes its name from the invariant. */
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
