package dev.orrery.algorithms.proxy;

import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.CacheEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The proxies, backends and clients of one run. */
final class ProxyCluster implements Cluster, ClusterHooks {
    private final Pool pool;
    private final List<NodeId> proxies = new ArrayList<>();
    private final Options options;
    private final Traffic traffic = new Traffic();

    /** The contents of the caches that have not started yet, by the index of their node. */
    private final Map<Integer, List<CacheEntry>> warmCaches;

    ProxyCluster(
            List<ServerConfig> servers,
            List<String> proxyNames,
            Options options,
            Map<Integer, List<CacheEntry>> warmCaches) {
        this.warmCaches = new TreeMap<>(warmCaches);
        this.pool = new Pool(servers, options, traffic);
        this.options = options;
        proxyNames.forEach(name -> proxies.add(new NodeId(servers.size() + proxies.size(), name)));
    }

    @Override
    public Process server(Host host) {
        pool.countShare(host.self());
        List<CacheEntry> cached =
                Objects.requireNonNullElse(warmCaches.remove(host.self().index()), List.of());
        return new Backend(host, proxies, pool, options, traffic, cached);
    }

    @Override
    public Map<String, ProcessFactory> services() {
        Map<String, ProcessFactory> services = new LinkedHashMap<>();
        proxies.forEach(proxy -> services.put(proxy.name(), host -> new Proxy(host, pool, options, traffic)));
        return services;
    }

    @Override
    public Client client(Host host) {
        return client(host, Driver.none(host));
    }

    @Override
    public Client client(Host host, Driver driver) {
        return new ProxyClient(host, driver, proxies);
    }

    @Override
    public boolean takesPart(NodeId node) {
        return proxies.contains(node);
    }

    @Override
    public Observer observer() {
        return Observer.all(traffic, pool.shares, pool.exclusions);
    }

    @Override
    public List<Fact> facts() {
        return pool.exclusions.facts();
    }

    @Override
    public LoadBalance balance() {
        return new LoadBalance("keys", pool.shares.servers(Collections.emptyMap(), Collections.emptyMap()), List.of());
    }

    @Override
    public List<BackendLoad> backends(long from, long until) {
        return pool.all.stream()
                .map(server -> traffic.load(server, from, until))
                .toList();
    }

    @Override
    public List<Exhibit> exhibits() {
        return Stream.concat(traffic.exhibits().stream(), pool.exclusions.exhibits())
                .toList();
    }
}
