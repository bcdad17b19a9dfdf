package dev.orrery.scenarios.run.observe;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The times at which several nodes had a role that only one of them should have: one did not know that it was replaced. */
public final class RoleOverlap implements Observer {

    /** The role of a client with a lock. */
    private static final List<String> HOLDER = List.of("holder");

    /** The minimum length of an overlap that is worth reporting. A node that was replaced usually learns of it sooner. */
    private static final long NOTICED_NANOS = 1_000_000_000;

    private final List<String> roles;
    private final Set<NodeId> nodes = new TreeSet<>();
    private String latest = "";
    private final List<Overlap> overlaps = new ArrayList<>();

    /** A period, in virtual nanoseconds, in which at least two of these nodes had the role at every moment. */
    public record Overlap(long from, long to, Set<NodeId> nodes, String role) {

        /** Returns whether a threshold on overlaps of this role was missed. */
        public boolean misses(List<RunResult.Threshold> thresholds) {
            MetricKind metric = HOLDER.contains(role) ? MetricKind.SEVERAL_HOLDERS : MetricKind.SEVERAL_LEADERS;
            return thresholds.stream()
                    .anyMatch(each ->
                            each.verdict() == Verdict.FAIL && each.name().startsWith(metric.word()));
        }

        /** Returns the nodes and the time, as a clause. */
        public String describe() {
            return (nodes.size() == 2 ? "" : "at least two of ") + OperationText.list(List.copyOf(nodes))
                    + " overlapped for " + Durations.brief(to - from) + ", starting at " + Durations.brief(from);
        }

        long within(long begin, long end) {
            return Math.min(to, end) - Math.max(from, begin);
        }
    }

    private RoleOverlap(List<String> roles) {
        this.roles = roles;
    }

    static RoleOverlap ofLeaders() {
        return new RoleOverlap(Roles.LEADERS);
    }

    static RoleOverlap ofHolders() {
        return new RoleOverlap(HOLDER);
    }

    @Override
    public void role(NodeId node, String role, long at) {
        if (nodes.contains(node) != roles.contains(role)) {
            latest = roles.contains(role) ? role : latest;
            change(node, at);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        if (nodes.contains(node)) {
            change(node, at);
        }
    }

    /** Returns whether any node had one of the roles. */
    public boolean hadRole() {
        return !latest.isEmpty();
    }

    /** Returns whether several nodes currently have the role. */
    private boolean isOngoing() {
        return nodes.size() > 1;
    }

    /** Returns the overlap that lasts until the end of a run; empty if there is none. */
    public Optional<Overlap> ongoing(long end) {
        return isOngoing()
                ? Optional.of(new Overlap(overlaps.get(overlaps.size() - 1).from(), end, nodes, latest))
                : Optional.empty();
    }

    private void change(NodeId node, long at) {
        if (nodes.remove(node)) {
            if (nodes.size() == 1) {
                Overlap open = overlaps.remove(overlaps.size() - 1);
                overlaps.add(new Overlap(open.from(), at, open.nodes(), open.role()));
            }
            return;
        }
        nodes.add(node);
        if (nodes.size() == 2) {
            overlaps.add(new Overlap(at, Long.MAX_VALUE, new TreeSet<>(nodes), latest));
        } else if (nodes.size() > 2) {
            overlaps.get(overlaps.size() - 1).nodes().add(node);
        }
    }

    /** Returns the longest time with several nodes in this role between two times, in nanoseconds. */
    public long longest(long from, long until) {
        return overlaps.stream()
                .mapToLong(overlap -> overlap.within(from, until))
                .reduce(0, Math::max);
    }

    /** Returns the end of the overlap that is going on at a time, in nanoseconds, or else that time. An unfinished overlap never ends. */
    public long endOfOverlapAt(long time) {
        return overlaps.stream()
                .filter(overlap -> overlap.from() < time)
                .mapToLong(Overlap::to)
                .reduce(time, Math::max);
    }

    /** Returns the longest overlap until the end of a run; empty if all were short and missed no threshold. */
    public Optional<Overlap> noticeable(long end, List<RunResult.Threshold> thresholds) {
        long longest = longest(0, end);
        return overlaps.stream()
                .filter(overlap -> overlap.within(0, end) == longest)
                .findFirst()
                .filter(overlap -> longest >= NOTICED_NANOS || overlap.misses(thresholds))
                .map(overlap -> new Overlap(overlap.from(), overlap.from() + longest, overlap.nodes(), overlap.role()));
    }
}
