/**
 * Latency attribution, which breaks down each operation's latency by cause by following its critical path through the run's events. The
 * analysis only observes the run, so it does not change the digest or the trace.
 */
@NullMarked
package dev.orrery.sim.latency;

import org.jspecify.annotations.NullMarked;
