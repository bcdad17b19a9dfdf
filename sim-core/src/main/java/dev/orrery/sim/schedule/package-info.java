/**
 * Event schedules: time order, or an order that searches for bugs.
 *
 * <p>Most bugs in distributed systems need only a few events in a specific order. Time order with random latencies rarely produces that
 * order, because all latencies are similar. Probabilistic concurrency testing (Burckhardt et al., A Randomized Scheduler with Probabilistic
 * Guarantees of Finding Bugs, ASPLOS 2010; for messages Ozkan et al., Randomized Testing of Distributed Systems with Probabilistic
 * Guarantees, OOPSLA 2018) assigns priorities to whole chains of events, and changes only a few of these priorities.
 */
@NullMarked
package dev.orrery.sim.schedule;

import org.jspecify.annotations.NullMarked;
