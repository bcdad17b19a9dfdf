/**
 * A run of Raft as a behaviour of its published specification (Ongaro, {@code raft.tla}, 2014; dissertation, appendix B), with
 * one step for each action, even if a server did several at once. {@link dev.orrery.algorithms.raft.specification.StepRecorder}
 * records the steps during a run.
 *
 * <p>The servers differ from the specification as follows:
 *
 * <ul>
 *   <li>terms start at 0, there at 1;
 *   <li>a candidate votes for itself at once, there by a message to itself;
 *   <li>a message with several entries corresponds to several messages with one entry each, sent and received one after the
 *       other; of the answers to them, only the last is received;
 *   <li>an answer is sent when its request is handled, although it really leaves only when the state that it depends on is
 *       durable. So {@code Restart} may restore an earlier state than that before the crash: changes that were not synced, and
 *       that no message had reported, are lost;
 *   <li>the first entry of each leader, a no-op, is a {@code ClientRequest};
 *   <li>the commit index of a follower does not decrease;
 *   <li>a leader's {@code matchIndex} does not decrease after a late response, but only if a follower has lost its log;
 *   <li>a leader sends entries from other indices than {@code nextIndex}: later ones while earlier ones are in flight, and
 *       after a rejection those after the last index at which the logs may match;
 *   <li>a leader may commit later, since it counts itself only for entries that it has synced;
 *   <li>pre-vote, snapshots and leadership transfer are not in the specification, and neither are their messages; the resulting
 *       changes have their own actions.
 * </ul>
 */
@NullMarked
package dev.orrery.algorithms.raft.specification;

import org.jspecify.annotations.NullMarked;
