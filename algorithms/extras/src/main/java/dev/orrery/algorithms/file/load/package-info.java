/** The charts of a run of the file system: the data and the requests of each server, missing copies, and the data that membership changes move. */
@NullMarked
package dev.orrery.algorithms.file.load;

import org.jspecify.annotations.NullMarked;
