package dev.orrery.programs;

import dev.orrery.scenarios.run.play.Stage;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.ClockFault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.network.LinkCondition.Impairment;
import dev.orrery.sim.network.LinkSet;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The faults of a {@link Sim}: starts them with the engine's fault injector, and keeps those that are active. */
final class Faults {
    private final Stage stage;
    private final List<ActiveFault> active = new ArrayList<>();
    /** The fault that keeps a node down, by the node's name. */
    private final Map<String, ActiveFault> down = new HashMap<>();

    private boolean hasStarted;

    Faults(Stage stage) {
        this.stage = stage;
    }

    /** Returns whether any fault was injected so far. */
    boolean hasStarted() {
        return hasStarted;
    }

    /** Returns the fault that keeps a node down; null if there is none. */
    @Nullable
    ActiveFault down(Node node) {
        return down.get(node.name());
    }

    ActiveFault kill(Node node) {
        return takeDown(node, new ProcessFault.Kill(null, CrashPolicy.KEEP, null), " is killed");
    }

    ActiveFault powerCut(Node node) {
        return takeDown(node, new ProcessFault.Kill(null, CrashPolicy.LOSE_UNSYNCED, null), " loses power");
    }

    ActiveFault stop(Node node) {
        return takeDown(node, new ProcessFault.Stop(null), " is stopped with SIGTERM");
    }

    private ActiveFault takeDown(Node node, FaultAction action, String what) {
        if (down(node) != null) {
            throw new IllegalStateException(node + " is already down: call restart first");
        }
        ActiveFault fault = onNode(node, action, null, node + what, node + " restarts");
        ActiveFault keeping = track(() -> {
            down.remove(node.name());
            fault.close();
        });
        down.put(node.name(), keeping);
        return keeping;
    }

    ActiveFault pause(Node node) {
        return onNode(node, new ProcessFault.Pause(), null, node + " is paused", node + " resumes");
    }

    ActiveFault shiftClock(Node node, long nanos) {
        return onNode(
                node,
                new ClockFault.Skew(nanos),
                null,
                "the clock of " + node + " jumps " + (nanos > 0 ? "forward" : "back") + " by "
                        + Durations.brief(Math.abs(nanos)),
                "the clock of " + node + " is corrected");
    }

    ActiveFault ofDisk(Node node, FaultAction action, String what) {
        return onNode(node, action, null, "the disk of " + node + " " + what, "the disk of " + node + " works again");
    }

    /** Degrades the links between a node and all others, except the test. */
    ActiveFault impair(Node node, Impairment condition, String what) {
        return onNode(
                node,
                new LinkFault.Impaired(condition, Links.ALL),
                around(node),
                "packets to and from " + node + " " + what,
                "the links of " + node + " work again");
    }

    ActiveFault isolate(Node node) {
        return onNode(
                node,
                new Partition(Partition.Shape.ISOLATE, Target.all()),
                around(node),
                node + " is partitioned from all other nodes",
                "the partition of " + node + " ends");
    }

    private static LinkSet around(Node node) {
        return (from, to) -> from.equals(node.id) != to.equals(node.id)
                && !from.name().equals(Sim.TEST)
                && !to.name().equals(Sim.TEST);
    }

    ActiveFault partition(List<Node> side, List<Node> otherSide) {
        List<NodeId> one = side.stream().map(node -> node.id).toList();
        List<NodeId> other = otherSide.stream().map(node -> node.id).toList();
        if (one.isEmpty() || other.isEmpty() || !Collections.disjoint(one, other)) {
            throw new IllegalArgumentException(
                    "each side of a partition needs its own nodes, but the sides are " + side + " and " + otherSide);
        }
        String between = " between " + names(side) + " and " + names(otherSide);
        return inject(
                new Partition(Partition.Shape.ISOLATE, Target.all()),
                List.of(one, other),
                (from, to) -> (one.contains(from) && other.contains(to)) || (one.contains(to) && other.contains(from)),
                "a partition" + between + " starts",
                "the partition" + between + " ends");
    }

    private static String names(List<Node> nodes) {
        return nodes.size() == 1
                ? nodes.get(0).name()
                : nodes.stream().map(Node::name).collect(Collectors.joining(", ", "{", "}"));
    }

    private ActiveFault onNode(Node node, FaultAction action, @Nullable LinkSet links, String what, String ending) {
        return inject(action, List.of(List.of(node.id)), links, what, ending);
    }

    private ActiveFault inject(
            FaultAction action, List<List<NodeId>> sides, @Nullable LinkSet links, String what, String ending) {
        Sim.requireTestThread();
        hasStarted = true;
        Target target = Target.nodes(sides.get(0).stream().map(NodeId::name).toList());
        return track(stage.inject(action.on(target), sides, links, what, ending));
    }

    /** Returns a fault whose end runs at most once, and at the latest at the next heal. */
    ActiveFault track(Runnable end) {
        ActiveFault fault = new ActiveFault() {
            @Override
            public void close() {
                Sim.requireTestThread();
                if (active.remove(this) && !stage.isOver()) {
                    end.run();
                }
            }
        };
        active.add(fault);
        return fault;
    }

    void heal() {
        while (!active.isEmpty()) {
            active.get(active.size() - 1).close();
        }
    }
}
