package dev.orrery.algorithms.multiraft;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.NodeConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** A record of the times at which groups had no leader or no majority. All times are in virtual nanoseconds. */
public final class GroupLeaders {
    private final Groups groups;
    private final NodeConditions conditions = new NodeConditions(this::describe);
    private final Map<Integer, NodeId> leaders = new TreeMap<>();
    private LongSupplier now = () -> 0;

    /** Creates a record in which no group has a leader yet. */
    public GroupLeaders(Groups groups) {
        this.groups = groups;
        conditions.record(0);
    }

    /** Returns the observer that records what hindered the servers. */
    public Observer observer() {
        Observer crashes = new Observer() {
            @Override
            public void enters(Simulation simulation) {
                now = simulation::now;
            }

            @Override
            public void down(NodeId node, long at) {
                leaders.values().removeIf(node::equals);
            }
        };
        return Observer.all(crashes, conditions);
    }

    /** Returns the virtual time in nanoseconds. */
    public long now() {
        return now.getAsLong();
    }

    /** Records that a server starts or stops leading a group. A new leader replaces any other. */
    public void changed(int group, NodeId server, boolean leads) {
        if (leads) {
            leaders.put(group, server);
        } else {
            leaders.remove(group, server);
        }
        conditions.record(now());
    }

    /** Returns the recorded facts, in the order of their starts. */
    public List<Fact> facts() {
        return conditions.facts();
    }

    private List<String> describe(NodeConditions current) {
        List<String> clauses = new ArrayList<>();
        for (int group = 0; group < groups.all().size(); group++) {
            List<NodeId> members = groups.members(group);
            clauses.addAll(current.lackOfQuorum(members, members.size() / 2 + 1, "voters of group " + group));
            if (!leaders.containsKey(group)) {
                clauses.add("group " + group + " ("
                        + String.join(", ", members.stream().map(NodeId::name).toList()) + ") had no leader");
            }
        }
        return clauses;
    }
}
