package dev.orrery.scenarios;

import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.network.NetworkConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The assignment of clients to zones. The reader of scenarios assigns servers in the same way.
 *
 * @param names the zones; empty if the clients are not in any zone
 * @param counts the number of clients in each zone, in client order; empty to assign clients round-robin
 */
public record ClientZones(List<String> names, List<Integer> counts) {
    /** No zones. Clients have the same latency to all servers, and zone faults do not affect them. */
    public static final ClientZones NONE = new ClientZones(List.of(), List.of());

    /** Copies the lists. */
    public ClientZones {
        names = List.copyOf(names);
        counts = List.copyOf(counts);
    }

    /**
     * Returns a client's zone, or null if it is not in a zone.
     *
     * @param client the zero-based client index
     */
    public @Nullable String zoneOf(int client) {
        if (counts.isEmpty()) {
            return names.isEmpty() ? null : names.get(client % names.size());
        }
        int left = client;
        for (int i = 0; i < counts.size(); i++) {
            left -= counts.get(i);
            if (left < 0) {
                return names.get(i);
            }
        }
        return null;
    }

    /**
     * Returns each counted client's position in a round of requests, which spreads every zone evenly. In the order of their numbers, a zone's
     * clients would send in a burst, and could miss a whole outage.
     */
    public int[] interleaved() {
        record Turn(int client, long phase) {}
        List<Turn> turns = new ArrayList<>();
        for (int count : counts) {
            for (int i = 0; i < count; i++) {
                turns.add(new Turn(turns.size(), (2L * i + 1) * total() / count));
            }
        }
        turns.sort(Comparator.comparingLong(Turn::phase));
        int[] positions = new int[turns.size()];
        for (int i = 0; i < positions.length; i++) {
            positions[turns.get(i).client()] = i;
        }
        return positions;
    }

    /** Returns the zones that a scenario's servers, network distances and faults refer to. */
    public static Set<String> used(SystemSpec system, NetworkConfig network, List<PlannedFault> faults) {
        Set<String> used = new LinkedHashSet<>();
        system.nodes().stream().map(SystemSpec.Node::zone).forEach(used::add);
        network.distances().forEach(distance -> used.addAll(List.of(distance.zone(), distance.other())));
        faults.stream().map(planned -> planned.fault().target().zone()).forEach(used::add);
        used.remove(null);
        return used;
    }

    /** Returns the sum of the counts, or 0 if clients are assigned round-robin. */
    public long total() {
        return counts.stream().mapToLong(Integer::longValue).sum();
    }

    /** Returns a copy scaled to the given number of clients, with the same fraction of clients in each zone. */
    public ClientZones withClients(int clients) {
        List<Integer> scaled = new ArrayList<>();
        long before = 0;
        long placed = 0;
        for (int count : counts) {
            before += count;
            long end = before * clients / total();
            scaled.add((int) (end - placed));
            placed = end;
        }
        return new ClientZones(names, scaled);
    }

    /** Returns the zones of the first clients, after the others were removed. */
    ClientZones first(int clients) {
        if (counts.isEmpty()) {
            return names.size() <= clients ? this : new ClientZones(names.subList(0, clients), List.of());
        }
        if (total() <= clients) {
            return this;
        }
        List<Integer> kept = new ArrayList<>();
        int left = clients;
        for (int i = 0; left > 0; i++) {
            kept.add(Math.min(left, counts.get(i)));
            left -= kept.get(i);
        }
        return new ClientZones(names.subList(0, kept.size()), kept);
    }
}
