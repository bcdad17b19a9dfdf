/**
 * The threads of a simulated program. Each is a continuation on the thread of the simulation, and each stretch between two calls that may block is
 * one event of its node.
 */
@NullMarked
package dev.orrery.programs.thread;

import org.jspecify.annotations.NullMarked;
