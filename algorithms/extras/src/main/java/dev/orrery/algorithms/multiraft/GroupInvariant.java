package dev.orrery.algorithms.multiraft;

import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.raft.check.RaftChecks;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An invariant of Raft, judged for each group by itself: two groups may have leaders of the same term, and different logs. */
public final class GroupInvariant implements Invariant {
    private final Supplier<Invariant> make;
    private final Invariant sample;
    private final int parts;
    private final Map<Integer, Invariant> byGroup = new TreeMap<>();
    /** By server index, its groups. An array, since it is read after every event. */
    private Member[][] members = {};

    private @Nullable ViolationKind kind;

    private GroupInvariant(Supplier<Invariant> make) {
        this.make = make;
        sample = make.get();
        parts = sample.parts();
    }

    /** A server in one of its groups. */
    private record Member(int group, Invariant invariant, RaftServer raft) {}

    /** Returns the checks of Raft for processes with {@link RaftGroups}. That of leases is not among them, since they answer no reads by themselves. */
    public static List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        for (Check check : RaftChecks.all()) {
            if (check instanceof Check.OnNodes ofOneGroup && !check.name().equals("lease-safety")) {
                checks.add(new Check.OnNodes(
                        check.name(), check.description(), () -> new GroupInvariant(ofOneGroup.make())));
            }
        }
        return checks;
    }

    @Override
    public String name() {
        return sample.name();
    }

    @Override
    public boolean isLiveness() {
        return sample.isLiveness();
    }

    @Override
    public boolean concerns(Process process) {
        return process instanceof RaftGroups;
    }

    @Override
    public int parts() {
        return parts;
    }

    @Override
    public void booted(NodeId node, Process process) {
        List<Member> its = new ArrayList<>();
        ((RaftGroups) process).rafts().forEach((group, raft) -> {
            Invariant invariant = byGroup.computeIfAbsent(group, first -> make.get());
            invariant.booted(node, raft);
            its.add(new Member(group, invariant, raft));
        });
        int known = members.length;
        if (node.index() >= known) {
            members = Arrays.copyOf(members, Math.max(node.index() + 1, 2 * known));
        }
        members[node.index()] = its.toArray(Member[]::new);
    }

    @Override
    public @Nullable String ending(NodeId node, Process process) {
        return first(node, (invariant, raft) -> invariant.ending(node, raft));
    }

    @Override
    public void crashed(NodeId node) {
        byGroup.values().forEach(invariant -> invariant.crashed(node));
    }

    @Override
    public void healed(List<NodeId> servers, long withinNanos) {
        byGroup.values().forEach(invariant -> invariant.healed(servers, withinNanos));
    }

    /** Checks the groups whose state has changed. */
    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        GroupChanges changes = ((RaftGroups) process).changes();
        Member[] its = members[node.index()];
        for (int i = 0; i < its.length; i++) {
            if (parts == ALL_PARTS || (changes.latest(i) & parts) != 0) {
                String violation = its[i].invariant.afterEvent(node, its[i].raft);
                if (violation != null) {
                    return in(its[i].group, its[i].invariant, violation);
                }
            }
        }
        return null;
    }

    private String in(int group, Invariant violated, String message) {
        kind = violated.violationKind();
        return "group " + group + ": " + message;
    }

    @Override
    public @Nullable ViolationKind violationKind() {
        return kind;
    }

    @Override
    public @Nullable String fullCheck() {
        return first(Invariant::fullCheck);
    }

    @Override
    public @Nullable String ended() {
        return first(Invariant::ended);
    }

    @Override
    public String evidence() {
        for (Map.Entry<Integer, Invariant> group : byGroup.entrySet()) {
            if (group.getValue().notExercised() == null) {
                String evidence = group.getValue().evidence();
                return evidence.isEmpty() || byGroup.size() == 1
                        ? evidence
                        : "in group " + group.getKey() + ", " + evidence;
            }
        }
        return "";
    }

    @Override
    public @Nullable String notExercised() {
        if (byGroup.values().stream().anyMatch(invariant -> invariant.notExercised() == null)) {
            return null;
        }
        return byGroup.values().stream().findFirst().orElse(sample).notExercised();
    }

    private @Nullable String first(NodeId node, BiFunction<Invariant, RaftServer, @Nullable String> check) {
        for (Member member : members[node.index()]) {
            String violation = check.apply(member.invariant, member.raft);
            if (violation != null) {
                return in(member.group, member.invariant, violation);
            }
        }
        return null;
    }

    private @Nullable String first(Function<Invariant, @Nullable String> check) {
        for (Map.Entry<Integer, Invariant> each : byGroup.entrySet()) {
            String violation = check.apply(each.getValue());
            if (violation != null) {
                return in(each.getKey(), each.getValue(), violation);
            }
        }
        return null;
    }
}
