package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A listener for crash points, where a crash of a node does the most harm: before it sends a message, and after it issues a write. The listener may
 * kill the node immediately. Register it with {@link Simulation#attend}. {@link Moments} is the former name of this type.
 */
@API(status = STABLE, since = "0.3.0")
public interface CrashPoints extends Moments {}
