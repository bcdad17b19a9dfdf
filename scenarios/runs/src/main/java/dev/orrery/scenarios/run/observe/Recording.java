package dev.orrery.scenarios.run.observe;

import dev.orrery.scenarios.run.FinishedRun;
import java.io.OutputStream;

/** The way in which the events of a run are recorded. It has no influence on the run or its digest. */
public sealed interface Recording {
    /** Returns whether the trace contains the numbers of steps, the events of disks, and state that is read by reflection. */
    default boolean steps() {
        return false;
    }

    /** No recording, which is the fastest. */
    record Off() implements Recording {}

    /**
     * A recording of the last events in memory; {@link FinishedRun#writeTrace} writes them.
     *
     * @param events the maximum number of events, at least 1
     * @param steps see {@link Recording#steps}
     */
    record Last(int events, boolean steps) implements Recording {
        /** Creates a recording without state and disks. */
        public Last(int events) {
            this(events, false);
        }
    }

    /**
     * A recording of all events, which are written while the run continues.
     *
     * @param out receives the whole trace; the caller closes it
     * @param threaded whether other threads write, which is faster; otherwise {@code out} is written between two events
     * @param steps see {@link Recording#steps}
     */
    record Stream(OutputStream out, boolean threaded, boolean steps) implements Recording {
        /** The number of events that are buffered before they are written. */
        public static final int IN_MEMORY = 1 << 14;

        /** Creates a recording that is written between the events of the run. */
        public Stream(OutputStream out) {
            this(out, false);
        }

        /** Creates a recording with steps. */
        public Stream(OutputStream out, boolean threaded) {
            this(out, threaded, true);
        }
    }
}
