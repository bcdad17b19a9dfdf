package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.run.Subject;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Situation} for a specific cluster.
 *
 * @param subject the cluster with the situation's faults or load; null if it is not run
 * @param faultEnd the virtual time in nanoseconds at which a long fault ends; 0 for any other failure mode
 * @param reason why it is not run; empty if it is
 */
public record FailureMode(String name, @Nullable Subject subject, long faultEnd, Evidence evidence, String reason) {

    /** The degree to which a result can be trusted. */
    public enum Evidence {
        /** The real servers ran. */
        REAL("real servers"),
        /** The model agrees with measurements of the real product in this failure mode. */
        VALIDATED("validated"),
        /** The model has not been shown to agree with the real product in this failure mode. */
        MODELLED("modelled only"),
        /** The result depends on behaviour that the model omits. */
        CANNOT_SAY("cannot say"),
        /** The cluster has nothing that can fail in this way. */
        NOT_APPLICABLE("not applicable");

        private final String words;

        Evidence(String words) {
            this.words = words;
        }

        /** Returns the label for users. */
        public String words() {
            return words;
        }
    }

    static FailureMode skipped(String name, Evidence evidence, String reason) {
        return new FailureMode(name, null, 0, evidence, reason);
    }
}
