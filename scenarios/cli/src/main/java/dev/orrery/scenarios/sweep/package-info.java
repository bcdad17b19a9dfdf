/**
 * Sweeps: very many runs of one scenario, each with another seed, and their summary.
 *
 * <p>A sweep runs one simulation on each thread, and the simulations share no state. The results are accumulated in a
 * {@code Tally}: sums, the smallest seeds of each failure's signature, and samples of bounded size. Tallies can be merged
 * in any order, so the summary of a sweep has the same bytes on one thread or on eight, without or with interruptions, on
 * one machine or in parts on many.
 *
 * <p>The Good–Turing estimator predicts how much is left to find: the share of runs with a situation that occurred in no
 * other run is the probability that a further run shows something new (I. J. Good, <em>The population frequencies of
 * species and the estimation of population parameters</em>, Biometrika 40, 1953). If none of n runs failed, at most 3/n of
 * all seeds fail, at a confidence of 95 % (Hanley and Lippman-Hand, <em>If nothing goes wrong, is everything all
 * right?</em>, JAMA 249, 1983). The mix of random faults is drawn for each seed (Groce et al., <em>Swarm testing</em>,
 * ISSTA 2012).
 */
@NullMarked
package dev.orrery.scenarios.sweep;

import org.jspecify.annotations.NullMarked;
