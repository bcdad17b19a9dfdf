/**
 * The common parts of algorithms without a server: peers with a queue for their own clients, and reliable ordered links, which the
 * papers assume.
 *
 * <p>A restarted peer has forgotten what it granted, so it no longer participates, except in Suzuki-Kasami. The option {@code leave-out-after}
 * excludes an unresponsive peer (Ricart and Agrawala 1981).
 */
@NullMarked
package dev.orrery.algorithms.lock.peer;

import org.jspecify.annotations.NullMarked;
