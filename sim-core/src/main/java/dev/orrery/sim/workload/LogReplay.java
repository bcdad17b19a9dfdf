package dev.orrery.sim.workload;

import java.util.List;

/** A workload whose arrivals come from a log instead of a rate. It creates each operation from its index in the log, passed as the ordinal. */
public interface LogReplay extends Workload {
    /** Returns the arrivals in the order of time. */
    List<TimedRequest> arrivals();
}
