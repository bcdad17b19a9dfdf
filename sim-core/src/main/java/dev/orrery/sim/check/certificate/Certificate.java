package dev.orrery.sim.check.certificate;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A proof that a history is, or is not, linearizable. */
@API(status = STABLE, since = "0.1.0")
public sealed interface Certificate permits Linearization, Explanation {}
