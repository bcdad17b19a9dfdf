package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.dynamo.load.RequestShares;
import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.StallReason;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The proxies, backends and clients of one run. */
final class ProxyCluster implements Cluster {
    private final List<ServerConfig> servers;
    private final List<NodeId> proxies = new ArrayList<>();
    private final @Nullable KeyPlacement placement;
    private final Options options;
    private final Traffic traffic = new Traffic();
    private final RequestShares shares = new RequestShares();
    private final NodeConditions conditions = new NodeConditions();

    ProxyCluster(List<ServerConfig> servers, List<String> proxyNames, Options options) {
        this.servers = servers;
        this.placement = KeyPlacement.of(servers, options);
        this.options = options;
        proxyNames.forEach(name -> proxies.add(new NodeId(servers.size() + proxies.size(), name)));
    }

    @Override
    public Process server(Host host) {
        NodeId node = host.self();
        if (node.index() < servers.size() && servers.get(node.index()).isPrimary()) {
            shares.booted(node, servers.get(node.index()).server().weight(), () -> traffic.attempts(node));
        }
        return new Backend(host, proxies, options, traffic);
    }

    @Override
    public Map<String, ProcessFactory> services() {
        Map<String, ProcessFactory> services = new LinkedHashMap<>();
        proxies.forEach(
                proxy -> services.put(proxy.name(), host -> new Proxy(host, servers, placement, options, traffic)));
        return services;
    }

    @Override
    public Client client(Host host) {
        return new ProxyClient(host, proxies);
    }

    @Override
    public Observer observer() {
        return Observer.all(traffic, shares, conditions);
    }

    @Override
    public StallReason stallReason() {
        List<NodeId> nodes = Stream.concat(proxies.stream(), servers.stream().map(ServerConfig::node))
                .toList();
        return (from, to) -> {
            String stopped = conditions.stopped(nodes, from, to);
            return stopped.isEmpty() ? null : stopped;
        };
    }

    @Override
    public LoadBalance balance() {
        return new LoadBalance("keys", shares.servers(Collections.emptyMap(), Collections.emptyMap()), List.of());
    }

    @Override
    public List<BackendLoad> backends(long from) {
        return servers.stream().map(server -> traffic.load(server.node(), from)).toList();
    }

    @Override
    public List<Exhibit> exhibits() {
        return traffic.exhibits();
    }
}
