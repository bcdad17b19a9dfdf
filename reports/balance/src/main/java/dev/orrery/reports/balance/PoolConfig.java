package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.algorithms.hashing.ServerList;
import dev.orrery.algorithms.proxy.LoadBalancer;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.nodes.ProxyRules.Backend;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pool's configuration, as the {@code load-balancer} system needs it.
 *
 * @param group the source of the timeouts, retries and health checks
 * @param hashing the hashing that is configured, or that the user asked for
 * @param hashedPart a function from a key to the part that decides its server
 * @param isConfigured whether no option changes how the configuration chooses a server
 */
public record PoolConfig(
        List<Backend> servers,
        NodeGroup group,
        PlacementSettings hashing,
        UnaryOperator<byte[]> hashedPart,
        boolean isConfigured) {
    static final int MAX_SERVERS = 200;

    /**
     * A way to choose a server.
     *
     * @param options all options of the system, except for the servers
     * @param hashing null if it does not hash
     */
    record Policy(
            String name,
            Map<String, String> options,
            @Nullable PlacementSettings hashing) {}

    /** Throws an {@link IllegalArgumentException} if the servers cannot be simulated. */
    public PoolConfig {
        if (servers.stream().map(each -> each.server().name()).distinct().count() < servers.size()) {
            throw new IllegalArgumentException(
                    "--simulate does not model a repeated server: use a copy of the file that lists each server once");
        }
        if (servers.size() > MAX_SERVERS) {
            throw new IllegalArgumentException(
                    "--simulate supports at most " + MAX_SERVERS + " servers, not " + servers.size());
        }
    }

    /** Returns a group's server lines, or a plain line for each node if its source has none. */
    public static List<Backend> serversOf(NodeGroup group) {
        return !group.rules().backends().isEmpty()
                ? group.rules().backends()
                : group.members().given().stream()
                        .map(node -> server(node, List.of()))
                        .toList();
    }

    static Backend server(Member node, List<String> flags) {
        if (node.weight() != (int) node.weight()) {
            throw new IllegalArgumentException(
                    "--simulate needs integer weights, but " + node.name() + " has weight " + node.weight());
        }
        return new Backend(new Server(node.name(), (int) node.weight(), true), flags);
    }

    /** Returns this configuration with other active servers. A new server has the settings of the first active server. */
    public PoolConfig with(Members members) {
        List<Backend> edited = new ArrayList<>();
        for (Server server : lines().edited(members)) {
            Stream<Backend> sameLine = servers.stream()
                    .filter(old -> old.server().name().equals(server.name())
                            && old.server().up() == server.up());
            Backend like = Stream.concat(
                            sameLine,
                            servers.stream().filter(old -> old.server().up()))
                    .findFirst()
                    .orElseThrow();
            edited.add(new Backend(server, like.flags()));
        }
        return new PoolConfig(edited, group, hashing, hashedPart, isConfigured);
    }

    ServerList lines() {
        return ServerList.of(servers.stream().map(Backend::server).toList());
    }

    /** Returns the key that the simulated proxy gets. It shortens an address for ip_hash itself, and the alternative needs the whole address. */
    byte[] key(byte[] logged) {
        return hashing.method().equals("ip_hash") ? logged : hashedPart.apply(logged);
    }

    /**
     * Returns the policies, starting with the configured policy. The others are in the product, or on the class path.
     *
     * @param shared the options that follow from the traffic
     */
    List<Policy> policies(Map<String, String> shared) {
        Map<String, String> common = group.rules().options();
        if (group.product() == Algorithm.NGINX && !servers.equals(group.rules().backends())) {
            common.put("retries", String.valueOf(group.rules().retriesAmong(servers.size())));
        }
        common.putAll(shared);
        if ("refused".equals(common.get("retry-on"))) {
            common.remove("non-idempotent");
        }
        String factor = common.remove("balance-factor");
        String own = isConfigured ? common.getOrDefault("policy", "hash") : "hash";
        Map<String, Policy> policies = new LinkedHashMap<>();
        policies.put("hash", hashing("hash", common, hashing));
        PlacementSettings consistent = hashing;
        if (own.equals("hash") && hashing.method().matches("plain|ip_hash|map-based")) {
            String function = hashing.hash() + (hashing.hash().matches("sdbm|source") ? "+avalanche" : "");
            consistent = new PlacementSettings(hashing.algorithm(), "consistent", function, "", null);
            policies.put("consistent hash", hashing("consistent hash", common, consistent));
        }
        if (hashing.algorithm() != Algorithm.NGINX && !consistent.method().equals("map-based")) {
            Policy bounded = hashing("bounded hash", common, consistent);
            bounded.options.put("balance-factor", Objects.requireNonNullElse(factor, "125"));
            policies.put(bounded.name, bounded);
        }
        Stream.concat(
                        Stream.of("round-robin", "least-connections", "two-choices", own),
                        LoadBalancer.ownPolicies().stream())
                .forEach(name -> policies.putIfAbsent(name, new Policy(name, withPolicy(common, name), null)));
        boolean isBounded = factor != null && hashing.algorithm() == group.product() && consistent.equals(hashing);
        Policy first = Objects.requireNonNull(policies.remove(isBounded ? "bounded hash" : own));
        if (group.product() == Algorithm.NGINX && !group.rules().backups().isEmpty()) {
            // nginx allows no backup server with these policies.
            policies.values().removeIf(policy -> policy.hashing != null || policy.name.equals("two-choices"));
        }
        return Stream.concat(Stream.of(first), policies.values().stream()).toList();
    }

    private static Policy hashing(String name, Map<String, String> common, PlacementSettings placement) {
        Map<String, String> options = withPolicy(common, "hash");
        options.put("placement", placement.algorithm().toString());
        options.put("placement-method", placement.method());
        options.put("placement-size", Objects.toString(placement.size(), ""));
        options.put("hash", placement.hash());
        options.values().removeIf(String::isEmpty);
        return new Policy(name, options, placement);
    }

    private static Map<String, String> withPolicy(Map<String, String> options, String policy) {
        Map<String, String> changed = new LinkedHashMap<>(options);
        changed.put("policy", policy);
        return changed;
    }
}
