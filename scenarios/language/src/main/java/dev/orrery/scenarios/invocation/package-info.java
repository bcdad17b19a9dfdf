/** The command that a thread is executing, as seen by the code that reads and writes its files. */
@NullMarked
package dev.orrery.scenarios.invocation;

import org.jspecify.annotations.NullMarked;
