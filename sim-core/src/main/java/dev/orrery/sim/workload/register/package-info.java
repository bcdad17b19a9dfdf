/**
 * The workload that reads and writes registers, and checks that they are linearizable.
 */
@NullMarked
package dev.orrery.sim.workload.register;

import org.jspecify.annotations.NullMarked;
