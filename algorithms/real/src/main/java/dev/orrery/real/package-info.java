/** The installed Redis and etcd as systems of a scenario. The servers are real, and the clients are small libraries on simulated TCP. */
@NullMarked
package dev.orrery.real;

import org.jspecify.annotations.NullMarked;
