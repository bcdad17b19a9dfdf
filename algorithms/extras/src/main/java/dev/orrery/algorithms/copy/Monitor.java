package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyMessage.Candidacy;
import dev.orrery.algorithms.copy.CopyMessage.Copy;
import dev.orrery.algorithms.copy.CopyMessage.Disconnected;
import dev.orrery.algorithms.copy.CopyMessage.Lease;
import dev.orrery.algorithms.copy.CopyMessage.Position;
import dev.orrery.algorithms.copy.CopyMessage.Release;
import dev.orrery.algorithms.copy.CopyMessage.Renewal;
import dev.orrery.algorithms.copy.CopyMessage.Resignation;
import dev.orrery.algorithms.copy.CopyMessage.Started;
import dev.orrery.algorithms.copy.CopyMessage.Stored;
import dev.orrery.algorithms.copy.CopyMessage.Support;
import dev.orrery.algorithms.copy.CopyMessage.View;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A monitor, like a Redis Sentinel. It pings the servers. When a quorum of monitors gets no response from the primary, a majority elects one monitor,
 * which chooses the next primary.
 */
final class Monitor implements Process {
    /** The interval between Sentinel's pings, in nanoseconds, unless its timeout is shorter. */
    private static final long PING = 1_000_000_000L;

    /** The number of pings for which a response remains valid. */
    private static final int VALID_PINGS = 5;

    private static final long NEVER = Long.MAX_VALUE;

    private final Host host;
    private final List<NodeId> servers;
    private final List<NodeId> monitors;
    private final CopyOptions options;
    private final long period;
    private final Timer ping;
    private final Decision decision;
    private final Candidates candidates;

    /** The monitors that consider the primary down, with the time at which each said so. */
    private final Map<NodeId, Long> witnesses = new TreeMap<>();

    private final Set<NodeId> supporters = new TreeSet<>();

    /** The time at which the primary counts as down, unless it responds first. */
    private long downAt = NEVER;

    private long candidacy;

    /** The time before which this monitor leaves the failover to the monitor that it voted for. */
    private long patientUntil;

    Monitor(Host host, List<NodeId> servers, List<NodeId> monitors, CopyOptions options) {
        this.host = host;
        this.servers = servers;
        this.monitors = monitors;
        this.options = options;
        this.period = Math.min(PING, options.failoverAfter().min());
        this.ping = host.timer("ping", this::ping);
        this.decision = new Decision(host, servers);
        this.candidates = new Candidates(options);
    }

    @Override
    public void start() {
        if (!servers.contains(host.self())) {
            host.role("monitor");
        }
        decision.load(() -> ping.set(host.random().between(period / 2, period + period / 2)));
    }

    private void ping() {
        ping.set(period);
        long now = host.clock().monotonic();
        if (downAt == NEVER) {
            downAt = now
                    + host.random()
                            .between(
                                    options.failoverAfter().min(),
                                    options.failoverAfter().max());
        }
        announce();
        witnesses.values().removeIf(at -> now - at > VALID_PINGS * period);
        if (isDown() && witnesses.size() + 1 >= options.quorum() && now >= patientUntil) {
            candidacy = Math.max(decision.term, decision.voted) + 1;
            supporters.clear();
            monitors.forEach(monitor -> host.send(monitor, new Candidacy(candidacy, 0, decision.term)));
        }
    }

    private boolean isDown() {
        return host.clock().monotonic() >= downAt;
    }

    private View view() {
        return new View(decision.term, decision.primary, isDown());
    }

    private void announce() {
        Set<NodeId> all = new TreeSet<>(servers);
        all.addAll(monitors);
        all.forEach(node -> host.send(node, view()));
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (!decision.isLoaded()) {
            return;
        }
        long now = host.clock().monotonic();
        if (!(message instanceof CopyMessage known)) {
            return;
        }
        switch (known) {
            case Started _ -> host.send(from, view());
            case Position position -> {
                boolean isPrimary = position.isPrimary() && from.equals(decision.primary);
                candidates.add(from, position, isPrimary, now);
                downAt = isPrimary ? NEVER : downAt;
            }
            case View view -> heard(from, view, now);
            case Candidacy candidate
            when candidate.lastTerm() >= decision.term
                    && candidate.term() > Math.max(decision.term, decision.voted) -> {
                decision.voted = candidate.term();
                patientUntil = now + host.random().between(period, 3 * period);
                decision.save(() -> host.send(from, new Support(candidate.term())));
            }
            case Support support when support.term() == candidacy && supporters.add(from) -> failOverIfElected(now);
            case Candidacy _,
                    Support _,
                    Copy _,
                    Stored _,
                    Resignation _,
                    Disconnected _,
                    Renewal _,
                    Release _,
                    Lease _ -> {}
        }
    }

    private void heard(NodeId from, View view, long now) {
        if (view.term() > decision.term) {
            adopt(view.term(), view.primary());
        }
        if (view.isDown() && view.term() == decision.term && !from.equals(host.self())) {
            witnesses.put(from, now);
        } else {
            witnesses.remove(from);
        }
    }

    private void failOverIfElected(long now) {
        if (supporters.size() < Math.max(options.quorum(), monitors.size() / 2 + 1) || !isDown()) {
            return;
        }
        List<NodeId> replicas = new ArrayList<>(candidates.since(now - VALID_PINGS * period));
        replicas.remove(decision.primary);
        candidates.best(replicas).ifPresent(next -> {
            adopt(candidacy, next);
            announce();
        });
    }

    private void adopt(long term, NodeId primary) {
        decision.term = term;
        decision.primary = primary;
        decision.save(() -> {});
        downAt = NEVER;
        candidacy = 0;
        witnesses.clear();
    }
}
