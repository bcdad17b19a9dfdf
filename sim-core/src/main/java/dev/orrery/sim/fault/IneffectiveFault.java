package dev.orrery.sim.fault;

/**
 * A planned fault that never fired, or that had no effect any time it fired. The run says nothing about this fault.
 *
 * <p>A network fault has an effect if it drops, delays, duplicates or corrupts a message, and a pause or a slowdown if a message or timer has to
 * wait. A clock fault needs a target that reads its wall clock, but for drift any clock or timer counts. A disk fault needs an operation that is
 * delayed or fails, corruption needs a later read, and torn writes and ignored syncs need a crash with unsynced writes. A membership change counts if
 * the system carries it out, the new node exchanges messages, or the machine is removed.
 *
 * <p>The random faults of a nemesis or a hunt are never listed, and neither are faults that were not over when a violation stopped the run.
 *
 * @param index position in {@link FaultPlan#faults}, from 0
 * @param planned the fault
 * @param fired whether it fired at least once
 * @param reason the cause as a clause, such as {@code n1 did not read its wall clock during the fault}
 */
public record IneffectiveFault(int index, PlannedFault planned, boolean fired, String reason) {}
