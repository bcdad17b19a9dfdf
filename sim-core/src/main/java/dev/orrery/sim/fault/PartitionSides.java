package dev.orrery.sim.fault;

import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The two sides of a partition that leaves all other links intact. They form two groups, and both groups contain all other servers. */
public final class PartitionSides {
    /** The word for all servers that are not on the other side, except a lock's resource. */
    public static final String SERVERS = "servers";

    /** The last name in both groups, which stands for the servers and services on neither side. */
    private static final String OTHERS = "*";

    private PartitionSides() {}

    /** Returns the groups for two lists of node names and roles. */
    public static List<List<String>> toGroups(List<List<String>> sides) {
        return sides.stream()
                .map(side -> Stream.concat(side.stream(), Stream.of(OTHERS)).toList())
                .toList();
    }

    /** Returns the sides that were passed to {@link #toGroups}; empty for any other groups. */
    public static List<List<String>> of(List<List<String>> groups) {
        return groups.stream()
                .filter(group -> group.contains(OTHERS))
                .map(group -> group.subList(0, group.size() - 1))
                .toList();
    }

    /** Returns the groups with a distinct node for each role; empty if a node is missing. */
    static List<List<NodeId>> resolve(List<List<String>> sides, Resolution choices) {
        Roster roster = choices.context.roster;
        List<String> words = sides.stream().flatMap(List::stream).toList();
        Map<NodeId, Integer> sideOf = new LinkedHashMap<>();
        for (int side = 0; side < 2; side++) {
            for (String word : sides.get(side)) {
                if (word.equals(SERVERS)) {
                    continue;
                }
                NodeId named = roster.named(word);
                List<NodeId> found = named != null
                        ? List.of(named)
                        : choices.choose(
                                new Target(List.of(), null, word, false, Target.Mode.ONE, 0),
                                node -> !sideOf.containsKey(node) && !words.contains(node.name()));
                if (found.isEmpty()) {
                    choices.refuse("no separate node matches '" + word + "'");
                    return List.of();
                }
                sideOf.put(found.get(0), side);
            }
        }
        if (words.contains(SERVERS)) {
            roster.members()
                    .forEach(server -> sideOf.putIfAbsent(server, sides.get(0).contains(SERVERS) ? 0 : 1));
        }
        if (!sideOf.containsValue(0) || !sideOf.containsValue(1)) {
            choices.refuse("no server is left for the other side");
            return List.of();
        }
        List<List<NodeId>> groups = List.of(new ArrayList<>(), new ArrayList<>());
        sideOf.forEach((node, side) -> groups.get(side).add(node));
        Stream.concat(roster.servers().stream(), roster.fallibleServices().stream())
                .filter(node -> !sideOf.containsKey(node))
                .forEach(node -> groups.forEach(group -> group.add(node)));
        return groups;
    }
}
