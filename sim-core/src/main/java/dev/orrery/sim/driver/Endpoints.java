package dev.orrery.sim.driver;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client's connections to interchangeable servers. After a failure, all its requests prefer other servers for a while. */
public final class Endpoints implements Driver.Connection {
    final Host host;
    final Driver driver;
    final Supplier<List<NodeId>> servers;
    final long attemptNanos;
    final List<Call.Attempt> open = new ArrayList<>();
    private final long restNanos;

    /** By server that has not responded since it failed, the time until which others are preferred, in the driver's nanoseconds. */
    private record Rests(Map<NodeId, Long> until) {}

    /**
     * Connects to at least one server.
     *
     * @param attemptNanos the timeout of an attempt, unless the driver has one; more than 0
     * @param restNanos the time for which a failed server is avoided
     */
    public Endpoints(Host host, Driver driver, Supplier<List<NodeId>> servers, long attemptNanos, long restNanos) {
        this.host = host;
        this.driver = driver;
        this.servers = servers;
        this.attemptNanos = driver.attemptTimeout(attemptNanos);
        this.restNanos = restNanos;
        driver.connections().add(this);
    }

    private Map<NodeId, Long> rests() {
        return driver.shared(Rests.class, () -> new Rests(new TreeMap<>())).until();
    }

    /** Returns a server that is not avoided, or else the one that failed longest ago; null if all circuit breakers are open. */
    @Nullable
    NodeId choose(List<NodeId> avoided) {
        long now = driver.now();
        Map<NodeId, Long> rests = rests();
        List<NodeId> preferred = new ArrayList<>(servers.get());
        preferred.removeIf(server ->
                rests.getOrDefault(server, now) > now || avoided.contains(server) || !driver.isAvailable(server));
        if (preferred.isEmpty()) {
            return servers.get().stream()
                    .filter(driver::isAvailable)
                    .min(Comparator.comparing(server -> rests.getOrDefault(server, 0L)))
                    .orElse(null);
        }
        NodeId chosen = driver.choose(() -> preferred);
        return chosen == null ? host.random().pick(preferred) : chosen;
    }

    /** Records a request. If it probes a failed server, the other requests keep avoiding that server. */
    void sent(NodeId server) {
        driver.sent(server);
        rests().replace(server, driver.now() + restNanos);
    }

    void answered(NodeId server) {
        driver.answered(server);
        rests().remove(server);
    }

    void failed(NodeId server) {
        driver.timedOut(server);
        rests().put(server, driver.now() + restNanos);
    }

    @Override
    public boolean isWaitingFor(NodeId server) {
        return open.stream().anyMatch(attempt -> attempt.server.equals(server));
    }

    @Override
    public void closed(NodeId server) {
        open.stream().filter(attempt -> attempt.server.equals(server)).toList().forEach(Call.Attempt::reset);
    }
}
