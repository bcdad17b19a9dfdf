package dev.orrery.algorithms.proxy;

import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Counted;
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
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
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
            reasons.add(waitsInVain(from, to, /* isConnected= */ true));
            reasons.add(waitsInVain(from, to, /* isConnected= */ false));
            String released = servers(server -> traffic.retriedTogether(server, from));
            if (!released.isEmpty()) {
                reasons.add("the proxy retried a burst of requests that had been stuck on " + released);
            }
            String back = servers(pool.exclusions.lateDuring(from, to)::contains);
            reasons.add(
                    back.isEmpty()
                            ? ""
                            : stillExcluded(back + (back.contains(" ") ? " after their return" : " after its return")));
            reasons.removeIf(String::isEmpty);
            return reasons.isEmpty() ? null : String.join("; ", reasons);
        };
    }

    /** Describes the servers that the proxy kept trying although they could not respond; empty if there were none. */
    private String waitsInVain(long from, long to, boolean isConnected) {
        String silent = servers(server -> traffic.keptTrying(server, from, to, isConnected));
        long timeout = isConnected ? options.get(ProxyOptions.TIMEOUT) : ProxyOptions.connectTimeout(options);
        return silent.isEmpty()
                ? ""
                : "the proxy kept sending requests to " + silent + ", and gives up on each only after its '"
                        + (isConnected ? "timeout" : "connect-timeout") + "' of " + Durations.brief(timeout);
    }

    private String servers(Predicate<NodeId> condition) {
        List<String> names =
                pool.all.stream().filter(condition).map(NodeId::name).toList();
        return names.isEmpty() ? "" : Counted.some(names);
    }

    @Override
    public @Nullable String lateReturns() {
        List<String> late = pool.exclusions.lateReturns();
        return late.isEmpty()
                ? null
                : stillExcluded(late.size() == 1 ? "a server that was back" : "servers that were back") + ": "
                        + Counted.first(6, late);
    }

    private String stillExcluded(String servers) {
        String active = "'check-interval' and 'check-rise'";
        String passive = "'fail-timeout'" + (options.get(ProxyOptions.CHECK_INTERVAL) > 0 ? ", " + active : "");
        return "because of " + (ProxyOptions.isHaproxy(options) ? active : passive) + ", the proxy still excluded "
                + servers;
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
