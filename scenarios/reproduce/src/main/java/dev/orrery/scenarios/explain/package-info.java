/**
 * Explanations of failed runs, from the trace and from variations of the run.
 *
 * <p>An explanation answers four questions. Which step is faulty? {@link dev.orrery.scenarios.explain.Suspect} ranks them.
 * Which events may have influenced the failure? Those that happened before it
 * (Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978). Which faults are necessary? The run is
 * repeated without each fault, and without each pair (ablation). When did the failure become inevitable? The run is repeated
 * with the same events up to some moment and other random choices after it, and the share of failures is measured; the idea is
 * that of the debugger of Antithesis.
 */
@NullMarked
package dev.orrery.scenarios.explain;

import org.jspecify.annotations.NullMarked;
