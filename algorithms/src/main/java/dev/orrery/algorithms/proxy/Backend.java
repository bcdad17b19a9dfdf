package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.proxy.ProxyMessage.Connect;
import dev.orrery.algorithms.proxy.ProxyMessage.Forward;
import dev.orrery.algorithms.proxy.ProxyMessage.Lookup;
import dev.orrery.algorithms.proxy.ProxyMessage.Probe;
import dev.orrery.algorithms.proxy.ProxyMessage.Reset;
import dev.orrery.algorithms.proxy.ProxyMessage.Served;
import dev.orrery.algorithms.proxy.ProxyMessage.Unavailable;
import dev.orrery.sim.cpu.CpuDemand;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.CacheEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A server behind the proxies. It looks up a key when the request gets a core, and caches the key when the request completes, so concurrent
 * requests for a cold key all miss.
 */
final class Backend implements Server, CpuDemand {
    private final Host host;
    private final List<NodeId> proxies;
    private final Pool pool;
    private final @Nullable ServerConfig config;
    private final Traffic traffic;
    private final LruCache cache;
    private final long missNanos;

    /** The lookups of the requests that have a core, by attempt. */
    private final Map<Integer, Lookup> started = new TreeMap<>();

    /** The attempts that have a core, and get an error. */
    private final Set<Integer> failing = new TreeSet<>();

    Backend(Host host, List<NodeId> proxies, Pool pool, Options options, Traffic traffic, List<CacheEntry> cached) {
        this.host = host;
        this.proxies = proxies;
        this.pool = pool;
        this.config = pool.servers.get(host.self());
        this.traffic = traffic;
        this.cache = new LruCache(options.get(ProxyOptions.CACHE_SIZE), cached);
        this.missNanos = options.get(ProxyOptions.MISS_COST);
    }

    @Override
    public void start() {
        host.role("backend");
        traffic.started(host.self());
        resetConnections(host);
    }

    @Override
    public boolean remain(Host system) {
        resetConnections(system);
        return false;
    }

    @Override
    public boolean operate(String command, NodeId subject) {
        return pool.operate(command, subject);
    }

    @Override
    public @Nullable String refusal(String command, NodeId subject) {
        return pool.refusals.get(command + subject);
    }

    private void resetConnections(Host sender) {
        int attempts = traffic.attempts(host.self());
        if (attempts > 0) {
            proxies.forEach(proxy -> sender.send(proxy, new Reset(attempts)));
        }
    }

    @Override
    public long serviceNanos(Message message, long configuredNanos) {
        if (!(message instanceof Forward forward) || !traffic.isConnected(host.self(), forward.attempt())) {
            return 0;
        }
        if (traffic.failsRequest(host)) {
            failing.add(forward.attempt());
            return 0;
        }
        Lookup lookup = cache.lookUp(forward.request());
        started.put(forward.attempt(), lookup);
        return workNanos(forward, lookup, configuredNanos);
    }

    private long workNanos(Forward forward, Lookup lookup, long configuredNanos) {
        long usual = forward.request().workOr(configuredNanos);
        long nanos = lookup == Lookup.MISS ? forward.request().missOr(Durations.plus(usual, missNanos)) : usual;
        long percent = config == null ? 100 : config.workPercent();
        return percent == 100 ? nanos : Math.min(nanos, Long.MAX_VALUE / (percent + 1)) * percent / 100;
    }

    @Override
    public boolean sharesCores() {
        return config != null && config.sharesCores();
    }

    @Override
    public void receive(NodeId from, Message message, Reply reply) {
        switch (message) {
            case Connect _ -> reply.with(message);
            case Forward forward -> serve(forward, reply);
            default -> reply.with(traffic.failsRequest(host) ? error() : new Probe());
        }
    }

    private void serve(Forward forward, Reply reply) {
        if (started.containsKey(forward.attempt())) {
            respond(forward, started.remove(forward.attempt()), reply);
        } else if (!traffic.isConnected(host.self(), forward.attempt())) {
            reply.with(new Reset(forward.attempt() + 1));
        } else if (failing.remove(forward.attempt()) || traffic.failsRequest(host)) {
            reply.with(error());
        } else {
            // Without a CPU model, work still takes time, but nothing waits for it.
            Lookup lookup = cache.lookUp(forward.request());
            host.after("work", workNanos(forward, lookup, 0), () -> respond(forward, lookup, reply));
        }
    }

    private Message error() {
        host.note(ProcessFault.Errors.EVENT);
        return new Unavailable(AttemptFailure.ERROR_RESPONSE.reason);
    }

    private void respond(Forward forward, Lookup lookup, Reply reply) {
        if (lookup != Lookup.NONE) {
            cache.store(forward.request().entry(), forward.request().entrySize());
        }
        if (lookup == Lookup.MISS) {
            host.note("cache-miss");
        }
        reply.with(new Served(forward.request().argument(), lookup));
    }

    @Override
    public void describe(StatePanel panel) {
        panel.show("cached keys", cache.entries());
    }
}
