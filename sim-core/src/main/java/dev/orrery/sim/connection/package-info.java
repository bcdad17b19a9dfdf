/**
 * Connections between processes: reliable, ordered streams of messages, for programs that expect TCP. They are built on ordinary messages,
 * so all faults of the simulated network apply to them.
 *
 * <p>The protocol implements the parts of TCP (RFC 9293) that programs can observe. Both ends assign an ID to a connection, so old segments
 * are never attributed to a new connection. Segments are numbered, acknowledged and resent. A segment for an unknown connection triggers a
 * reset. There is no flow control.
 */
@NullMarked
package dev.orrery.sim.connection;

import org.jspecify.annotations.NullMarked;
