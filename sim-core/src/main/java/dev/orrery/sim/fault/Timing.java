package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.between;
import static dev.orrery.sim.fault.Parameters.notNegative;
import static dev.orrery.sim.fault.Parameters.require;
import static dev.orrery.sim.fault.Parameters.someTime;

import dev.orrery.sim.time.DurationRange;

/** The time at which a fault starts. */
public sealed interface Timing {

    /**
     * A single occurrence at a fixed time.
     *
     * @param time virtual time in nanoseconds, at least 0
     */
    record At(long time) implements Timing {
        /** Creates a timing after checking the time. */
        public At {
            notNegative("a time", time);
        }
    }

    /**
     * A periodic occurrence, until the heal or the end of the run.
     *
     * @param period the time between consecutive starts, sampled from the range each time; greater than 0
     * @param first virtual time of the first occurrence, in nanoseconds, at least 0; by default after one period
     * @param times maximum number of occurrences, at least 1; by default unlimited
     */
    record Every(DurationRange period, long first, long times) implements Timing {
        /** An unlimited number of occurrences. */
        public static final long WITHOUT_END = Long.MAX_VALUE;

        /** Creates a timing after checking the numbers. */
        public Every {
            someTime("a period", period.min());
            notNegative("the start time", first);
            between(1, WITHOUT_END, "the repeat count", times);
        }

        /** Creates a timing that repeats without limit. The first occurrence is after the longest period in the range. */
        public Every(DurationRange period) {
            this(period, period.max(), WITHOUT_END);
        }
    }

    /**
     * An occurrence that is triggered by a report from the system.
     *
     * @param trigger report that starts the fault
     */
    record When(Trigger trigger) implements Timing {
        /** Creates a timing after checking that there is a trigger. */
        public When {
            require(trigger != null, "'when' needs a trigger");
        }
    }
}
