package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.RunResult.Goal;
import dev.orrery.sim.Observer;
import dev.orrery.sim.node.NodeId;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts the events that are goals of a scenario or have a threshold, and measures how far replicas are behind if that has one. */
final class NoteCounter implements Observer {
    private final List<String> goals;
    private final Map<String, Times> times = new LinkedHashMap<>();
    /** Null if no threshold limits it. */
    private final @Nullable ReplicaLag lag;
    /** By measure that a threshold limits. */
    private final Map<Measure, RoleOverlap> overlaps = new EnumMap<>(Measure.class);

    /** The virtual times at which an event was reported, in order. */
    private static final class Times {
        private long[] nanos = new long[4];
        private int count;

        void add(long at) {
            if (count == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * count);
            }
            nanos[count++] = at;
        }

        long between(long from, long until) {
            return Arrays.stream(nanos, 0, count)
                    .filter(at -> at >= from && at <= until)
                    .count();
        }
    }

    NoteCounter(List<String> goals, List<Threshold> thresholds) {
        this.goals = goals;
        goals.forEach(goal -> times.put(goal, new Times()));
        thresholds.stream()
                .filter(threshold -> threshold.measure() == Measure.EVENT)
                .forEach(threshold -> times.put(threshold.name(), new Times()));
        lag = thresholds.stream().anyMatch(threshold -> threshold.measure() == Measure.REPLICA_LAG)
                ? new ReplicaLag()
                : null;
        for (Threshold threshold : thresholds) {
            if (threshold.measure() == Measure.SEVERAL_LEADERS) {
                overlaps.put(threshold.measure(), RoleOverlap.ofLeaders());
            } else if (threshold.measure() == Measure.SEVERAL_HOLDERS) {
                overlaps.put(threshold.measure(), RoleOverlap.ofHolders());
            }
        }
    }

    boolean isEmpty() {
        return times.isEmpty() && lag == null && overlaps.isEmpty();
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        Times reported = times.get(event);
        if (reported != null) {
            reported.add(at);
        }
        if (lag != null && (event.equals("member-added") || event.equals("member-removed"))) {
            lag.membership(value, event.equals("member-added"), at);
        }
    }

    @Override
    public void state(NodeId node, String name, long value, long at) {
        if (lag != null && name.equals("commit")) {
            lag.committed(node, value, at);
        }
    }

    @Override
    public void role(NodeId node, String role, long at) {
        if (lag != null) {
            lag.role(node, role, at);
        }
        overlaps.values().forEach(overlap -> overlap.role(node, role, at));
    }

    @Override
    public void down(NodeId node, long at) {
        if (lag != null) {
            lag.down(node, at);
        }
        overlaps.values().forEach(overlap -> overlap.down(node, at));
    }

    /** Returns the longest time by which a replica was behind; empty if it is not measured, or the system reports no commits. */
    Optional<Long> replicaLag(long from, long until) {
        return lag == null || lag.isEmpty() ? Optional.empty() : Optional.of(lag.longest(from, until));
    }

    /** Returns the longest time with several leaders, or several holders of a lock, in nanoseconds; 0 if it is not measured. */
    long overlap(Measure measure, long from, long until) {
        RoleOverlap measured = overlaps.get(measure);
        return measured == null ? 0 : measured.longest(from, until);
    }

    /** Returns whether a lag or an overlap was still growing at the end of the run. */
    boolean isGrowing(Measure measure, long end) {
        if (measure == Measure.REPLICA_LAG) {
            return lag != null && lag.isStalled(end);
        }
        RoleOverlap measured = overlaps.get(measure);
        return measured != null && measured.isOngoing();
    }

    /** Returns whether any node had the role whose overlaps are measured. */
    boolean hadRole(Measure measure) {
        RoleOverlap measured = overlaps.get(measure);
        return measured != null && measured.hadRole();
    }

    /**
     * Returns the number of events with a name, which must be one of those that are counted.
     *
     * @param from virtual nanoseconds
     * @param until virtual nanoseconds, included
     */
    long count(String event, long from, long until) {
        Times reported = times.get(event);
        if (reported == null) {
            throw new IllegalArgumentException(event + " is not counted");
        }
        return reported.between(from, until);
    }

    List<Goal> goals() {
        return goals.stream()
                .map(goal -> new Goal(goal, count(goal, 0, Long.MAX_VALUE)))
                .toList();
    }
}
