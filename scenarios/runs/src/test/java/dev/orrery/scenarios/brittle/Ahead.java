package dev.orrery.scenarios.brittle;

import dev.orrery.sim.node.Message;

/** Sent before each {@link Ask}, so that the server detects reordering. */
record Ahead(long number) implements Message {}
