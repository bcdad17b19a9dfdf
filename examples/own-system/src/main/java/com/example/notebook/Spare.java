package com.example.notebook;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;

/** A server without a task. */
record Spare(Host host) implements Process {
    @Override
    public void start() {
        host.role("spare");
    }

    @Override
    public void receive(NodeId from, Message message) {}
}
