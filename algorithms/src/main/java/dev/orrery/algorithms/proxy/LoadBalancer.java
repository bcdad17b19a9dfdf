package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemHooks.DriverFeature;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.CacheEntry;
import dev.orrery.sim.workload.shared.Requests;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The system {@code load-balancer}: proxies in front of stateless servers. */
public final class LoadBalancer implements SystemProvider, SystemHooks {
    private final Map<Integer, List<CacheEntry>> warmCaches;

    /** Creates the system with empty caches. */
    public LoadBalancer() {
        this(Collections.emptyMap());
    }

    /** Creates the system with entries in the caches, by the index of their node. Each list starts with the least recently used entry. */
    public LoadBalancer(Map<Integer, List<CacheEntry>> warmCaches) {
        this.warmCaches = new TreeMap<>(warmCaches);
    }

    @Override
    public String name() {
        return "load-balancer";
    }

    @Override
    public String description() {
        return "Proxies such as nginx or HAProxy in front of servers with CPU queues and optional caches. The nodes are the"
                + " servers, and the proxies have a balancing policy, timeouts, retries and health checks.";
    }

    @Override
    public List<Option<?>> options() {
        return ProxyOptions.ALL;
    }

    @Override
    public List<String> operations() {
        return List.of(Requests.OPERATION);
    }

    @Override
    public List<String> roles() {
        return List.of("backend");
    }

    @Override
    public List<EventType> events() {
        return List.of(
                new EventType("retry", "", "A proxy sends a request again."),
                new EventType(
                        "server-down", "server", "A proxy marks the server at this position, counted from 1, as down."),
                new EventType("server-up", "server", "A proxy marks the server at this position as up again."),
                new EventType(
                        ProcessFault.Errors.EVENT, "", "A server responds with an error, because of the fault errors."),
                new EventType("cache-miss", "", "A server completes a request whose key was not in its cache."));
    }

    @Override
    public boolean reports(String metric, Options options) {
        return metric.equals("balance.requests")
                || (metric.equals("hit-rate") && options.get(ProxyOptions.CACHE_SIZE) > 0);
    }

    /** Returns the names of the users' policies on the class path. */
    public static Set<String> ownPolicies() {
        return ProxyOptions.OWN_POLICIES.keySet();
    }

    @Override
    public boolean usesPlugins(Options options) {
        return ownPolicies().contains(options.get(ProxyOptions.POLICY))
                || Algorithm.named(options.get(ProxyOptions.PLACEMENT)).isEmpty();
    }

    @Override
    public Set<DriverFeature> driverFeatures() {
        return EnumSet.of(DriverFeature.RETRIES, DriverFeature.POOL, DriverFeature.HEDGING);
    }

    @Override
    public @Nullable String doubt(Options options) {
        return options.get(ProxyOptions.SLOW_START) > 0
                        && ProxyOptions.isHaproxy(options)
                        && options.get(ProxyOptions.CHECK_INTERVAL) == 0
                ? "'slow-start' has no effect on a restart that the proxy does not notice: set 'check-interval'"
                : null;
    }

    @Override
    public boolean supportsWeights() {
        return true;
    }

    @Override
    public @Nullable String optionForZones(Options options) {
        return options.get(ProxyOptions.ZONE_MIN_SERVERS) > 0 ? ProxyOptions.ZONE_MIN_SERVERS.name() : null;
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        return validateWeights(
                equalWeights(IntStream.range(0, servers)
                        .mapToObj(index -> new NodeId(index, "n" + (index + 1)))
                        .toList()),
                options);
    }

    @Override
    public @Nullable String validateWeights(Map<NodeId, Integer> weights, Options options) {
        try {
            KeyPlacement.of(ServerConfig.of(weights, options), options);
            return null;
        } catch (IllegalArgumentException invalid) {
            return invalid.getMessage();
        }
    }

    @Override
    public List<String> fallibleServices(int servers, Options options) {
        return LongStream.rangeClosed(1, options.get(ProxyOptions.PROXIES))
                .mapToObj(number -> "proxy-" + number)
                .toList();
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        return cluster(servers, equalWeights(servers), options);
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Map<NodeId, Integer> weights, Options options) {
        return new ProxyCluster(
                ServerConfig.of(new TreeMap<>(weights), options),
                fallibleServices(servers.size(), options),
                options,
                warmCaches);
    }

    private static Map<NodeId, Integer> equalWeights(List<NodeId> servers) {
        Map<NodeId, Integer> weights = new LinkedHashMap<>();
        servers.forEach(server -> weights.put(server, 1));
        return weights;
    }
}
