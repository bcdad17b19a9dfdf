/**
 * The load on a system: a {@link dev.orrery.sim.workload.Workload} determines the operations, a {@link dev.orrery.sim.workload.Load} their
 * times, and {@link dev.orrery.sim.workload.LoadGenerator} is the client's process that invokes and records them.
 *
 * <p>An open loop invokes operations at a given rate, independent of the responses. Latencies are measured from the intended time, so that
 * a stall shows in all operations that it delayed (Tene, How NOT to Measure Latency, 2015).
 */
@NullMarked
package dev.orrery.sim.workload;

import org.jspecify.annotations.NullMarked;
