package dev.orrery.sim.fault;

/**
 * A planned fault that did not take place: it never fired, or it touched no message, disk or process during the test. The run says nothing about
 * this fault.
 *
 * <p>A network fault must drop, delay, duplicate or corrupt a message. A disk fault must delay, fail or corrupt an operation or stored data, and read
 * errors need a disk with data. A membership change counts if the system carries it out, the new node exchanges messages, or the machine is removed.
 * A fault that the system ignores, such as the jump of a clock that nothing reads, took place.
 *
 * <p>The random faults of a nemesis or a hunt are never listed, and neither are faults that were not over when a violation stopped the run.
 *
 * @param index position in {@link FaultPlan#faults}, from 0
 * @param planned the fault
 * @param fired whether it fired at least once
 * @param reason the cause as a clause, such as {@code n1 did not use the disk during the fault}
 */
public record IneffectiveFault(int index, PlannedFault planned, boolean fired, String reason) {}
