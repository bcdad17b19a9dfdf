package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.dynamo.load.RequestShares;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The configured servers of all proxies. Like a configuration file, the pool survives restarts and can change while a proxy is down. */
final class Pool {
    /** Every server that has been in the pool, in the order of joining. */
    final List<NodeId> all = new ArrayList<>();

    final Map<NodeId, ServerConfig> servers = new LinkedHashMap<>();
    final Map<String, String> refusals = new LinkedHashMap<>();
    final RequestShares shares = new RequestShares();
    final Exclusions exclusions = new Exclusions();

    @Nullable
    KeyPlacement placement;

    int version;
    private final Options options;
    private final Traffic traffic;

    Pool(List<ServerConfig> initial, Options options, Traffic traffic) {
        this.options = options;
        this.traffic = traffic;
        initial.forEach(server -> servers.put(server.node(), server));
        all.addAll(servers.keySet());
        placement = KeyPlacement.of(initial, options);
    }

    /** Starts to count a running server's fair share of the requests, if it has a share. */
    void countShare(NodeId node) {
        ServerConfig config = servers.get(node);
        if (config != null && config.isPrimary()) {
            shares.booted(node, config.server().weight(), () -> traffic.attempts(node));
        }
    }

    /** Applies an operator's command, or records why that is impossible. Returns whether the command is known. */
    boolean operate(String command, NodeId node) {
        List<ServerConfig> next = new ArrayList<>(servers.values());
        try {
            if (command.equals("add-node")) {
                next.add(ServerConfig.parse(node, 1, node.name(), options));
                ServerConfig.checkNames(next);
                change(next);
                all.add(node);
                countShare(node);
            } else if (command.equals("remove-node")) {
                next.remove(servers.get(node));
                change(next);
                shares.down(node, traffic.now());
            } else {
                return false;
            }
        } catch (IllegalArgumentException invalid) {
            refusals.put(command + node, String.valueOf(invalid.getMessage()));
        }
        return true;
    }

    private void change(List<ServerConfig> next) {
        placement = placement == null ? null : placement.with(next);
        servers.clear();
        next.forEach(server -> servers.put(server.node(), server));
        version++;
    }
}
