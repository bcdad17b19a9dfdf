/**
 * Multi-Paxos: a sequence of instances of the Synod, the i-th of which chooses the i-th command of a replicated state machine
 * (Lamport, Paxos Made Simple, 2001, §3, whose sections are named here; The Part-Time Parliament, TOCS 1998, §3; van Renesse
 * and Altinbuken, Paxos Made Moderately Complex, ACM Computing Surveys 2015).
 *
 * <p>A server is proposer, acceptor, learner and replica in one: {@link dev.orrery.algorithms.paxos.multi.MultiPaxosServer}. The leader
 * has executed phase 1 for all instances at once, so that each command needs phase 2 only. Quorum sizes may differ between the phases
 * ({@link dev.orrery.algorithms.paxos.multi.Quorums}). Storage is asynchronous: changes made during a sync share the next record and
 * the next sync. Decisions that safety depends on are in {@link dev.orrery.algorithms.paxos.PaxosRules}.
 *
 * <p>In a server's reported state, {@code term} is the ballot's round, and {@code commit} is the instance up to which all instances are known
 * to be chosen. Snapshots, pre-vote and disk faults work as in Raft.
 *
 * <ul>
 *   <li><b>Leader.</b> The leader runs phase 1 once for all open instances. It then runs only phase 2, until an acceptor promises a higher
 *       ballot or no quorum responds (§3).
 *   <li><b>Gaps.</b> A new leader re-proposes the values reported in promises, and fills gaps with no-ops (§3).
 *   <li><b>Candidates.</b> A candidate learns all instances that any acceptor in its quorum knows to be chosen, so promises stay small.
 *   <li><b>Learning.</b> The leader announces chosen instances in its next message. Servers request missing instances (§2.3).
 *   <li><b>Quorums.</b> {@code phase-1-quorum} plus {@code phase-2-quorum} must exceed the number of acceptors (Howard et al., Flexible
 *       Paxos).
 *   <li><b>Disk loss.</b> The server knows that it has forgotten its promises, so it stops being an acceptor and takes the role
 *       {@code learner}. With fewer than {@code phase-1-quorum} acceptors left, no leader can be elected (Michael et al., DISC 2017).
 * </ul>
 */
@NullMarked
package dev.orrery.algorithms.paxos.multi;

import org.jspecify.annotations.NullMarked;
