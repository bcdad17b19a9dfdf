/**
 * A load balancer: proxies in front of stateless backends. A {@code Proxy} forwards and retries requests, its {@code Policy} chooses the
 * servers, and an {@code Upstream} holds what its requests share about one server. The rules are those of nginx 1.22 and HAProxy 2.6.
 */
@NullMarked
package dev.orrery.algorithms.proxy;

import org.jspecify.annotations.NullMarked;
