package dev.orrery.sim;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.runtime.ReportListener;
import dev.orrery.sim.trace.TraceRecorder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The trace and all observers of a run, notified in the order in which they were added. */
final class Observers implements ReportListener {
    private final @Nullable TraceRecorder recorder;
    private final List<Observer> observers = new ArrayList<>();
    private final Set<String> reached = new LinkedHashSet<>();

    Observers(@Nullable TraceRecorder recorder) {
        this.recorder = recorder;
    }

    void add(Observer observer) {
        if (observer instanceof ObserverList list) {
            list.all().forEach(this::add);
        } else {
            observers.add(observer);
        }
    }

    @Override
    public void role(NodeId node, String role, long at) {
        if (recorder != null) {
            recorder.role(at, node, role);
        }
        for (Observer observer : observers) {
            observer.role(node, role, at);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        for (Observer observer : observers) {
            observer.down(node, at);
        }
    }

    @Override
    public void conditionsChanged(long at) {
        for (Observer observer : observers) {
            observer.conditionsChanged(at);
        }
    }

    @Override
    public void storageLost(NodeId node) {
        observers.forEach(observer -> observer.storageLost(node));
    }

    @Override
    public void reached(String situation) {
        reached.add(situation);
    }

    /** Returns the situations that processes have reached, in the order of the first time. */
    List<String> reached() {
        return List.copyOf(reached);
    }

    void runEnded() {
        observers.forEach(Observer::runEnded);
    }

    @Override
    public void state(NodeId node, String name, long value, long at) {
        if (recorder != null) {
            recorder.state(at, node, name, value);
        }
        for (Observer observer : observers) {
            observer.state(node, name, value, at);
        }
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        if (recorder != null) {
            recorder.note(at, node, event, field, value);
        }
        for (Observer observer : observers) {
            observer.note(node, event, field, value, at);
        }
    }
}
