/**
 * Raft with planted bugs, to show that the checks find them. Each bug is a subclass of {@link
 * dev.orrery.algorithms.raft.RaftRules} or {@link dev.orrery.algorithms.raft.BugHooks} that overrides one method.
 * Its Javadoc names where the bug occurred in practice and
 * the property that it breaks. {@link dev.orrery.algorithms.raft.mutant.RaftMutants} lists them.
 */
@NullMarked
package dev.orrery.algorithms.raft.mutant;

import org.jspecify.annotations.NullMarked;
