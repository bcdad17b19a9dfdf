package dev.orrery.sim.exhibit;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** The data from which the metrics of a leader election or a scheduled job are computed. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public sealed interface LockUsage permits Leadership, JobRuns {}
