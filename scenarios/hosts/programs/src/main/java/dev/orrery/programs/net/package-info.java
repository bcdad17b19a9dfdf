/**
 * The sockets of simulated programs: reliable, ordered streams over messages that may be lost, repeated, damaged and reordered, with what TCP does
 * about it.
 */
@NullMarked
package dev.orrery.programs.net;

import org.jspecify.annotations.NullMarked;
