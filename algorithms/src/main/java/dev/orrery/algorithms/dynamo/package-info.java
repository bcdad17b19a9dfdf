/**
 * A replicated key-value store on consistent hashing that accepts writes during crashes and partitions: DeCandia et al., <i>Dynamo: Amazon's Highly
 * Available Key-value Store</i>, SOSP 2007, whose terms are used here.
 *
 * <p>Any {@link dev.orrery.algorithms.dynamo.DynamoServer} accepts client requests. Its {@link dev.orrery.algorithms.dynamo.Coordinator} sends them
 * to the owners of the key's partition in a {@link dev.orrery.algorithms.dynamo.Round}, and answers when a quorum has. {@link
 * dev.orrery.algorithms.dynamo.Membership} spreads the views of the ring, {@link dev.orrery.algorithms.dynamo.KeyTransfer} transfers keys to new owners,
 * and {@link dev.orrery.algorithms.dynamo.HintedHandoff} and {@link dev.orrery.algorithms.dynamo.AntiEntropy} make replicas converge. The decisions
 * that safety depends on are in {@link dev.orrery.algorithms.dynamo.DynamoRules}; {@link dev.orrery.algorithms.dynamo.DynamoMutants} lists the planted
 * bugs, each of which overrides one of them.
 *
 * <p>The paper leaves open how quorums overlap while the ring changes. Here a replica answers only requests under its own view, and a new owner
 * answers only after enough former owners have adopted the new view and sent their keys. So quorums overlap across a change too.
 *
 * <h2>Implementation</h2>
 *
 * <p>N is {@code replicas}, R is {@code read-quorum} and W is {@code write-quorum}.
 *
 * <ul>
 *   <li><b>Placement.</b> The ring has {@code partitions} of equal size. Each is owned by the first N distinct servers after its end, in as
 *       many zones as possible ({@code across-zones}) (§4.3, §4.6, §6.2, strategy 2).
 *   <li><b>Versions.</b> Siblings have a version vector. Each version also has a dot, which distinguishes concurrent writes by one coordinator
 *       (§4.4, Preguiça et al. 2010).
 *   <li><b>Deletion.</b> A tombstone stays for {@code tombstone-grace}, then until all owners have it, then for another grace period. All
 *       owners drop it together.
 *   <li><b>Membership.</b> An administrator creates each view, and gossip spreads it (§4.8.1).
 *   <li><b>Quorums across views.</b> A replica serves only requests that match its own view, and persists that view before it responds (not in
 *       the paper).
 *   <li><b>New owners.</b> A new owner serves a partition once N - min(R, W) + 1 former owners have adopted the new view and sent all keys. If
 *       a former owner never received the keys, its predecessors stand in. If too few remain, no new owner serves the partition, because an
 *       acknowledged write may be lost (not in the paper).
 *   <li><b>Disk loss.</b> The server becomes a new member, and fetches all its keys before it responds.
 * </ul>
 *
 * <p>The model is safer than Cassandra in two ways that no option changes. Cassandra drops a tombstone after {@code gc_grace_seconds} even if
 * an owner has missed it, so deleted data can return. Its replicas have also long served coordinators with a different view of the ring. To
 * see these effects, set {@code mutant: S04} or {@code mutant: S09}.
 *
 * <h2>Replace a server</h2>
 *
 * <p>With R + W &gt; N and either quorum set to 1, a new owner needs all N former owners. For example, with R = 1, a missing former owner
 * could still serve reads under the old view. {@code replace-node} kills a former owner, so the replacement never completes, and
 * {@code convergence} reports the missing server. Use quorums of at least 2, or use {@code add-node} and then {@code remove-node}.
 */
@NullMarked
package dev.orrery.algorithms.dynamo;

import org.jspecify.annotations.NullMarked;
