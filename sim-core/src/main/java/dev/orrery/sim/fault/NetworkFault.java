package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.require;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.fault.Links.Peers;
import dev.orrery.sim.fault.Resolution.Resolved;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fault that partitions the network. To degrade links that still deliver messages, use a {@link LinkFault}. */
public sealed interface NetworkFault extends Fault {

    /**
     * A network partition, which blocks some links. A message in flight is lost if its link is blocked when it arrives. A client's links
     * are blocked only if it takes part in the protocol, if it is specified by name, or if it is in a zone and the shape is {@code zone}.
     *
     * @param shape the links to block; by default {@code isolate}
     * @param target nodes around which the shape is built. {@code isolate}: the nodes to isolate, each from all others; by default one
     *     server. {@code halves}, {@code majority}, {@code minority-third}: the isolated side. {@code bridge}: the nodes connected to both
     *     sides. {@code zone}: the zone, which is required. Without nodes, a zone, a role or the reporter, sides and bridges are chosen at
     *     random. Ignored for {@code majorities-ring} and {@code groups}
     * @param direction direction of the lost messages, seen from the isolated nodes (the first group): {@code to} them, {@code from} them,
     *     or {@code both}; always {@code both} for {@code majorities-ring}
     * @param block treatment of the messages; by default {@code drop}
     * @param groups for the shape {@code groups} only: nodes that stay connected. A node may be in several groups. Servers that are not in
     *     any group form an additional group
     * @param peers {@code protocol} if the clients that take part in the protocol stay with the remaining servers, or else with the largest
     *     group; {@code servers} if they keep all their links, like other clients that are not in any group
     */
    record Partition(
            Shape shape, Target target, Direction direction, Block block, List<List<String>> groups, Peers peers)
            implements NetworkFault, FaultAction {

        /** The topology of a partition. */
        public enum Shape {
            /** Each target is isolated from all other nodes; by default one server. */
            ISOLATE,
            /** The servers are split into two halves. If their number is odd, one half has an extra server. */
            HALVES,
            /** A minority is partitioned from the smallest majority, which has k + 1 of 2k servers, or k of 2k - 1. */
            MAJORITY,
            /** Fewer than a third of the servers are partitioned from the rest: (n - 1) / 3 of n, as many as Byzantine quorums tolerate. */
            MINORITY_THIRD,
            /** Two halves are partitioned from each other, but one server is connected to both. */
            BRIDGE,
            /** Each server is connected to a majority, and no two servers are connected to the same majority. */
            MAJORITIES_RING,
            /** The given groups. */
            GROUPS,
            /**
             * A zone and its clients are partitioned from the other zones. These clients reach only the zone's servers, which no other
             * client can reach.
             */
            ZONE
        }

        /** Creates a partition after checking that its parameters fit the shape. */
        public Partition {
            groups = groups.stream().map(List::copyOf).toList();
            require(
                    (shape == Shape.GROUPS) != groups.isEmpty(),
                    shape == Shape.GROUPS
                            ? "the shape 'groups' needs at least one group"
                            : "only the shape 'groups' accepts groups");
            require(
                    groups.stream().noneMatch(List::isEmpty),
                    "each group of a partition must contain at least one node");
            require(
                    shape != Shape.ZONE || target.zone() != null,
                    "the shape 'zone' needs a target that specifies the zone to partition");
            require(
                    shape != Shape.MAJORITIES_RING || direction == Direction.BOTH,
                    "the direction of a majorities-ring must be 'both', because it has no isolated side");
            require(
                    peers == Peers.PROTOCOL || peers == Peers.SERVERS,
                    "the peers of a partition must be 'protocol' or 'servers'");
        }

        /** Creates a partition of all nodes that take part in the protocol. */
        public Partition(Shape shape, Target target, Direction direction, Block block, List<List<String>> groups) {
            this(shape, target, direction, block, groups, Peers.PROTOCOL);
        }

        /** Creates a partition that drops messages in both directions. */
        public Partition(Shape shape, Target target) {
            this(shape, target, Direction.BOTH, Block.DROP, List.of());
        }

        @Override
        public Partition action() {
            return this;
        }

        @Override
        public Partition aimedAt(Target other) {
            return new Partition(shape, other, direction, block, groups, peers);
        }

        /** Returns the same partition with other groups. */
        public Partition withGroups(List<List<String>> other) {
            return new Partition(shape, target, direction, block, other, peers);
        }

        private Partition withPeers(Peers other) {
            return new Partition(shape, target, direction, block, groups, other);
        }

        @Override
        public Partition on(Target other) {
            return aimedAt(other);
        }

        @Override
        public @Nullable Resolved resolve(Target around, Resolution choices) {
            Roster roster = choices.context.roster;
            boolean mustChoose = shape == Shape.ISOLATE || (shape != Shape.GROUPS && around.selects());
            List<NodeId> chosen = mustChoose ? new ArrayList<>(choices.choose(around, node -> true)) : List.of();
            boolean hasClients = shape == Shape.ZONE && roster.hasClientsInZones();
            if (hasClients && around.mode() == Target.Mode.ALL) {
                chosen.addAll(roster.clientsIn(String.valueOf(around.zone())));
            }
            if (mustChoose && chosen.isEmpty()) {
                return null;
            }
            List<List<NodeId>> connected = shape == Shape.GROUPS
                    ? existing(choices)
                    : PartitionShapes.groups(shape, roster.members(), chosen, choices.key(Choice.SHAPE));
            if (connected.isEmpty()) {
                return null;
            }
            // A partition between two sides leaves all other links intact.
            boolean sparesClients = !PartitionSides.of(groups).isEmpty()
                    && !roster.participatingClients().isEmpty();
            return (sparesClients ? withPeers(Peers.SERVERS) : this).resolve(chosen, connected, hasClients, roster);
        }

        private Resolved resolve(List<NodeId> chosen, List<List<NodeId>> named, boolean hasClients, Roster roster) {
            List<NodeId> clients = peers == Peers.PROTOCOL ? roster.participatingClients() : List.of();
            List<List<NodeId>> connected =
                    shape == Shape.ISOLATE ? named : PartitionShapes.withClients(named, clients, roster);
            List<List<NodeId>> sides = new ArrayList<>(
                    shape == Shape.ISOLATE || roster.testers.isEmpty()
                            ? connected
                            : PartitionShapes.withServices(connected, roster));
            List<NodeId> rest = Stream.of(roster.servers(), roster.testers, clients)
                    .flatMap(List::stream)
                    .filter(node -> !roster.hasFinished(node))
                    .filter(node -> sides.stream().noneMatch(group -> group.contains(node)))
                    .toList();
            if (!rest.isEmpty()) {
                sides.add(rest);
            }
            if (sides.size() == 1 && !sides.get(0).containsAll(roster.connectedTesters)) {
                // The test is all that the servers can be cut off from.
                List<List<NodeId>> both = List.of(sides.get(0), List.copyOf(roster.connectedTesters));
                return new Resolved(between(both), sides.get(0), both, both);
            }
            if (shape == Shape.ISOLATE) {
                return new Resolved(aimedAt(Target.of(chosen)), chosen, connected, sides);
            } else if (hasClients) {
                // The fault keeps its shape, since clients in other zones are on the other side.
                return new Resolved(this, chosen, connected, sides);
            }
            return new Resolved(between(connected), connected.get(0), connected, sides);
        }

        private Partition between(List<List<NodeId>> connected) {
            List<List<String>> names = connected.stream()
                    .map(group -> group.stream().map(NodeId::name).toList())
                    .toList();
            return new Partition(Shape.GROUPS, Target.all(), direction, block, names, peers);
        }

        /** Returns the nodes of the given groups that exist. */
        private List<List<NodeId>> existing(Resolution choices) {
            List<List<String>> sides = PartitionSides.of(groups);
            if (!sides.isEmpty()) {
                return PartitionSides.resolve(sides, choices);
            }

            return groups.stream()
                    .map(group -> group.stream()
                            .map(choices.context.roster::named)
                            .filter(Objects::nonNull)
                            .toList())
                    .filter(group -> !group.isEmpty())
                    .toList();
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.lasting("partition", this::describe, fault -> {
                PartitionLinks cut = new PartitionLinks(
                        shape == Shape.ISOLATE
                                ? fault.groups
                                : PartitionShapes.withServices(fault.groups, fault.context.roster),
                        fault.nodes,
                        direction,
                        node -> (peers.includes(node, fault.context.roster)
                                        && !fault.context.roster.connectedTesters.contains(node))
                                || (shape == Shape.ZONE && fault.simulation.zone(node) != null));
                return fault.impose(new LinkCondition.Cut(block), cut);
            });
        }

        private String describe(Resolved fault) {
            List<List<NodeId>> sides = fault.sides();
            String what;
            if (shape == Shape.ZONE) {
                what = describeZone();
            } else if (direction != Direction.BOTH) {
                what = describeOneWay(fault);
            } else if (shape == Shape.ISOLATE && fault.nodes().size() == 1 && sides.size() == 2) {
                what = fault + " is cut off from " + Counted.listed(sides.get(1));
            } else if (sides.size() > 1 && sides.stream().allMatch(side -> side.size() == 1)) {
                String alone =
                        Counted.listed(sides.stream().map(side -> side.get(0)).toList());
                what = sides.size() == 2 ? alone + " do not see each other" : "no two of " + alone + " see each other";
            } else if (sides.size() == 2 && overlap(sides.get(0), sides.get(1))) {
                what = onlyIn(sides.get(0), sides.get(1)) + " and " + onlyIn(sides.get(1), sides.get(0))
                        + " cannot reach each other";
            } else {
                what = sides.stream()
                        .map(Counted::listed)
                        .collect(Collectors.joining(" | ", "the network is split into ", ""));
            }
            return what
                    + (block == Block.DROP
                            ? ""
                            : " (" + block.name().toLowerCase(Locale.ROOT).replace('_', '-') + ")");
        }

        /** Returns whether two groups share a node, and each also has a node that the other lacks. */
        private static boolean overlap(List<NodeId> first, List<NodeId> second) {
            return first.stream().anyMatch(second::contains)
                    && !first.containsAll(second)
                    && !second.containsAll(first);
        }

        /** Lists the nodes of a group that the other group lacks, in brackets if there are several. */
        private static String onlyIn(List<NodeId> group, List<NodeId> other) {
            List<NodeId> nodes =
                    group.stream().filter(node -> !other.contains(node)).toList();
            return nodes.size() == 1 ? nodes.get(0).name() : nodes.toString();
        }

        /** Describes a zone with clients, which may be too many to be named. */
        private String describeZone() {
            String zone = "zone " + target.zone();
            return switch (direction) {
                case BOTH -> zone + " and its clients are cut off";
                case TO -> "links from other zones to " + zone + " and its clients are cut";
                case FROM -> "links from " + zone + " and its clients to other zones are cut";
            };
        }

        /** Describes the links cut by a partition with one direction: those between nodes that share no group. */
        private String describeOneWay(Resolved fault) {
            Map<List<NodeId>, List<NodeId>> byOthers = new LinkedHashMap<>();
            for (NodeId node : fault.nodes()) {
                List<NodeId> seen = fault.sides().stream()
                        .filter(side -> side.contains(node))
                        .flatMap(List::stream)
                        .toList();
                List<NodeId> others = fault.sides().stream()
                        .flatMap(List::stream)
                        .filter(other -> !seen.contains(other))
                        .distinct()
                        .sorted()
                        .toList();
                if (!others.isEmpty()) {
                    byOthers.computeIfAbsent(others, first -> new ArrayList<>()).add(node);
                }
            }
            boolean to = direction == Direction.TO;
            return byOthers.entrySet().stream()
                    .map(links -> "from " + Counted.listed(to ? links.getKey() : links.getValue()) + " to "
                            + Counted.listed(to ? links.getValue() : links.getKey()))
                    .collect(Collectors.joining(" and ", "links ", " are cut"));
        }
    }
}
