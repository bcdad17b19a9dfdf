/**
 * The trace of a run: its events in order, each with the event that caused it.
 *
 * <p>During a run, each event is stored in numeric arrays, along with one object. Events are converted to text only on demand, because
 * formatting costs more than the simulation itself. An in-memory trace keeps the latest events, and a streamed trace writes events as they
 * are evicted from memory. Both produce the same bytes.
 *
 * <p>The format is JSON with one object per line: a header, the events, and an {@code end} line with a hash of all preceding bytes. No JSON
 * library is used, because there are few value types, the bytes must not depend on a library version, and formatting limits the speed of
 * streamed traces.
 */
@NullMarked
package dev.orrery.sim.trace;

import org.jspecify.annotations.NullMarked;
