/**
 * Coverage with names: what the runs of a sweep have tried, and what they never did.
 *
 * <p>A {@code CoverageLog} observes one run, and a {@code Coverage} counts the runs in which each thing happened. What can happen is known
 * from the language's kinds of faults, from the roles, events and options of the system, and from the calls of {@code Host.sometimes} in its
 * classes; the {@code Holes} are what has no run. The idea that tests must tell which rare code they reach is that of FoundationDB's
 * {@code CODE_PROBE} and of Antithesis's <em>sometimes assertions</em>.
 */
@NullMarked
package dev.orrery.scenarios.coverage;

import org.jspecify.annotations.NullMarked;
