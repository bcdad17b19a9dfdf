package dev.orrery.scenarios.run;

import dev.orrery.scenarios.result.NodeReports;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.workload.RetryLog;

/**
 * The events of a run that may explain its outages.
 *
 * @param reports the roles that nodes reported
 * @param stallReason the system's explanation
 * @param retries the requests that clients sent again
 */
record OutageContext(NodeReports reports, StallReason stallReason, RetryLog retries) {}
