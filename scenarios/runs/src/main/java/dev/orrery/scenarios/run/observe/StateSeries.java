package dev.orrery.scenarios.run.observe;

import dev.orrery.scenarios.result.NodeReports.StateChange;
import dev.orrery.sim.metrics.Gauge;
import java.util.List;

/**
 * The changes of one reported number of one node. When there are too many, every second one is dropped, and from then on
 * only half as many are recorded. The latest one is always kept.
 */
final class StateSeries {

    private final String node;
    private final String name;
    private final Gauge kept = new Gauge();
    private long count;
    private long latestAt;

    StateSeries(String node, String name) {
        this.node = node;
        this.name = name;
    }

    void add(long value, long at) {
        kept.set(value, at);
        latestAt = at;
        count++;
    }

    boolean isThinned() {
        return count > kept.points();
    }

    void appendTo(List<StateChange> changes) {
        for (int i = 0; i < kept.points(); i++) {
            changes.add(new StateChange(kept.timeOf(i), node, name, kept.valueOf(i)));
        }
        StateChange latest = new StateChange(latestAt, node, name, kept.value());
        if (!latest.equals(changes.get(changes.size() - 1))) {
            changes.add(latest);
        }
    }
}
