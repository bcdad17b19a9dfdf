package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.FaultForm.parameter;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.OneOrList;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.fault.Links.Peers;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.PartitionSides;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.system.SystemHooks;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keys of the fault {@code partition}: the links to cut, and what happens to their messages. */
final class PartitionKeys {

    private static final Choice<Partition.Shape> SHAPES = new Choice<Partition.Shape>("shape")
            .word("isolate", Partition.Shape.ISOLATE, "Each target is isolated from all other nodes.")
            .word(
                    "halves",
                    Partition.Shape.HALVES,
                    "The servers are split into two halves. If their number is odd, one half has an extra server.")
            .word("majority", Partition.Shape.MAJORITY, "A minority is partitioned from a minimal majority.")
            .word(
                    "minority-third",
                    Partition.Shape.MINORITY_THIRD,
                    "Fewer than a third of the servers are partitioned from the rest, as many as a Byzantine quorum"
                            + " tolerates.")
            .word(
                    "bridge",
                    Partition.Shape.BRIDGE,
                    "Two halves that cannot reach each other, and one server that can reach both.")
            .word(
                    "majorities-ring",
                    Partition.Shape.MAJORITIES_RING,
                    "Each server can reach a majority, but no two servers reach the same majority.")
            .word("groups", Partition.Shape.GROUPS, "The groups listed in 'groups'.")
            .word(
                    "zone",
                    Partition.Shape.ZONE,
                    "The target's zone, including its clients, is partitioned from the other zones. Its clients"
                            + " reach only its servers, and clients in other zones cannot reach those servers."
                            + " Clients without a zone reach all servers, unless they take part in the protocol.");

    /** The directions in which a link is affected. */
    static final Choice<Direction> DIRECTIONS = new Choice<Direction>("direction")
            .word("both", Direction.BOTH, "In both directions.")
            .word("to", Direction.TO, "Only messages to the target.")
            .word("from", Direction.FROM, "Only messages from the target.")
            .alias("inbound", "to")
            .alias("outbound", "from");

    private static final Choice<Block> BLOCKS = new Choice<Block>("block")
            .word("drop", Block.DROP, "Messages are dropped, and the sender is not notified.")
            .word(
                    "reject",
                    Block.REJECT,
                    "Messages are dropped, and the sender gets an error immediately. A program's new TCP connections fail, but its open connections only stall: to break them, use the fault reset.")
            .word("queue", Block.QUEUE, "Messages are held, and delivered in order when the partition ends.")
            .word(
                    "deliver-and-time-out",
                    Block.DELIVER_AND_TIME_OUT,
                    "Requests are delivered, but their responses are dropped, so the sender does not learn that a"
                            + " request took effect. This applies only to requests sent with Host.request: in dynamo-kv,"
                            + " ring-fs, redlock and raft-txn with timestamps, and from lock clients to the protected"
                            + " resource. In other systems, such as raft-kv, it has no effect: use 'direction' instead.");

    private static final Key<Fault, Partition.Shape> SHAPE = parameter(
                    "shape",
                    SHAPES,
                    (Partition partition) ->
                            partition.shape() == usualShape(partition.target()) ? null : partition.shape(),
                    "The shape of the partition, which determines the links to" + " block.")
            .defaultDescription(
                    "groups if 'groups' or 'between' is given, zone if the target is a whole zone, otherwise isolate")
            .examples("halves", "bridge");

    private static final Key<Fault, Target> TARGET = parameter(
                    "target",
                    TargetKeys.SHAPE,
                    (Partition partition) -> ignoresTarget(partition.shape()) ? null : partition.target(),
                    "The nodes that the partition is built around. For isolate, the nodes to isolate. For halves,"
                            + " majority and minority-third, one side, which is otherwise chosen at random. For"
                            + " bridge, the server that can reach both sides. For zone, the zone to isolate"
                            + " (required).")
            .defaultValue("{}")
            .defaultDescription("one random server")
            .examples("{nodes: [n1]}", "{nodes: [n2]}", "{role: leader}");

    private static final Key<Fault, Direction> DIRECTION = parameter(
                    "direction",
                    DIRECTIONS,
                    Partition::direction,
                    "The direction of the blocked messages, relative to the isolated nodes.")
            .defaultValue("both")
            .examples("to", "from")
            .exampleSiblings("target: {nodes: [n1]}");

