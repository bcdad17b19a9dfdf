/**
 * The metrics of a run: counters, gauges over virtual time, and latency histograms. Each metric has a name and a label, and uses bounded
 * memory. Histograms use Gil Tene's HdrHistogram.
 */
@NullMarked
package dev.orrery.sim.metrics;

import org.jspecify.annotations.NullMarked;
