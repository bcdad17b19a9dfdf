package com.example.fields;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.node.StatePanel;
import org.jspecify.annotations.Nullable;

/** A user's process without a {@code describe} method. */
public class Holder implements Server {
    public @Nullable Object value;
    public transient long ignored;

    public Holder(@Nullable Object value) {
        this.value = value;
    }

    @Override
    public void receive(NodeId from, Message request, Reply reply) {}

    /** The same process with a description. */
    public static final class Described extends Holder {
        public Described() {
            super(1);
        }

        @Override
        public void describe(StatePanel panel) {
            panel.show("described", value);
        }
    }
}
