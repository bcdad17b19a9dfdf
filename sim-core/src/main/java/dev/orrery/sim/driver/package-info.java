/**
 * The behaviour of a client library, or driver, that determines the impact of a failure: which server it uses, how often and when it
 * retries, and when it gives up. The settings are the same for all systems, and their names follow gRPC's service configuration, Envoy,
 * Finagle and the AWS SDKs.
 *
 * <p>Retries add load exactly when servers are slow. So a short overload can become a metastable failure, which persists after its cause is
 * gone (Bronson, Aghayev, Charapko and Zhu, Metastable Failures in Distributed Systems, HotOS 2021). A retry budget or a circuit breaker
 * limits the additional load.
 */
@NullMarked
package dev.orrery.sim.driver;

import org.jspecify.annotations.NullMarked;
