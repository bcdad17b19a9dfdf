/**
 * Support for running unmodified Java applications in a simulation: servers and clients that use threads, locks, clocks and sockets. They
 * run in virtual time and can be killed and partitioned like any other node. A seed reproduces the exact interleaving of their threads.
 *
 * <p>Running them requires {@linkplain dev.orrery.programs.rewrite.ProgramAgent a Java agent}. Use such a JVM for tests
 * only.
 */
@NullMarked
package dev.orrery.programs;

import org.jspecify.annotations.NullMarked;
