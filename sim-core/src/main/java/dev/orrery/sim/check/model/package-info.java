/**
 * Sequential specifications: models of registers, queues, sets, locks and other objects that define how each object behaves when operations
 * run one at a time. A history is linearizable if some order of its operations is legal for the model (Herlihy and Wing, Linearizability: a
 * correctness condition for concurrent objects, TOPLAS 1990).
 *
 * <p>To write your own model, see the example in {@link dev.orrery.sim.check.model.Model}. {@link dev.orrery.sim.check.model.Models} looks
 * up built-in and custom models by name.
 */
@NullMarked
package dev.orrery.sim.check.model;

import org.jspecify.annotations.NullMarked;
