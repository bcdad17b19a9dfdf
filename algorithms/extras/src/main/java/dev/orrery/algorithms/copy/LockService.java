package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyMessage.Lease;
import dev.orrery.algorithms.copy.CopyMessage.Position;
import dev.orrery.algorithms.copy.CopyMessage.Release;
import dev.orrery.algorithms.copy.CopyMessage.Renewal;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Timer;
import java.util.List;
import java.util.Optional;

/**
 * The service that holds the primary's lease, like Patroni's etcd or Kafka's controllers. One node stands for the whole service. The servers watch
 * the lease, and report their positions whenever it is renewed or becomes vacant.
 */
final class LockService implements Process {
    static final String NAME = "lock-service";

    private final Host host;
    private final List<NodeId> servers;
    private final CopyOptions options;
    private final Decision decision;
    private final Candidates candidates;
    private final Timer expiry;
    private final Timer choice;

    private boolean isVacant;

    /** The time at which the servers were last asked for their positions. */
    private long askedAt;

    private long startedAt;

    /** The holder's latest renewal, so that a delayed one does not restore an earlier in-sync set. */
    private Renewal newest = new Renewal(0, 0, 0, new Position(false, 0, 0), List.of());

    /** The latest term whose holder may have acted as the primary. */
    private long servedTerm;

    LockService(Host host, List<NodeId> servers, CopyOptions options) {
        this.host = host;
        this.servers = servers;
        this.options = options;
        this.decision = new Decision(host, servers);
        this.candidates = new Candidates(options);
        this.expiry = host.timer("lease-expiry", this::vacate);
        this.choice = host.timer("choice", this::choose);
    }

    @Override
    public void start() {
        host.role("service");
        startedAt = host.clock().monotonic();
        // Like etcd, the service restarts a lease when it has been down.
        decision.load(() -> {
            servedTerm = decision.isRecovered ? decision.term : 0;
            grant();
        });
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (!decision.isLoaded()) {
            return;
        }
        boolean holds = !isVacant && from.equals(decision.primary);
        long now = host.clock().monotonic();
        switch (message) {
            case Position position -> {
                candidates.add(from, position, false, now);
                if (isVacant && candidates.since(askedAt).size() == servers.size()) {
                    choose();
                }
            }
            case Release release
            when holds && release.term() == decision.term -> {
                vacate();
                // The primary is shutting down, so there is no need to wait for it.
                choice.set(options.heartbeat() / 5);
            }
            case Renewal renewal -> {
                boolean isRestart = renewal.term() == servedTerm
                        && renewal.session() != newest.session()
                        && !renewal.position().isPrimary();
                // A later term means that this service has lost its data.
                if (renewal.term() > decision.term
                        || (holds && renewal.term() == decision.term && (options.resumes() || !isRestart))) {
                    candidates.add(from, renewal.position(), renewal.position().isPrimary(), now);
                    renew(from, renewal, isRestart);
                } else {
                    announce(List.of(from));
                }
            }
            default -> {}
        }
    }

    private void renew(NodeId holder, Renewal renewal, boolean isRestart) {
        if (renewal.session() == newest.session() && renewal.number() < newest.number()) {
            return;
        }
        newest = renewal;
        // A restarted primary may have lost entries that replicas have. Its new entries must outrank them.
        decision.term = renewal.term() + (isRestart ? 1 : 0);
        servedTerm = decision.term;
        decision.primary = holder;
        if (renewal.position().isPrimary()) {
            decision.inSync = renewal.inSync();
        }
        grant();
    }

    private void grant() {
        isVacant = false;
        choice.cancel();
        expiry.set(host.random()
                .between(options.failoverAfter().min(), options.failoverAfter().max()));
        Lease lease = lease();
        decision.save(() -> servers.forEach(server -> host.send(server, lease)));
    }

    /** Sends the lease once it is durable. Servers would ignore this service permanently if a crash lowered its term. */
    private void announce(List<NodeId> receivers) {
        Lease lease = lease();
        decision.whenSaved(() -> receivers.forEach(server -> host.send(server, lease)));
    }

    private Lease lease() {
        long oldest = host.clock().monotonic() - options.failoverAfter().max();
        return new Lease(
                decision.term,
                isVacant ? null : decision.primary,
                newest.session(),
                newest.number(),
                decision.inSync,
                startedAt > oldest ? servers : candidates.since(oldest));
    }

    private void vacate() {
        isVacant = true;
        expiry.cancel();
        askedAt = host.clock().monotonic();
        announce(servers);
        choice.set(options.heartbeat());
    }

    private void choose() {
        List<NodeId> present = candidates.since(askedAt);
        // The former primary has every acknowledged write. Otherwise, a server that has them must be among those
        // present.
        boolean isSafe = present.contains(decision.primary)
                || options.copies() == 0
                || present.size() >= servers.size() - options.copies();
        Optional<NodeId> next = candidates.best(present.stream()
                .filter(server -> isSafe
                        && (options.inSync() == 0
                                || server.equals(decision.primary)
                                || decision.inSync.contains(server)))
                .toList());
        next.or(() -> options.latest() ? Optional.empty() : candidates.best(present))
                .ifPresentOrElse(
                        holder -> {
                            decision.term++;
                            decision.primary = holder;
                            decision.inSync = decision.inSync.stream()
                                    .filter(server -> !server.equals(holder) && present.contains(server))
                                    .toList();
                            grant();
                        },
                        () -> expiry.set(options.heartbeat()));
    }
}
