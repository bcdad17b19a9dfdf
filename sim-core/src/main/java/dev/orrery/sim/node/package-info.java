/**
 * The API for simulated programs. A {@link dev.orrery.sim.node.Process} is a deterministic state machine with handlers for its start, for
 * messages and for timers. It interacts with the world only through its {@link dev.orrery.sim.node.Host}. This package does not depend on
 * the simulator, so a process runs on any host.
 *
 * <p>The design follows Lynch's I/O automata (Distributed Algorithms, 1996, chapter 8), as put into practice by the DSLabs course
 * framework. All state is in fields, and all effects go through one narrow interface.
 */
@NullMarked
package dev.orrery.sim.node;

import org.jspecify.annotations.NullMarked;
