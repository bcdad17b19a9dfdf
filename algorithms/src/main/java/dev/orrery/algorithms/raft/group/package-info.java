/**
 * Services on a Raft group: what a leader does while it leads, and the commands that it puts into its own log.
 *
 * <p>To build a system whose leader does more than replicate commands, use {@code GroupMember}. It starts a {@code Service} whenever its
 * server becomes leader, and stops it when that term ends. For example, {@code Lessor} in {@code raft-lease-lock} proposes lease revocations.
 */
@NullMarked
package dev.orrery.algorithms.raft.group;

import org.jspecify.annotations.NullMarked;
