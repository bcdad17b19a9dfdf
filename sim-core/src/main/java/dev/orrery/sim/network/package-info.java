/**
 * The simulated network, which decides whether, when and how often each message arrives, and whether it is corrupted.
 *
 * <p>Each random choice has a key that consists of the link, the message type, the message's ordinal among that type on that link, and the
 * kind of choice. Adding or removing a message therefore does not affect messages on other links or of other types. Adding or removing a
 * {@link dev.orrery.sim.network.LinkCondition} changes only its own choices. Overlapping conditions on a link are combined once, when a
 * message first uses the link after a change. A link without conditions has no overhead.
 *
 * <p>The same keys let you specify an outcome explicitly. A {@link dev.orrery.sim.network.Delivery} identifies a message by its link, type
 * and ordinal, and states what happens to it. {@link dev.orrery.sim.network.Network#reseed} changes all later choices and leaves earlier
 * choices unchanged. A {@link dev.orrery.sim.network.DropReason} explains why a message was lost.
 *
 * <p>The conditions follow netem and the FoundationDB and TigerBeetle simulators. The ways to block a link follow Elasticsearch's
 * {@code DisruptableMockTransport}.
 */
@NullMarked
package dev.orrery.sim.network;

import org.jspecify.annotations.NullMarked;