    private static final Key<Fault, Block> BLOCK = parameter(
                    "block", BLOCKS, Partition::block, "The handling of blocked messages.")
            .defaultValue("drop")
            .examples("reject", "queue")
            .exampleSiblings("target: {nodes: [n1]}");

    private static final Key<Fault, List<List<String>>> GROUPS = parameter(
                    "groups",
                    new ListForm<>("a list of lists of nodes", TargetKeys.NODE_LIST, 1, true),
                    (Partition partition) ->
                            partition.groups().isEmpty() || sides(partition) != null ? null : partition.groups(),
                    "Sets of nodes that can reach each other. Implies the shape groups. A node can be in several"
                            + " groups. Servers that are not listed form one more group, and clients that are not"
                            + " listed can reach all nodes, unless they take part in the protocol.")
            .defaultDescription("no groups")
            .examples("[[n1, n2]]", "[[n1], [n2, n3]]")
            .exampleSiblings("shape: groups");

    private static final Key<Fault, List<List<String>>> BETWEEN = parameter(
                    "between",
                    new ListForm<>(
                            "a list of two sides",
                            new OneOrList<>(new ListForm<>("a list of nodes or roles", Vocabularies.SIDE, 1, false)),
                            2,
                            false),
                    PartitionKeys::sides,
                    "Blocks only the links between two sides. A side is a node, a role (one node that has it), `servers` (all"
                            + " other servers, without a lock's resource), or a list of these. The direction is relative to the first side.")
            .defaultDescription("no sides")
            .examples("[n1, n2]", "[leader, servers]")
            .exampleSiblings("shape: groups");

    private static final Key<Fault, Peers> PEERS = parameter(
                    "peers",
                    new Choice<Peers>("peers")
                            .word(
                                    "protocol",
                                    Peers.PROTOCOL,
                                    "Servers, and clients that take part in the protocol, such as a lock's clients. These"
                                            + " clients stay with the remaining servers, or else with the largest group.")
                            .word(
                                    "servers",
                                    Peers.SERVERS,
                                    "Servers only. Clients that the fault does not specify keep their links."),
                    (Partition partition) -> sides(partition) == null ? partition.peers() : null,
                    "The nodes that the partition divides.")
            .defaultValue("protocol")
            .examples("protocol", "servers")
            .exampleSiblings("target: {nodes: [n1]}")
            .exampleFrame("system: {name: central-lock}\nworkload: {name: critical-section, clients: 2}\n"
                    + "faults: [{partition: {…}, at: 1s, for: 1s}]");

    /** The key {@code partition}. */
    static final Key<PlannedFault, Fault> KIND = new FaultForm(
                    "partition",
                    "Partitions the network. A message in flight is blocked if its link is partitioned when it"
                            + " arrives. A client is affected only if it takes part in the protocol, as a lock's clients do,"
                            + " if the fault specifies it, or if the shape is zone and the client is in a zone.")
            .examples("{target: {nodes: [n1]}}", "{target: {nodes: [n2]}}", "{shape: halves}")
            .key(SHAPE)
            .key(TARGET)
            .key(DIRECTION)
            .key(BLOCK)
            .key(GROUPS)
            .key(BETWEEN)
            .key(PEERS)
            .rule(PartitionKeys::checkBetween)
            .rule(PartitionKeys::checkShape)
            .rule(PartitionKeys::checkSides)
            .of(values -> {
                List<List<String>> groups =
                        values.has(BETWEEN) ? PartitionSides.toGroups(values.get(BETWEEN)) : values.find(GROUPS);
                return new Partition(
                        groups != null
                                ? Partition.Shape.GROUPS
                                : values.has(SHAPE) ? values.get(SHAPE) : usualShape(values.get(TARGET)),
                        values.get(TARGET),
                        values.get(DIRECTION),
                        values.get(BLOCK),
                        groups == null ? List.of() : groups,
                        values.get(PEERS));
            });

    private PartitionKeys() {}

    private static Partition.Shape usualShape(Target target) {
        return target.zone() != null && target.mode() == Target.Mode.ALL
                ? Partition.Shape.ZONE
                : Partition.Shape.ISOLATE;
    }

