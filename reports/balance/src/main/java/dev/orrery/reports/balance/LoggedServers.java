package dev.orrery.reports.balance;

import dev.orrery.reports.nodes.NodeGroup;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The servers in a log. nginx logs addresses where its configuration has host names. */
final class LoggedServers {
    /** The fraction of the requests that must go to the predicted server. A retry sends a few elsewhere. */
    static final double MIN_AGREEMENT = 0.99;

    private static final class Seen {
        long requests;
        long first;
        long last;

        /** The number of compared requests, by the server that the configuration predicts. */
        final Map<String, Long> owners = new TreeMap<>();

        long compared() {
            return owners.values().stream().mapToLong(count -> count).sum();
        }
    }

    private final Map<String, Seen> servers = new LinkedHashMap<>();
    private long total;

    /** Counts a request, with the name of the server that its key belongs to if that is known. */
    void add(String server, @Nullable String owner) {
        boolean fits = servers.size() < BalanceAnalysis.MAX_NODES || servers.containsKey(server);
        Seen seen = servers.computeIfAbsent(fits ? server : "(other)", _ -> new Seen());
        seen.first = seen.requests++ == 0 ? total : seen.first;
        seen.last = total++;
        if (owner != null) {
            seen.owners.merge(owner, 1L, Long::sum);
        }
    }

    /** Returns the number of requests of each server. */
    Map<String, Long> requests() {
        Map<String, Long> requests = new LinkedHashMap<>();
        servers.forEach((name, seen) -> requests.put(name, seen.requests));
        return requests;
    }

    /** Returns the number of requests of some logged servers together. */
    long requests(Set<String> names) {
        return names.stream().map(servers::get).mapToLong(seen -> seen.requests).sum();
    }

    /** Returns the number of requests whose owner is known, on some servers. */
    long compared(Predicate<String> included) {
        return servers.entrySet().stream()
                .filter(server -> included.test(server.getKey()))
                .mapToLong(server -> server.getValue().compared())
                .sum();
    }

    /** Returns the number of requests that went to their owner. */
    long predicted() {
        return servers.entrySet().stream()
                .mapToLong(server -> server.getValue().owners.getOrDefault(server.getKey(), 0L))
                .sum();
    }

    /** Returns the host name that owns the keys of a logged server, if there is one. */
    Optional<String> ownerOfKeys(String server) {
        Seen seen = servers.getOrDefault(server, new Seen());
        return seen.owners.entrySet().stream()
                .filter(owner ->
                        !NodeGroup.isAddress(owner.getKey()) && owner.getValue() >= MIN_AGREEMENT * seen.compared())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the name for each of some addresses, unless other logged servers with more than a few requests fit that name too. */
    Map<String, String> distinctNames(Set<String> addresses, Function<String, Optional<String>> nameOf) {
        Map<String, String> names = new TreeMap<>();
        servers.keySet().stream()
                .filter(addresses::contains)
                .forEach(address -> nameOf.apply(address).ifPresent(name -> names.put(address, name)));
        Map<String, Long> requests = requests();
        Map<String, Long> claimed = new TreeMap<>();
        names.forEach((address, name) -> claimed.merge(name, requests.getOrDefault(address, 0L), Long::sum));
        names.entrySet()
                .removeIf(entry -> servers.containsKey(entry.getValue())
                        || requests.getOrDefault(entry.getKey(), 0L)
                                < MIN_AGREEMENT * claimed.getOrDefault(entry.getValue(), 0L));
        return names;
    }

    void rename(Map<String, String> names) {
        names.forEach((address, name) -> servers.put(name, Objects.requireNonNull(servers.remove(address))));
    }

    /** Returns whether all servers are addresses that were in use from the first quarter of the log to the last. Containers that replace each other are not one pool. */
    boolean areSteadyAddresses() {
        long quarter = Math.ceilDiv(total, 4);
        return servers.entrySet().stream()
                .allMatch(server -> NodeGroup.isAddress(server.getKey())
                        && server.getValue().first < quarter
                        && server.getValue().last >= total - quarter);
    }
}
