package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.NetworkFault.Partition.Shape;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.node.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The short descriptions of faults as the scenario states them, such as {@code partition zone a + kill n2 (leader)}. */
final class FaultLabels {
    private static final int MAX_NAMES = 3;

    /** The length from which a label only counts the faults that started earlier. */
    private static final int MAX_LABEL = 32;

    private static final String ALL_SERVERS = "all servers";

    private final PlayedRun played;

    /** By ID, each executed fault with the target that the scenario states. */
    private final Map<String, Fault> written = new TreeMap<>();

    FaultLabels(PlayedRun played) {
        this.played = played;
        for (ExecutedFault fault : played.faults().executed()) {
            written.put(fault.id(), played.faults().written().get(written.size()));
        }
    }

    /** Describes one fault. */
    String of(ExecutedFault fault) {
        return at(fault.at() - 1, List.of(fault));
    }

    /** Describes the faults that are active at a virtual time in nanoseconds, and then those that have ended by then. */
    String at(long time, List<ExecutedFault> faults) {
        String full = label(time, faults);
        long last = faults.stream().mapToLong(ExecutedFault::at).max().orElse(0);
        List<ExecutedFault> latest =
                faults.stream().filter(fault -> fault.at() == last).toList();
        return full.length() <= MAX_LABEL || latest.size() == faults.size()
                ? full
                : label(time, latest) + " + " + (faults.size() - latest.size()) + " earlier";
    }

    private String label(long time, List<ExecutedFault> faults) {
        Map<String, List<ExecutedFault>> byKind = faults.stream()
                .collect(Collectors.groupingBy(
                        fault -> (fault.activeUntil() <= time ? ImpactPeriod.AFTER : "") + kind(fault),
                        LinkedHashMap::new,
                        Collectors.toList()));
        StringJoiner label = new StringJoiner(" + ").setEmptyValue(ImpactPeriod.NO_FAULT);
        byKind.forEach((kind, same) -> label.add((kind + " " + targets(same)).strip()));
        return label.toString();
    }

    /** Returns the kind, with the direction of a one-way partition, or the moment for which a kill waits on each of its targets. */
    private static String kind(ExecutedFault fault) {
        if (fault.planned().fault().action() instanceof ProcessFault.Kill kill && kill.moment() != null) {
            return "kill at the next "
                    + (kill.moment() == ProcessFault.Kill.Moment.MID_BROADCAST ? "broadcast" : "write") + " of";
        }
        String direction = FaultReport.direction(fault.planned().fault());
        return fault.planned().fault().kind() + (direction == null ? "" : " " + direction);
    }

    /** Returns whether a fault impairs only links between servers, which is the default except under a lock. */
    private boolean sparesClients(ExecutedFault fault) {
        return fault.planned().fault().action() instanceof LinkFault link
                && (link.links().peers() == Links.Peers.SERVERS
                        || (link.links().peers() == Links.Peers.PROTOCOL
                                && !played.scenario().system().hooks().hasResource()))
                && !played.clients().ids().isEmpty()
                && Collections.disjoint(fault.nodes(), played.clients().ids());
    }

    private String targets(List<ExecutedFault> faults) {
        String targets = Counted.first(
                MAX_NAMES, faults.stream().flatMap(this::targets).distinct().toList());
        if (!faults.stream().allMatch(this::sparesClients)) {
            return targets;
        }
        return targets.equals(ALL_SERVERS) ? "between " + targets : targets + " between servers";
    }

    /** Returns the zone or the shape that a fault names, or else the nodes that it hit. */
    private Stream<String> targets(ExecutedFault fault) {
        Fault stated = Objects.requireNonNull(written.get(fault.id()));
        Target target = stated.target();

        if (target.zone() != null && target.mode() == Target.Mode.ALL) {
            return Stream.of("zone " + target.zone());
        } else if (!target.selects()
                && target.mode() == Target.Mode.ALL
                && fault.nodes().size() > 1
                && !(stated instanceof Partition)) {
            return Stream.of(ALL_SERVERS);
        } else if (stated instanceof Partition cut
                && cut.shape() != Shape.ISOLATE
                && cut.shape() != Shape.GROUPS
                && !target.selects()) {
            return Stream.of("(" + cut.shape().name().toLowerCase(Locale.ROOT).replace('_', '-') + ")");
        }
        List<List<String>> groups = fault.planned().fault() instanceof Partition cut ? cut.groups() : List.of();
        if (groups.size() > 2) {
            return Stream.of("(" + groups.size() + " groups)");
        } else if (groups.size() == 2 && !Collections.disjoint(groups.get(0), groups.get(1))) {
            String first = side(groups.get(0), groups.get(1), fault);
            String second = side(groups.get(1), groups.get(0), fault);
            // The kind of a one-way partition already ends with its direction.
            return Stream.of(
                    switch (((Partition) fault.planned().fault()).direction()) {
                        case BOTH -> "between " + first + " and " + second;
                        case FROM -> first + " to " + second;
                        case TO -> first + " from " + second;
                    });
        }
        return nodes(fault.nodes().stream().map(NodeId::name).toList(), target.role(), fault);
    }

    /** Lists one side of a partition. A node on both sides loses no link. */
    private String side(List<String> own, List<String> other, ExecutedFault fault) {
        return nodes(own.stream().filter(node -> !other.contains(node)).toList(), null, fault)
                .collect(Collectors.joining(", "));
    }

    /** Lists a few nodes with their roles, or else counts the servers among them. */
    private Stream<String> nodes(List<String> names, @Nullable String selectedBy, ExecutedFault fault) {
        if (names.size() <= MAX_NAMES) {
            return names.stream().map(node -> node + role(node, selectedBy, fault.at()));
        }
        long clients = played.clients().ids().stream()
                .map(NodeId::name)
                .filter(names::contains)
                .count();
        return Stream.of(
                clients == names.size() ? Counted.of(clients, "client") : Counted.of(names.size() - clients, "server"));
    }

    /** Returns the role by which a node was selected, or else the exclusive role that it had at a time. */
    private String role(String node, @Nullable String selectedBy, long time) {
        return Optional.ofNullable(selectedBy)
                .or(() -> played.scenario()
                        .system()
                        .resource()
                        .filter(resource -> resource.name().equals(node))
                        .map(resource -> "resource"))
                .or(() -> played.roles().terms().roleAt(node, time))
                .map(role -> " (" + role + ")")
                .orElse("");
    }
}
