/**
 * Readers of data that users have measured: {@link dev.orrery.scenarios.measured.PingMatrix} for ping times between zones, {@link
 * dev.orrery.scenarios.measured.LatencyHistogram} for HdrHistogram files, and {@link dev.orrery.scenarios.measured.KeySample} for the keys of a workload.
 */
@NullMarked
package dev.orrery.scenarios.measured;

import org.jspecify.annotations.NullMarked;
