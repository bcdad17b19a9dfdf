package dev.orrery.algorithms.proxy;

import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.NodeConditions;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The proxies, backends and clients of one run. */
final class ProxyCluster implements Cluster {
    private final Pool pool;
    private final List<NodeId> proxies = new ArrayList<>();
    private final Options options;
    private final Traffic traffic = new Traffic();
    private final NodeConditions conditions = new NodeConditions();

    ProxyCluster(List<ServerConfig> servers, List<String> proxyNames, Options options) {
        this.pool = new Pool(servers, options, traffic);
        this.options = options;
        proxyNames.forEach(name -> proxies.add(new NodeId(servers.size() + proxies.size(), name)));
    }

    @Override
    public Process server(Host host) {
        pool.countShare(host.self());
        return new Backend(host, proxies, pool, options, traffic);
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
        return Observer.all(traffic, pool.shares, pool.exclusions, conditions);
    }

    @Override
    public StallReason stallReason() {
        List<NodeId> nodes = Stream.concat(proxies.stream(), pool.all.stream()).toList();
        return (from, to) -> {
            List<String> reasons = pool.exclusions.reasons(from, to);
            reasons.add(conditions.stopped(nodes, from, to));
            String retried = options.get(ProxyOptions.RETRIES) > 0 ? ", and any retries added to the load" : "";
            pool.all.stream()
                    .map(server -> traffic.burst(server, from))
                    .filter(burst -> !burst.isEmpty())
                    .forEach(burst -> reasons.add(burst + retried));
            reasons.remove("");
            Optional.ofNullable(lateReturns(from, to)).ifPresent(reasons::add);
            return reasons.isEmpty() ? null : String.join("; ", reasons);
        };
    }

    @Override
    public @Nullable String lateReturns() {
        return lateReturns(0, traffic.now());
    }

    private @Nullable String lateReturns(long from, long to) {
        String active = "'check-interval' and 'check-rise'";
        String passive = "'fail-timeout'" + (options.get(ProxyOptions.CHECK_INTERVAL) > 0 ? ", " + active : "");
        return pool.exclusions.lateReturns(from, to, ProxyOptions.isHaproxy(options) ? active : passive);
    }

    @Override
    public LoadBalance balance() {
        return new LoadBalance("keys", pool.shares.servers(Collections.emptyMap(), Collections.emptyMap()), List.of());
    }

    @Override
    public List<BackendLoad> backends(long from) {
        return pool.all.stream().map(server -> traffic.load(server, from)).toList();
    }

    @Override
    public List<Exhibit> exhibits() {
        return Stream.concat(traffic.exhibits().stream(), pool.exclusions.exhibits())
                .toList();
    }
}
