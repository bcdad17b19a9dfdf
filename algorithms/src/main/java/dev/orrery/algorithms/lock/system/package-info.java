/**
 * The common parts of all lock systems: servers that run the algorithm, a node with the protected resource, and clients that enter
 * critical sections.
 *
 * <p>The keys {@code nodes} and {@code servers} do not include the resource. To name it or to place it in a zone, use the key
 * {@code resource}. Random targets such as {@code minority} count and select only servers. To aim a fault at the resource, write
 * {@code target: resource}.
 */
@NullMarked
package dev.orrery.algorithms.lock.system;

import org.jspecify.annotations.NullMarked;
