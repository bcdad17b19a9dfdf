package dev.orrery.scenarios.brittle;

import dev.orrery.sim.node.Message;

/** A message without effect, as a later version of the system might send it. */
record Chatter() implements Message {}
