/**
 * Readers of data that users have measured: {@link dev.orrery.scenarios.samples.PingMatrix} for ping times between zones, {@link
 * dev.orrery.scenarios.samples.LatencyHistogram} for HdrHistogram files, and {@link dev.orrery.scenarios.samples.KeySample} for the keys of a workload.
 */
@NullMarked
package dev.orrery.scenarios.samples;

import org.jspecify.annotations.NullMarked;
