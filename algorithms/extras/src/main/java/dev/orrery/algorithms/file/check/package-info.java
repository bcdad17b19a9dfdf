/**
 * The checks of the file system. Most see all servers at once: no lost file, the shape of the trees, no orphans, and enough copies. {@link
 * dev.orrery.algorithms.file.check.ConfirmedData} sees only what clients observe.
 */
@NullMarked
package dev.orrery.algorithms.file.check;

import org.jspecify.annotations.NullMarked;
