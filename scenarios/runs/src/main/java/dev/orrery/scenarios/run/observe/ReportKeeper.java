package dev.orrery.scenarios.run.observe;

import dev.orrery.scenarios.result.Lane;
import dev.orrery.scenarios.result.NodeReports;
import dev.orrery.scenarios.result.NodeReports.RoleChange;
import dev.orrery.scenarios.result.NodeReports.StateChange;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.metrics.Gauge;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Records the roles and states that nodes report, up to a maximum, and notices when something was left out. */
public final class ReportKeeper implements Observer {
    /** The maximum number of role changes that are kept. */
    static final int MAX_ROLE_CHANGES = 20_000;

    /** The maximum number of recorded state series, one for each reported number of each node. */
    static final int MAX_SERIES = 2_000;

    private final List<RoleChange> roles = new ArrayList<>();
    private final Map<Watched, StateSeries> series = new LinkedHashMap<>();
    private long rolesLeftOut;
    private boolean seriesLeftOut;

    private @Nullable Simulation simulation;

    private record Watched(int node, String name) {}

    @Override
    public void enters(Simulation entered) {
        simulation = entered;
    }

    /** Records that a server was removed. That others are down follows from the faults that stopped them. */
    @Override
    public void down(NodeId node, long at) {

        if (simulation != null && simulation.isRemoved(node)) {
            role(node, Lane.DOWN, at);
        }
    }

    @Override
    public void role(NodeId node, String role, long at) {

        if (roles.size() < MAX_ROLE_CHANGES) {
            roles.add(new RoleChange(at, node.name(), role));
        } else {
            rolesLeftOut++;
        }
    }

    @Override
    public void state(NodeId node, String name, long value, long at) {
        Watched watched = new Watched(node.index(), name);
        StateSeries known = series.get(watched);
        if (known == null) {
            if (series.size() == MAX_SERIES) {
                seriesLeftOut = true;
                return;
            }
            known = new StateSeries(node.name(), name);
            series.put(watched, known);
        }
        known.add(value, at);
    }

    /** Returns the changes of roles, in the order of time. */
    public List<RoleChange> roles() {
        return roles;
    }

    public NodeReports reports() {
        List<StateChange> states = new ArrayList<>();
        series.values().forEach(each -> each.appendTo(states));
        states.sort(Comparator.comparingLong(StateChange::at));
        return new NodeReports(roles, states);
    }

    /** Returns notices about omitted reports. */
    public List<String> notices() {
        List<String> notices = new ArrayList<>();
        if (rolesLeftOut > 0) {
            notices.add("the last " + rolesLeftOut + " role changes are omitted: a result stores at most "
                    + MAX_ROLE_CHANGES);
        }
        if (seriesLeftOut) {
            notices.add("some node states are omitted: a result stores at most " + MAX_SERIES + " state series");
        }
        long thinned = series.values().stream().filter(StateSeries::isThinned).count();
        if (thinned > 0) {
            notices.add(thinned + (thinned == 1 ? " state series was" : " state series were")
                    + " downsampled to at most " + Gauge.CAPACITY + " points");
        }
        return notices;
    }
}
