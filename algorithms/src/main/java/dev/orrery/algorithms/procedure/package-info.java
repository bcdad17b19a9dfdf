/**
 * The client's side of a transaction on any store: what it computes between reading and writing, and how it commits optimistically.
 */
@NullMarked
package dev.orrery.algorithms.procedure;

import org.jspecify.annotations.NullMarked;
