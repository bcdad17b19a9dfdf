/**
 * Explicit-state model checking of real processes. Instead of executing a single run, a search covers every order of message deliveries,
 * losses, duplicates, timeouts and crashes in a small system. It uses the same processes and invariants as a simulated run. It returns the
 * shortest path to a violation, or reports that there is no violation within the {@link dev.orrery.sim.explore.Bounds}.
 *
 * <p>The method follows Murφ and TLC (Dill, The Murφ Verification System, CAV 1996; Yu, Manolios and Lamport, Model Checking TLA+
 * Specifications, CHARME 1999), but is applied to the program instead of a specification. It works with ordinary classes because a handler
 * depends only on the state of its node and on the event. Each node's states can therefore be numbered separately, as in the collapse
 * compression of SPIN (Holzmann, State Compression in SPIN, 1997). The effect of an event on a node's state is computed once, by replaying
 * that node alone from its first boot, and then looked up in a table. A state of the whole system is a few numbers, and no process is ever
 * copied.
 *
 * <p>Two states of a node are equal if their fingerprints are equal (see {@link dev.orrery.sim.explore.Fingerprinted}). For a process
 * without fingerprints, each distinct sequence of events is a separate state. States that differ only by a permutation of interchangeable
 * nodes count as one (symmetry reduction).
 *
 * <p>Time is not modelled: clocks always read 0, a message may stay in flight forever, and a pending timer may fire at any moment. Each
 * disk operation completes within the event that starts it. A crash discards unsynced data and the messages in flight to the node, and the
 * node then restarts. As a result, a search also finds paths that only timing would rule out in a real system.
 */
@NullMarked
package dev.orrery.sim.explore;

import org.jspecify.annotations.NullMarked;
