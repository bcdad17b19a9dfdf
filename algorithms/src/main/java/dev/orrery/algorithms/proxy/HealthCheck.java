package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.proxy.ProxyMessage.Probe;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.system.Options;

/** A proxy's active health checks of one server. As in HAProxy, the interval starts at the end of the previous check. */
final class HealthCheck implements Response {
    private final Host host;
    private final Upstream server;
    private final Pool pool;
    private final Options options;
    private final Traffic traffic;
    private boolean isFirst = true;

    HealthCheck(Host host, Upstream server, Pool pool, Options options, Traffic traffic) {
        this.host = host;
        this.server = server;
        this.pool = pool;
        this.options = options;
        this.traffic = traffic;
    }

    void schedule(long delayNanos) {
        host.after("health-check", delayNanos, this::probe);
    }

    private void probe() {
        NodeId node = server.config.node();
        if (!pool.servers.containsKey(node)) {
            return;
        }
        if (options.get(ProxyOptions.CHECK).equals("tcp") && traffic.canConnect(host.self(), node)) {
            finish(true);
        } else {
            host.request(node, new Probe(), timeout(node), this);
        }
    }

    /** Returns the nanoseconds after which a check fails. As in HAProxy, the connect timeout applies only together with a check timeout. */
    private long timeout(NodeId node) {
        long interval = options.get(ProxyOptions.CHECK_INTERVAL);
        long response = options.get(ProxyOptions.CHECK_TIMEOUT);
        if (response == 0) {
            return interval;
        }
        long connect = options.get(ProxyOptions.CONNECT_TIMEOUT);
        return traffic.canConnect(host.self(), node) ? response : connect == 0 ? interval : Math.min(connect, interval);
    }

    @Override
    public void answered(Message answer) {
        finish(answer instanceof Probe);
    }

    @Override
    public void failed(Response.Failure failure) {
        finish(false);
    }

    private void finish(boolean passed) {
        // HAProxy does not trust a server that has never passed a check.
        long fall = isFirst && ProxyOptions.isHaproxy(options) ? 1 : options.get(ProxyOptions.FALL);
        isFirst = false;
        server.checked(passed, passed ? options.get(ProxyOptions.RISE) : fall);
        schedule(options.get(ProxyOptions.CHECK_INTERVAL));
    }
}
