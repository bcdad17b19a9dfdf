package com.example.notebook;

import dev.orrery.sim.node.Message;
import org.jspecify.annotations.Nullable;

/** The content of a page; null if it is empty. */
record Answer(@Nullable Long content) implements Message {}
