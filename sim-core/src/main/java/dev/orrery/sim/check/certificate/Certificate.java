package dev.orrery.sim.check.certificate;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The proof of a verdict on whether a history is linearizable. */
@API(status = STABLE, since = "0.1.0")
public sealed interface Certificate permits Linearization, Explanation {}