    /** Returns whether a shape does not depend on a target. */
    private static boolean ignoresTarget(Partition.Shape shape) {
        return shape == Partition.Shape.GROUPS || shape == Partition.Shape.MAJORITIES_RING;
    }

    private static @Nullable List<List<String>> sides(Partition partition) {
        List<List<String>> sides = PartitionSides.of(partition.groups());
        return sides.isEmpty() ? null : sides;
    }

    private static void checkBetween(Values values, Scope scope) {
        List<List<String>> sides = values.find(BETWEEN);
        if (sides == null) {
            return;
        }
        List<String> roles =
                scope.known(Facts.SYSTEM).map(system -> system.roles()).orElse(List.of());
        if (values.has(GROUPS)
                || values.has(PEERS)
                || (values.has(SHAPE) && values.find(SHAPE) != Partition.Shape.GROUPS)) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.keyAt(BETWEEN),
                    "'between' selects the links by itself: remove 'shape', 'groups' and 'peers'");
        } else if (sides.size() > 2
                || sides.get(0).stream().anyMatch(word -> sides.get(1).contains(word) && !roles.contains(word))) {
            scope.problem(
                    ProblemCode.GIVEN_TWICE,
                    values.at(BETWEEN),
                    "expected two sides that share no node, such as [n1, [n2, n3]]");
        }
    }

    private static void checkShape(Values values, Scope scope) {
        boolean hasGroups = values.has(GROUPS) || values.has(BETWEEN);
        Partition.Shape shape = hasGroups && !values.has(SHAPE) ? Partition.Shape.GROUPS : values.find(SHAPE);
        if (shape == null) {
            return;
        }
        if (shape == Partition.Shape.GROUPS && !hasGroups) {
            scope.problem(
                    ProblemCode.MISSING_KEY,
                    values.at(SHAPE),
                    "the key 'groups' is missing: this shape" + " requires it");
        }
        if (shape != Partition.Shape.GROUPS && values.has(GROUPS)) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.keyAt(GROUPS),
                    "'groups' has an effect only with the shape groups");
        }
        if (ignoresTarget(shape) && values.has(TARGET)) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY, values.keyAt(TARGET), "'target' has no effect with this shape");
        }
        Target target = values.find(TARGET);
        if (shape == Partition.Shape.ZONE && target != null && target.zone() == null) {
            scope.problem(
                    ProblemCode.MISSING_KEY,
                    values.at(TARGET),
                    "the shape zone requires a target that specifies the zone to isolate");
        }
        Direction direction = values.find(DIRECTION);
        if (shape == Partition.Shape.MAJORITIES_RING && direction != null && direction != Direction.BOTH) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.at(DIRECTION),
                    "the shape majorities-ring supports only direction: both");
        }
    }

    private static void checkSides(Values values, Scope scope) {
        int servers = scope.known(Facts.SERVERS).map(names -> names.size()).orElse(Integer.MAX_VALUE);
        boolean hasTest = scope.known(Facts.SYSTEM)
                .filter(system -> !SystemHooks.of(system).hasBuiltInClients())
                .isPresent();
        List<List<String>> groups = values.find(GROUPS);
        boolean grows = !scope.known(Facts.ADDED_SERVERS).orElse(List.of()).isEmpty();
        if (servers == 1 && !grows && !namesClients(values) && !hasTest) {
            scope.problem(ProblemCode.CUTS_OFF_NO_NODE, values.mapping(), "a partition needs at least two servers");
        } else if (groups != null && groups.size() == 1) {
            Set<String> rest = new LinkedHashSet<>();
            scope.known(Facts.SERVERS).ifPresent(rest::addAll);
            boolean known = !rest.isEmpty();
            groups.get(0).forEach(rest::remove);
            if (known && rest.isEmpty()) {
                scope.problem(
                        ProblemCode.CUTS_OFF_NO_NODE,
                        values.at(GROUPS),
                        "a single group with all servers does not" + " partition anything");
            }
        }
    }

    private static boolean namesClients(Values values) {
        List<List<String>> groups = values.find(GROUPS);
        Target target = values.find(TARGET);
        return values.has(BETWEEN)
                || (groups != null && groups.size() > 1)
                || (target != null && target.nodes().stream().anyMatch(node -> node.startsWith("c")))
                || (target != null && target.zone() != null);
    }
}
