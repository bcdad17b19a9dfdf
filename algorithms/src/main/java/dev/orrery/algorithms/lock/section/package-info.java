/**
 * The workloads on locks, {@code critical-section}, {@code leader-election} and {@code scheduled-job}, and the client that serves them.
 *
 * <h2>Defaults</h2>
 *
 * <ul>
 *   <li><b>{@code servers}.</b> 4, besides the protected resource. {@code central-lock} has 1.
 *   <li><b>{@code rate} of {@code critical-section}.</b> 10/s, or less if the work would otherwise hold the lock for over a quarter of the
 *       time. Clients then arrive in {@code pairs}, so that they contend, and {@code timeout} is at least twice the {@code length}.
 *   <li><b>{@code patience} of {@code deadlock-free}.</b> Twice the lease or TTL, plus delays such as {@code lock-delay} and the
 *       {@code length} of the work, and at least 10 s. If the run ends sooner, but after 10 s without an acquisition, the check is
 *       inconclusive.
 *   <li><b>{@code permits} of {@code critical-section}.</b> The system's {@code permits}.
 *   <li><b>{@code period} of {@code scheduled-job}.</b> 1 minute. In a run of at most 1 minute, a sixth of the run.
 *   <li><b>{@code min-hold} of {@code scheduled-job}.</b> 0 s, as in ShedLock. If you set none of the workload's options, 1 s or half the
 *       period, whichever is less.
 * </ul>
 *
 * <p>All clients compete for one lock, so {@code keys} has no effect. If they never contend, as at a low constant {@code rate},
 * {@code mutual-exclusion} is not exercised.
 *
 * <p>Waiting for a healthy holder, and for one retry delay after its release, is not an outage. An outage starts when the holder fails.
 */
@NullMarked
package dev.orrery.algorithms.lock.section;

import org.jspecify.annotations.NullMarked;
