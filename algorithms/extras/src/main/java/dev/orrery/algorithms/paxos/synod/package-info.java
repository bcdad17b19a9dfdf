/**
 * The system {@code paxos-synod}, its clients, and its workload {@code consensus}. Proposers, which are also learners, and acceptors
 * run on separate nodes.
 *
 * <p>The first servers are the proposers. Acceptors ignore outdated requests, and the proposer retries after a random delay.
 *
 * <p>The checks {@code agreement} and {@code validity} apply the paper's consensus requirements to all proposals ever accepted.
 * {@code SynodExplorationTest} checks them for every event order in small clusters.
 */
@NullMarked
package dev.orrery.algorithms.paxos.synod;

import org.jspecify.annotations.NullMarked;
