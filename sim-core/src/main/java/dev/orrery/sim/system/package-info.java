/**
 * The API for systems under test, which scenarios specify under {@code system:}: the processes of a cluster, the operations of its clients,
 * and its checks.
 *
 * <p>To run your own system in the simulator, implement three small interfaces. {@link dev.orrery.sim.system.SystemProvider}, discovered by
 * {@link java.util.ServiceLoader}, describes the system. {@link dev.orrery.sim.system.Cluster} is its instance in one run, and
 * {@link dev.orrery.sim.system.Client} is its client library. Systems in a jar on the class path are found automatically.
 */
@NullMarked
package dev.orrery.sim.system;

import org.jspecify.annotations.NullMarked;
