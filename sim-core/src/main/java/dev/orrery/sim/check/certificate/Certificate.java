package dev.orrery.sim.check.certificate;

/** A proof that a history is, or is not, linearizable. */
public sealed interface Certificate permits Linearization, Explanation {}
