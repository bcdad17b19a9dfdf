/**
 * Single-decree Paxos, the Synod algorithm: one of the proposed values is chosen, even if messages are lost and nodes crash
 * (Lamport, The Part-Time Parliament, TOCS 1998; Paxos Made Simple, 2001). Read it beside §2 of the latter, whose sections are
 * named here.
 *
 * <p>{@link dev.orrery.algorithms.paxos.Proposer}, {@link dev.orrery.algorithms.paxos.Acceptor} and {@link
 * dev.orrery.algorithms.paxos.Learner} are the paper's agents; a process plays one or more of these roles. They are independent of
 * clients and of the type of values. {@link dev.orrery.algorithms.paxos.PaxosRules} has one method for each decision that safety
 * depends on; {@link dev.orrery.algorithms.paxos.PaxosMutants} lists the planted bugs, each of which overrides one of them. {@link dev.orrery.algorithms.paxos.multi Multi-Paxos} uses the same rules and the same learner for each instance; it
 * has its own proposer and acceptor, which handle all instances at once.
 */
@NullMarked
package dev.orrery.algorithms.paxos;

import org.jspecify.annotations.NullMarked;
