/**
 * Readers and writers of history files.
 *
 * <p>{@link dev.orrery.sim.history.file.EdnWriter} writes Jepsen's format. {@link dev.orrery.sim.history.file.EdnReader} and
 * {@link dev.orrery.sim.history.file.LogReader} read histories recorded by other tools.
 */
@NullMarked
package dev.orrery.sim.history.file;

import org.jspecify.annotations.NullMarked;
