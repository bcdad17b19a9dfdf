package com.example.notebook;

import dev.orrery.sim.node.Message;
import org.jspecify.annotations.Nullable;

/** A request to write a page, or to read it if {@code content} is null. */
record Ask(long page, @Nullable Long content) implements Message {}
