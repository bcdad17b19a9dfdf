/** Studies of consensus: election times, split votes, and the cost of operations, compared with theory. */
@NullMarked
package dev.orrery.scenarios.study.consensus;

import org.jspecify.annotations.NullMarked;
