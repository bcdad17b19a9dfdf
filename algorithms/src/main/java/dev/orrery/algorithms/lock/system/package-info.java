/**
 * The common parts of all lock systems: servers that run the algorithm, a node with the protected resource, and clients that enter
 * critical sections.
 *
 * <p>The key {@code nodes} includes the resource as its last node. For example, {@code nodes: 3} has only two servers, so Orrery warns that
 * the lock tolerates no failure. Random targets such as {@code minority} count and select only servers. To aim a fault at the resource, write
 * {@code target: resource}.
 */
@NullMarked
package dev.orrery.algorithms.lock.system;

import org.jspecify.annotations.NullMarked;
