package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.TargetChoice.lowest;
import static dev.orrery.sim.fault.TargetChoice.minority;

import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.random.RandomStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The choice of nodes for the faults of a nemesis that does not treat all servers alike.
 *
 * @param targets the names of the nodes and roles that the scenario lists; may be empty
 * @param episode the random key of the period with faults, whose faults may work only together
 */
record Aim(FaultContext context, List<String> targets, long episode) {
    /** Returns the nodes for a fault that starts now, which may be none. Returns no list if the fault keeps its own target. */
    Optional<List<NodeId>> nodes(Fault fault, long key) {
        if (fault.action() instanceof MembershipFault) {
            return Optional.empty();
        }
        List<NodeId> matching = targets.isEmpty() ? leader(key) : select(targets, Target.Mode.ALL, key);
        if (targets.isEmpty() && matching.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(lowest(matching, Math.max(1, count(fault, matching.size())), Choice.TARGET.of(key)));
    }

    /** Returns the leader for half of the periods with faults. A run of programs has so few faults that a random choice would often miss it. */
    private List<NodeId> leader(long key) {
        boolean isChosen = context.roster.aimsAtPrograms && new RandomStream(episode).below(2) == 0;
        return isChosen ? select(Roles.LEADERS, Target.Mode.ONE, key) : List.of();
    }

    private List<NodeId> select(List<String> names, Target.Mode mode, long key) {
        TargetChoice choice = new TargetChoice(context);
        return names.stream()
                .flatMap(name -> Stream.of(Target.nodes(name), new Target(List.of(), null, name, false, mode, 0)))
                .flatMap(target -> choice.choose(target, node -> !context.roster.hasFinished(node), null, key).stream())
                .distinct()
                .toList();
    }

    private static int count(Fault fault, int matching) {
        if (fault instanceof Partition partition) {
            return partition.shape() == Partition.Shape.ISOLATE ? 1 : minority(matching);
        }
        return TargetChoice.count(fault.target(), matching);
    }
}
