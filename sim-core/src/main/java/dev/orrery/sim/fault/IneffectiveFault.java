package dev.orrery.sim.fault;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/**
 * A planned fault that never fired, or that had no effect any time it fired. The run says nothing about this fault.
 *
 * @param index position in {@link FaultPlan#faults}, from 0
 * @param planned the fault
 * @param fired whether it fired at least once
 * @param reason the cause as a clause, such as {@code n1 did not read its wall clock during the fault}
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record IneffectiveFault(int index, PlannedFault planned, boolean fired, String reason) {}
