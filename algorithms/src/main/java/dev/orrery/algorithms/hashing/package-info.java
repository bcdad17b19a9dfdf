/**
 * Consistent hashing, which maps keys to a changing set of members so that a membership change moves few keys.
 *
 * <p>A {@link dev.orrery.algorithms.hashing.Placement} is an immutable snapshot that maps a key's hash to one of its
 * {@link dev.orrery.algorithms.hashing.Members}. The next epoch's placement is derived from the current placement and the new members. All
 * types are plain data structures that work without a simulation. Hash functions come from hash4j and {@link dev.orrery.sim.random.Mix},
 * except where a format requires a specific function.
 *
 * <pre>{@code
 * Ring ring = Ring.of(Members.named("a", "b", "c"), 100);
 * long hash = ring.hash("user:42".getBytes(UTF_8));
 * List<Member> preferenceList = ring.replicas(hash, 3);
 * Ring next = ring.with(ring.members().join(new Member("d", 2, "east")));
 * }</pre>
 *
 * <p>Always get a hash from the placement's own {@code hash} method, because the algorithms use different hash functions. To choose the
 * function, wrap a placement: {@code HashFunction.MURMUR3.applyTo(ring)}.
 *
 * <p>Algorithms such as {@code jump} sort their members by name, with {@code n2} before {@code n10}. To keep your list order
 * instead, use {@code Algorithm.placeAsGiven}. {@code Nginx}, {@code Haproxy}, {@code Twemproxy} and {@code Envoy} create their placements
 * from a {@code ServerList}.
 */
@NullMarked
package dev.orrery.algorithms.hashing;

import org.jspecify.annotations.NullMarked;
