/**
 * Fault injection: faults as plain records, fault plans, and the injector that executes a plan on a simulation.
 *
 * <p>A plan specifies <i>what</i> (a {@link dev.orrery.sim.fault.Fault}), <i>when</i> (a {@link dev.orrery.sim.fault.Timing}: at a time, at
 * intervals, or when the system reports something), <i>for how long</i>, and <i>to which nodes</i> (a {@link dev.orrery.sim.fault.Target},
 * resolved when the fault starts). The executed faults form a plan again, with only absolute times and names, which reproduces the run.
 *
 * <p>The kinds are the union of what Jepsen's nemeses, FoundationDB's simulator (Zhou et al., SIGMOD 2021), TigerBeetle's VOPR, Cassandra's
 * simulator and Chaos Mesh inject. Choosing a random mix of kinds for each run is known as swarm testing (Groce et al., ISSTA 2012).
 */
@NullMarked
package dev.orrery.sim.fault;

import org.jspecify.annotations.NullMarked;
