/**
 * The study {@code locks-compare}: the cost of distributed locks compared with their papers, and the frequency of
 * failures when clocks jump or holders pause. The study {@code lock-contention}: the throughput of transactions for each policy against
 * deadlocks.
 */
@NullMarked
package dev.orrery.scenarios.study.lock;

import org.jspecify.annotations.NullMarked;
