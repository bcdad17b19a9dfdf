package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.NetworkFault;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The short descriptions of faults, such as {@code partition n1 (leader) + kill n2}. */
record FaultLabels(PlayedRun played) {
    private static final int MAX_NAMES = 3;

    /** The length from which a label lists further kinds of fault without their targets. */
    private static final int MAX_LABEL = 50;

    /** Describes the faults that are active at a virtual time in nanoseconds, and then those that have ended by then. */
    String at(long time, List<ExecutedFault> faults) {
        Map<String, List<ExecutedFault>> byKind = faults.stream()
                .collect(Collectors.groupingBy(
                        fault -> (fault.activeUntil() <= time ? ImpactPeriod.AFTER : "")
                                + fault.planned().fault().kind(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        StringJoiner label = new StringJoiner(" + ");
        byKind.forEach((kind, same) -> {
            String words = (kind + " " + targets(same)).strip()
                    + (same.stream().allMatch(this::sparesClients) ? " between servers" : "");
            label.add(label.length() > 0 && label.length() + words.length() > MAX_LABEL ? kind : words);
        });
        return faults.isEmpty() ? ImpactPeriod.NO_FAULT : label.toString();
    }

    /** Returns whether a fault impairs only links between servers, which is the default. */
    private boolean sparesClients(ExecutedFault fault) {
        return fault.planned().fault().action() instanceof LinkFault link
                && link.links().peers() == Links.Peers.SERVERS
                && !played.clients().ids().isEmpty()
                && Collections.disjoint(fault.nodes(), played.clients().ids());
    }

    /** Lists the nodes that faults hit, each with the exclusive role that it had then. */
    private String targets(List<ExecutedFault> faults) {
        Map<String, Long> hitAt = new LinkedHashMap<>();
        for (ExecutedFault fault : faults) {
            List<List<String>> groups =
                    fault.planned().fault().action() instanceof NetworkFault.Partition cut ? cut.groups() : List.of();
            // A node on both sides of a partition loses no link.
            fault.nodes().stream()
                    .filter(node -> groups.size() != 2 || !groups.get(1).contains(node.name()))
                    .forEach(node -> hitAt.putIfAbsent(node.name(), fault.at()));
        }
        return hitAt.size() > MAX_NAMES
                ? hitAt.size() + " nodes"
                : hitAt.entrySet().stream()
                        .map(node -> node.getKey() + role(node.getKey(), node.getValue()))
                        .collect(Collectors.joining(", "));
    }

    private String role(String node, long time) {
        boolean isResource = played.scenario()
                .system()
                .resource()
                .filter(resource -> resource.name().equals(node))
                .isPresent();
        return isResource
                ? " (resource)"
                : played.roles()
                        .terms()
                        .roleAt(node, time)
                        .map(role -> " (" + role + ")")
                        .orElse("");
    }
}
