package dev.orrery.sim.exhibit;

/** The data from which the metrics of a leader election or a scheduled job are computed. */
public sealed interface LockUsage permits Leadership, JobRuns {}
