package dev.orrery.algorithms.raft.group;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.NodeConditions;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The times at which groups had no leader or no majority, as the reason for outages. All times are in virtual nanoseconds. */
public final class GroupLeaders implements StallReason {
    private final Groups groups;
    private final NodeConditions conditions = new NodeConditions();
    private final Map<Integer, NodeId> leaders = new TreeMap<>();
    /** By group, the times at which it lost its leader and had one again, in turn. It has none at the beginning. */
    private final List<List<Long>> changes = new ArrayList<>();
    /** All changes of leaders, in the order of time. */
    private final List<Election> elections = new ArrayList<>();

    private LongSupplier now = () -> 0;

    private record Election(int group, NodeId leader, long at) {}

    /** Creates a record in which no group has a leader yet. */
    public GroupLeaders(Groups groups) {
        this.groups = groups;
        groups.all().forEach(group -> changes.add(new ArrayList<>(List.of(0L))));
    }

    /** Returns the observer that records what hindered the servers. */
    public Observer observer() {
        return Observer.all(conditions, new Observer() {
            @Override
            public void enters(Simulation simulation) {
                now = simulation::now;
            }

            @Override
            public void down(NodeId node, long at) {
                GroupLeaders.this.down(node, at);
            }
        });
    }

    /** Returns the virtual time in nanoseconds. */
    public long now() {
        return now.getAsLong();
    }

    /** Records that a server begins or ceases to lead a group. */
    public void changed(int group, NodeId server, boolean leads) {
        if (leads) {
            began(group, server, now());
        } else {
            ended(group, server, now());
        }
    }

    /** Records that a server leads a group, in place of any other. */
    void began(int group, NodeId leader, long at) {
        NodeId before = leaders.put(group, leader);
        if (before == null) {
            changes.get(group).add(at);
        }
        if (!leader.equals(before)) {
            elections.add(new Election(group, leader, at));
        }
    }

    /** Records that a server no longer leads a group. */
    void ended(int group, NodeId leader, long at) {
        if (leader.equals(leaders.get(group))) {
            leaders.remove(group);
            changes.get(group).add(at);
        }
    }

    /** Records that a server is down. */
    void down(NodeId server, long at) {
        for (int group = 0; group < changes.size(); group++) {
            ended(group, server, at);
        }
    }

    @Override
    public @Nullable String between(long from, long to) {
        List<String> without = new ArrayList<>();
        for (int group = 0; group < changes.size(); group++) {
            List<NodeId> members = groups.members(group);
            long missing = missing(changes.get(group), from, to);
            String noMajority = conditions.withoutQuorum(members, members.size() / 2 + 1, from, to);
            if (missing > 0 || noMajority != null) {
                without.add("group " + group + " (" + names(group) + ") had no "
                        + (missing > 0 ? "leader for " + Durations.brief(missing) : "majority")
                        + (noMajority == null ? "" : ": " + noMajority));
            } else {
                addStoppedLeader(group, from, to, without);
            }
        }
        return without.isEmpty() ? null : String.join(", and ", without);
    }

    /** Adds the leader that a group had at the beginning of a period, if it could not lead during most of it. */
    private void addStoppedLeader(int group, long from, long to, List<String> reasons) {
        elections.stream()
                .filter(election -> election.group() == group && election.at() <= from)
                .reduce((earlier, latest) -> latest)
                .map(Election::leader)
                .ifPresent(leader -> {
                    List<NodeId> members = groups.members(group);
                    String stopped = conditions.stopped(List.of(leader), from, to);
                    boolean isCutOff = conditions.isCutOff(leader, members, members.size() / 2 + 1, from, to);
                    if (!stopped.isEmpty() || isCutOff) {
                        reasons.add(leader + ", the leader of group " + group + " (" + names(group) + "),"
                                + (isCutOff
                                        ? " was partitioned from the majority"
                                        : stopped.substring(leader.name().length())));
                    }
                });
    }

    private String names(int group) {
        return String.join(
                ", ", groups.members(group).stream().map(NodeId::name).toList());
    }

    private static long missing(List<Long> times, long from, long to) {
        long missing = 0;
        for (int i = 0; i < times.size(); i += 2) {
            long end = i + 1 < times.size() ? times.get(i + 1) : Long.MAX_VALUE;
            missing += Math.max(0, Math.min(to, end) - Math.max(from, times.get(i)));
        }
        return missing;
    }
}
