/** The protection of a restarted server from duplicates of earlier requests. */
@NullMarked
package dev.orrery.algorithms.restart;

import org.jspecify.annotations.NullMarked;
