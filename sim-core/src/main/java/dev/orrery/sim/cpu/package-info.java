/**
 * The CPU model of servers: how long messages occupy a core, how many wait for a core, and how busy a server was. With Poisson arrivals and
 * exponential service times, a server is an M/M/c queue (Kleinrock, <i>Queueing Systems</i>, 1975).
 *
 * <p>The queue itself is in {@link dev.orrery.sim.runtime}, with the other mechanisms that make an event wait for its node.
 */
@NullMarked
package dev.orrery.sim.cpu;

import org.jspecify.annotations.NullMarked;
