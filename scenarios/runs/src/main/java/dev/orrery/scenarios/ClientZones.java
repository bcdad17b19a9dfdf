package dev.orrery.scenarios;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.network.NetworkConfig;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The zones in which the clients are.
 *
 * @param names the zones; empty if the clients are in none
 * @param counts the number of clients in each of these zones, in the order of the clients; empty if the zones take turns
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record ClientZones(List<String> names, List<Integer> counts) {
    /** Clients in no zone: they have the same latency to all servers, and no fault of a zone concerns them. */
    public static final ClientZones NONE = new ClientZones(List.of(), List.of());

    /** Copies the lists. */
    public ClientZones {
        names = List.copyOf(names);
        counts = List.copyOf(counts);
    }

    /**
     * Returns the zone of a client; null if it is in none.
     *
     * @param client the number of the client, from 0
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

    /** Returns the zones that have a meaning in a scenario: those of servers, of distances, and of faults. */
    public static Set<String> used(SystemSpec system, NetworkConfig network, List<PlannedFault> faults) {
        Set<String> used = new LinkedHashSet<>();
        system.nodes().stream().map(SystemSpec.Node::zone).forEach(used::add);
        network.distances().forEach(distance -> used.addAll(List.of(distance.zone(), distance.other())));
        faults.stream().map(planned -> planned.fault().target().zone()).forEach(used::add);
        used.remove(null);
        return used;
    }

    /** Returns the sum of the counts; 0 if the zones take turns. */
    public long total() {
        return counts.stream().mapToLong(Integer::longValue).sum();
    }

    /** Returns the zones of another number of clients, with the same share of them in each zone. */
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
