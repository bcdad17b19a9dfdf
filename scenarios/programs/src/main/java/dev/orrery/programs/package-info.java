/**
 * Runs ordinary Java programs in a simulation: servers and clients with threads, locks, clocks and sockets, written without a simulator in mind.
 * They live in virtual time, are killed and cut off like any other node, and a seed repeats every interleaving of their threads.
 *
 * <p>A virtual machine that runs them needs {@linkplain dev.orrery.programs.rewrite.ProgramAgent an agent}, and JDK 21 or later. It is for tests
 * only.
 */
@NullMarked
package dev.orrery.programs;

import org.jspecify.annotations.NullMarked;
