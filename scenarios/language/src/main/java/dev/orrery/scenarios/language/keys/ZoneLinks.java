package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.network.NetworkConfig.Distance;
import dev.orrery.sim.random.Distribution;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The pairs of zones between which messages travel, and the checks of distances that do not match them.
 *
 * @param servers the zones of the servers, including the servers that faults add
 * @param clients the zones of the clients
 */
public record ZoneLinks(Set<String> servers, Collection<String> clients) {
    private static final int MAX_LISTED_PAIRS = 6;

    /** Returns the zones that the keys read so far have provided. */
    static ZoneLinks in(Scope scope) {
        Set<String> servers = new LinkedHashSet<>(scope.known(Facts.ZONES).orElse(List.of()));
        servers.addAll(scope.known(Facts.ADDED_ZONES).orElse(List.of()));
        return new ZoneLinks(servers, scope.known(Facts.CLIENT_ZONES).orElse(List.of()));
    }

    List<String> zones() {
        Set<String> all = new LinkedHashSet<>(servers);
        all.addAll(clients);
        return List.copyOf(all);
    }

    boolean hasClientZones() {
        return !clients.isEmpty();
    }

    /** Returns whether either zone has a server. Clients do not send messages to each other. */
    boolean hasServerIn(String zone, String other) {
        return servers.contains(zone) || servers.contains(other);
    }

    /**
     * Rejects pairs of zones without exactly one distance, and warns about distances that never apply.
     *
     * @param at the value of {@code network.distances}
     */
    static void check(SystemSpec system, WorkloadSpec workload, NetworkConfig network, YamlNode at, Scope scope) {
        ZoneLinks links = in(scope);
        Map<List<String>, Distance> first = new LinkedHashMap<>();
        boolean hasAllDiagonals = links.servers.stream()
                .allMatch(zone -> network.distances().stream()
                        .anyMatch(entry -> pair(entry).equals(List.of(zone, zone))));
        for (int i = 0; i < network.distances().size(); i++) {
            Distance entry = network.distances().get(i);
            Distance earlier = first.putIfAbsent(pair(entry), entry);
            String reason = null;
            ProblemCode code = ProblemCode.UNUSED_DISTANCE;
            if (earlier != null) {
                reason = "an earlier entry already sets " + entry.zone() + " and " + entry.other() + " to "
                        + DistributionKeys.FORM.write(earlier.latency()) + " in both directions";
                code = earlier.latency().equals(entry.latency()) ? code : ProblemCode.GIVEN_TWICE;
            } else if (!links.hasServerIn(entry.zone(), entry.other())) {
                reason = "it connects only clients, which do not send messages to each other";
            } else if (entry.zone().equals(entry.other())
                    && !hasAllDiagonals
                    && isAlone(entry.zone(), system, workload, scope)) {
                reason = "the zone " + entry.zone() + " has only one server and no clients";
            }
            // The entries of a profile all have the position of its name, and the user cannot remove them.
            if (reason != null
                    && at instanceof YamlNode.Sequence list
                    && !isAt(list.items().get(i), list)) {
                scope.problem(code, list.items().get(i), "this distance never applies: " + reason);
            }
        }
        List<String> slowInside = links.servers.stream()
                .filter(zone -> !first.containsKey(pair(zone, zone)) && !isAlone(zone, system, workload, scope))
                .filter(zone -> first.values().stream()
                        .anyMatch(entry ->
                                pair(entry).contains(zone) && median(entry.latency()) < median(network.latency())))
                .toList();
        if (!slowInside.isEmpty()) {
            scope.problem(
                    ProblemCode.ODD_OPTIONS,
                    at,
                    "no distance within " + String.join(", ", slowInside)
                            + ": these messages use network.latency, which is "
                            + DistributionKeys.FORM.write(network.latency())
                            + " and slower than a link to another zone");
        }
        links.rejectMissing(network, at, scope);
    }

    /** Returns the median round trips in nanoseconds, by pair of zones, such as {@code a and b}. */
    public static Map<String, Long> roundTrips(NetworkConfig network) {
        Map<String, Long> times = new LinkedHashMap<>();
        network.distances()
                .forEach(each -> times.putIfAbsent(String.join(" and ", pair(each)), 2 * median(each.latency())));
        return times;
    }

    private static long median(Distribution latency) {
        // As an unsigned draw, this is one half.
        return latency.sample(Long.MIN_VALUE);
    }

    /** Returns the pairs of zones that exchange messages but have no distance, each as {@code a and b}. */
    private List<String> missing(NetworkConfig network) {
        List<List<String>> given =
                network.distances().stream().map(ZoneLinks::pair).toList();
        List<String> zones = zones();
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < zones.size(); i++) {
            for (String other : zones.subList(i + 1, zones.size())) {
                if (hasServerIn(zones.get(i), other) && !given.contains(pair(zones.get(i), other))) {
                    missing.add(zones.get(i) + " and " + other);
                }
            }
        }
        return missing;
    }

    private void rejectMissing(NetworkConfig network, YamlNode at, Scope scope) {
        List<String> missing = missing(network);
        if (!missing.isEmpty()) {
            int listed = Math.min(missing.size(), MAX_LISTED_PAIRS);
            scope.problem(
                    ProblemCode.MISSING_DISTANCE,
                    at,
                    "no distance between " + String.join(", ", missing.subList(0, listed))
                            + (listed < missing.size() ? ", and " + (missing.size() - listed) + " more pairs" : "")
                            + ": add each pair to 'network.distances'");
        }
    }

    private static boolean isAlone(String zone, SystemSpec system, WorkloadSpec workload, Scope scope) {
        return system.nodes().stream().filter(node -> zone.equals(node.zone())).count() < 2
                && !workload.zones().names().contains(zone)
                && !scope.known(Facts.ADDED_ZONES).orElse(List.of()).contains(zone);
    }

    private static boolean isAt(YamlNode node, YamlNode other) {
        return node.line() == other.line() && node.column() == other.column();
    }

    private static List<String> pair(Distance distance) {
        return pair(distance.zone(), distance.other());
    }

    private static List<String> pair(String zone, String other) {
        return zone.compareTo(other) <= 0 ? List.of(zone, other) : List.of(other, zone);
    }
}
