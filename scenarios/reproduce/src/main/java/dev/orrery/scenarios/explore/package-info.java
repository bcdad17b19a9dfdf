/**
 * Exhaustive search (model checking) of a scenario's system: instead of a single run, all orders of events are explored
 * within given bounds. The scenario defines the servers, the clients with their operations, and the invariants; its
 * times, network, disks and faults are ignored.
 */
@NullMarked
package dev.orrery.scenarios.explore;

import org.jspecify.annotations.NullMarked;
