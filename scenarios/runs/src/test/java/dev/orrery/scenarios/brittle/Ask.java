package dev.orrery.scenarios.brittle;

import dev.orrery.sim.node.Message;

/** A numbered request. */
record Ask(long number) implements Message {}
