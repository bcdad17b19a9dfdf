/**
 * The guarantees of the store, checked on its servers and clients. A multi-value register is not linearizable with any quorums: a
 * concurrent write may be seen by one read and missed by the next. With overlapping quorums, each read finds all writes that were
 * acknowledged before it started, and none that had been replaced by then: Lamport's regularity (<i>On Interprocess
 * Communication</i>, 1986), extended to several values.
 *
 * <p>If R + W &gt; N and sloppy quorums are off, two checks hold even while servers crash, join and leave. A read sees all writes that were
 * acknowledged before it started ({@code no-lost-writes}), and no value that had been replaced by then ({@code no-resurrection}). Both checks
 * use the clients' requests and responses, not the store's version vectors.
 *
 * <h2>Session guarantees</h2>
 *
 * <p>To check what each client sees, list session checks, for example {@code checks: [read-your-writes, monotonic-reads]}. With R + W &lt;= N,
 * a partition can make them fail. On {@code mv-register}, they also report these violations:
 *
 * <ul>
 *   <li><b>{@code read-your-writes}.</b> A read lacks the client's last write, and no returned value or delete can have replaced it.
 *   <li><b>{@code monotonic-reads}.</b> A read lacks a value from the client's previous read in the same way, or a value returns after it had
 *       disappeared.
 *   <li><b>{@code monotonic-writes}.</b> Two writes of one client are siblings.
 *   <li><b>{@code writes-follow-reads}.</b> A write is a sibling of a value that its client had read.
 *   <li><b>{@code causal}.</b> A read lacks a write in its causal past, or returns a value that precedes such a write.
 * </ul>
 *
 * <p>A history does not record which versions a write replaced. These checks assume that a write or delete can have replaced any write that
 * started before it completed. If its outcome is unknown, it can have replaced later writes too. {@code no-lost-writes} knows the replaced
 * versions, so it is stricter.
 */
@NullMarked
package dev.orrery.algorithms.dynamo.check;

import org.jspecify.annotations.NullMarked;
