/**
 * A lock like that of etcd's clients, based on keys and leases (etcd's {@code client/v3/concurrency} and {@code server/lease}). The
 * replicated table is independent of time: the leader decides by its own clock when a lease expires, and appends that to the log.
 *
 * <p>As in etcd's {@code concurrency.Mutex}, the key's revision is the fencing token, and a new leader restarts all leases.
 */
@NullMarked
package dev.orrery.algorithms.lock.lease;

import org.jspecify.annotations.NullMarked;
