/**
 * Data placement in Dynamo. Each membership {@link dev.orrery.algorithms.dynamo.ring.View} has a
 * {@link dev.orrery.algorithms.dynamo.ring.PartitionTable}, and {@link dev.orrery.algorithms.dynamo.ring.PartitionOwnership} tracks one
 * server's ownership across all views.
 *
 * <p>The key space is divided into equal-sized partitions. Each partition is owned by the first servers on the ring, starting from the
 * partition's end. This is the paper's second strategy (DeCandia et al., SOSP 2007, §6.2). A partition therefore moves as a whole, and has
 * a single Merkle tree.
 */
@NullMarked
package dev.orrery.algorithms.dynamo.ring;

import org.jspecify.annotations.NullMarked;
