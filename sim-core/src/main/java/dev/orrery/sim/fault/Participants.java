package dev.orrery.sim.fault;

import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The extension of a random network fault to the clients and services that take part in the protocol. A lock's resource is not part of
 * the protocol, so the extension leaves its links alone.
 */
final class Participants {
    /** A test finds split brain only while it reaches both sides, but its lost requests and responses find other bugs. */
    private static final int PARTITIONS_PER_CUT_OFF_TEST = 4;

    private static final int ATTEMPTS = 16;

    private final FaultContext context;
    private final Roster roster;
    private final List<NodeId> members;
    private final long key;

    /** Prepares the extension of the fault whose random choices have the given key. */
    Participants(FaultContext context, long key) {
        this.context = context;
        this.roster = context.roster;
        this.members = roster.members().stream()
                .filter(node -> !roster.hasPrograms || !roster.hasFinished(node))
                .toList();
        this.key = key;
    }

    /**
     * Returns the fault that a nemesis starts instead of a fault among the servers alone.
     *
     * @param aimed the nodes that the fault must affect; empty to keep its target
     */
    PlannedFault include(PlannedFault planned, List<NodeId> aimed) {
        Fault fault = planned.fault();
        if (!aimed.isEmpty() && !(fault instanceof Partition)) {
            fault = fault.aimedAt(Target.of(aimed));
        }
        if (fault instanceof Partition partition && roster.hasPrograms) {
            fault = members.isEmpty() ? fault : amongPrograms(partition, aimed);
        } else if (fault instanceof Partition partition && !(roster.participants.isEmpty() && aimed.isEmpty())) {
            fault = withSides(partition, sides(partition, aimed, roster.participants, key), partition.block());
        } else if (fault.action() instanceof LinkFault link
                && link.links().peers() == Links.Peers.PROTOCOL
                && !roster.participants.stream().allMatch(roster::isAmongServers)) {
            List<NodeId> servers = aimed.isEmpty()
                    ? new Resolution(context, fault, null, key).choose(fault.target(), members::contains)
                    : aimed;
            fault = link.withLinks(new Links(link.links().direction(), Links.Peers.ALL))
                    .on(Target.of(servers));
        } else if (members.size() < roster.members().size()) {
            List<NodeId> running = new Resolution(context, fault, null, key).choose(fault.target(), members::contains);
            fault = running.isEmpty() ? fault : fault.action().on(Target.of(running));
        }
        return new PlannedFault(fault, planned.timing(), planned.length());
    }

    /** Returns a partition that cuts a link in use, if a few attempts find one. The later attempts include the test. */
    private Partition amongPrograms(Partition partition, List<NodeId> aimed) {
        IntFunction<List<List<NodeId>>> attempts = attempt -> {
            long draw = attempt == 0 ? key : Mix.combine(key, attempt);
            boolean includesTest = attempt >= ATTEMPTS / 2
                    || new RandomStream(Mix.combine(draw, Mix.hash("test"))).below(PARTITIONS_PER_CUT_OFF_TEST) == 0;
            return sides(partition, aimed, includesTest ? roster.connectedTesters : List.of(), draw);
        };
        List<List<NodeId>> sides = IntStream.range(0, roster.aimsAtPrograms ? ATTEMPTS : 0)
                .mapToObj(attempts)
                .filter(each -> cutsUsedLink(each, partition))
                .findFirst()
                .orElseGet(() -> attempts.apply(0));
        return withSides(
                partition, sides, partition.block() == Block.DELIVER_AND_TIME_OUT ? Block.DROP : partition.block());
    }

    private boolean cutsUsedLink(List<List<NodeId>> sides, Partition partition) {
        PartitionLinks cut = new PartitionLinks(sides, sides.get(0), partition.direction(), node -> false);
        List<NodeId> nodes = context.simulation.nodes();
        return nodes.stream()
                .anyMatch(from -> nodes.stream()
                        .anyMatch(to -> cut.contains(from, to) && context.simulation.haveCommunicated(from, to)));
    }

    /** Divides the servers by the shape, and puts each participant on a random side. With too few servers for the shape, it isolates a node. */
    private List<List<NodeId>> sides(Partition partition, List<NodeId> aimed, List<NodeId> participants, long draw) {
        List<NodeId> all =
                Stream.concat(members.stream(), participants.stream()).toList();
        List<List<NodeId>> sides = new ArrayList<>();
        (aimed.isEmpty()
                        ? PartitionShapes.groups(partition.shape(), members, List.of(), Choice.SHAPE.of(draw))
                        : List.of(aimed))
                .forEach(side -> sides.add(new ArrayList<>(side)));
        if (sides.isEmpty()) {
            sides.add(TargetChoice.lowest(all, 1, Choice.TARGET.of(draw)));
            addRest(sides, all);
        } else {
            addRest(sides, members);
            if (sides.size() == 1 && !aimed.isEmpty()) {
                addRest(sides, all);
            }
            for (NodeId node : participants) {
                if (sides.stream().noneMatch(side -> side.contains(node))) {
                    new RandomStream(CompositeFault.key(draw, node)).pick(sides).add(node);
                }
            }
        }
        return sides;
    }

    private Partition withSides(Partition partition, List<List<NodeId>> sides, Block block) {
        List<List<String>> groups = sides.stream()
                .map(side -> Stream.concat(side.stream(), roster.resources().stream())
                        .map(NodeId::name)
                        .toList())
                .toList();
        return new Partition(Partition.Shape.GROUPS, Target.all(), partition.direction(), block, groups);
    }

    private static void addRest(List<List<NodeId>> sides, List<NodeId> nodes) {
        List<NodeId> rest = new ArrayList<>(nodes);
        sides.forEach(rest::removeAll);
        if (!rest.isEmpty()) {
            sides.add(rest);
        }
    }
}
