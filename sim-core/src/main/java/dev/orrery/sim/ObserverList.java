package dev.orrery.sim;

import dev.orrery.sim.node.NodeId;
import java.util.List;

/** Several observers in place of one. */
record ObserverList(List<Observer> all) implements Observer {
    @Override
    public void enters(Simulation simulation) {
        all.forEach(each -> each.enters(simulation));
    }

    @Override
    public void role(NodeId node, String role, long at) {
        all.forEach(each -> each.role(node, role, at));
    }

    @Override
    public void down(NodeId node, long at) {
        all.forEach(each -> each.down(node, at));
    }

    @Override
    public void conditionsChanged(long at) {
        all.forEach(each -> each.conditionsChanged(at));
    }

    @Override
    public void storageLost(NodeId node) {
        all.forEach(each -> each.storageLost(node));
    }

    @Override
    public void runEnded() {
        all.forEach(Observer::runEnded);
    }

    @Override
    public void state(NodeId node, String name, long value, long at) {
        all.forEach(each -> each.state(node, name, value, at));
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        all.forEach(each -> each.note(node, event, field, value, at));
    }
}
