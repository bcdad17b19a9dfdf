package dev.orrery.reports.queueing;

import dev.orrery.sim.cpu.CpuConfig;

/**
 * The way in which a server divides its time among requests.
 *
 * @param count the number of requests that it processes simultaneously at full speed
 * @param isShared whether further requests slow all requests down, as on a CPU, instead of waiting in order
 */
public record Workers(int count, boolean isShared) {
    /** So many workers that no request waits. */
    public static final Workers AMPLE = new Workers(CpuConfig.MAX_CORES, false);
}
