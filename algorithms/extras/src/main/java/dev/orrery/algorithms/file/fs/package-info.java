/** The system {@code ring-fs}, a distributed file system, and its workload {@code files}. */
@NullMarked
package dev.orrery.algorithms.file.fs;

import org.jspecify.annotations.NullMarked;
