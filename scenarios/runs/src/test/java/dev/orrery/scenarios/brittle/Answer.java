package dev.orrery.scenarios.brittle;

import dev.orrery.sim.node.Message;

/** The response to an {@link Ask}, without content. */
record Answer() implements Message {}
