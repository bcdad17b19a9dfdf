package dev.orrery.sim;

/**
 * A listener for crash points, where a crash of a node does the most harm: before it sends a message, and after it issues a write. The listener may
 * kill the node immediately. Register it with {@link Simulation#attend}. {@link Moments} is the former name of this type.
 */
public interface CrashPoints extends Moments {}
