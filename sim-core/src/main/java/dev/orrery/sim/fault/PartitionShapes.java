package dev.orrery.sim.fault;

import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;

/** The division of the servers into groups, for each shape of a partition. */
final class PartitionShapes {
    private PartitionShapes() {}

    /**
     * Returns the groups whose members stay connected; empty if there are too few servers for the shape. The first group is the one
     * that is cut off; with {@code isolate} all are.
     *
     * @param servers all servers
     * @param chosen nodes named by the target; empty for a random choice
     * @param key key of the random choices
     */
    static List<List<NodeId>> groups(Partition.Shape shape, List<NodeId> servers, List<NodeId> chosen, long key) {
        int n = servers.size();
        return switch (shape) {
            case ISOLATE -> chosen.stream().map(List::of).toList();
            case ZONE -> one(chosen);
            case HALVES -> one(chosen.isEmpty() ? TargetChoice.lowest(servers, n / 2, key) : chosen);
            case MAJORITY ->
                one(chosen.isEmpty() ? TargetChoice.lowest(servers, TargetChoice.minority(n), key) : chosen);
            case MINORITY_THIRD -> one(chosen.isEmpty() ? TargetChoice.lowest(servers, (n - 1) / 3, key) : chosen);
            case BRIDGE -> bridge(servers, chosen, key);
            case MAJORITIES_RING -> ring(TargetChoice.shuffled(servers, key));
            case GROUPS ->
                throw new IllegalArgumentException("a partition with explicit groups has no shape to compute");
        };
    }

    /**
     * Adds the fallible services that are in no group to the last of the largest groups, if every server is in a group. Otherwise they stay with
     * the remaining servers.
     */
    static List<List<NodeId>> withServices(List<List<NodeId>> groups, Roster roster) {
        List<NodeId> named = groups.stream().flatMap(List::stream).toList();
        if (roster.fallibleServices().isEmpty() || !named.containsAll(roster.servers())) {
            return groups;
        }
        List<NodeId> services = new ArrayList<>(roster.fallibleServices());
        services.removeAll(named);
        services.removeAll(roster.connectedTesters);
        return withLargest(groups, services);
    }

    /**
     * Adds the clients that are in no group to the last of the largest groups, if the groups divide all servers. The resource that they
     * need goes with them. Otherwise they stay with the remaining servers.
     */
    static List<List<NodeId>> withClients(List<List<NodeId>> groups, List<NodeId> clients, Roster roster) {
        List<NodeId> named = groups.stream().flatMap(List::stream).toList();
        if (groups.size() < 2 || named.containsAll(clients) || !named.containsAll(roster.members())) {
            return groups;
        }
        List<NodeId> others = with(roster.resources(), clients);
        others.removeAll(named);
        return withLargest(groups, others);
    }

    private static List<List<NodeId>> withLargest(List<List<NodeId>> groups, List<NodeId> others) {
        int largest = 0;
        for (int i = 0; i < groups.size(); i++) {
            largest = groups.get(i).size() >= groups.get(largest).size() ? i : largest;
        }
        List<List<NodeId>> all = new ArrayList<>(groups);
        all.set(largest, with(groups.get(largest), others));
        return all;
    }

    private static List<List<NodeId>> one(List<NodeId> group) {
        return group.isEmpty() ? List.of() : List.of(group);
    }

    private static List<List<NodeId>> bridge(List<NodeId> servers, List<NodeId> chosen, long key) {
        List<NodeId> order = new ArrayList<>(TargetChoice.shuffled(servers, key));
        List<NodeId> middle = chosen.isEmpty() ? order.subList(0, Math.min(1, order.size())) : chosen;
        List<NodeId> sides =
                order.stream().filter(node -> !middle.contains(node)).toList();
        if (sides.size() < 2) {
            return List.of();
        }
        int half = sides.size() / 2;
        return List.of(with(sides.subList(0, half), middle), with(sides.subList(half, sides.size()), middle));
    }

    private static List<NodeId> with(List<NodeId> side, List<NodeId> middle) {
        List<NodeId> both = new ArrayList<>(side);
        both.addAll(middle);
        return both;
    }

    /**
     * Arranges the servers in a ring, in which each one reaches so many neighbours on both sides that they form a majority with it.
     * The groups are all stretches of the ring that consist of a server and its neighbours on one side.
     */
    private static List<List<NodeId>> ring(List<NodeId> ring) {
        int n = ring.size();
        int reach = TargetChoice.majority(n) / 2;
        if (2 * reach + 1 >= n) {
            return List.of();
        }
        List<List<NodeId>> stretches = new ArrayList<>();
        for (int first = 0; first < n; first++) {
            List<NodeId> stretch = new ArrayList<>();
            for (int step = 0; step <= reach; step++) {
                stretch.add(ring.get((first + step) % n));
            }
            stretches.add(stretch);
        }
        return stretches;
    }
}
