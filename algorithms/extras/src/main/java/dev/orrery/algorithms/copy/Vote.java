package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyMessage.Candidacy;
import dev.orrery.algorithms.copy.CopyMessage.Resignation;
import dev.orrery.algorithms.copy.CopyMessage.Support;
import dev.orrery.algorithms.statemachine.LeaderWatch;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A failover in which the servers elect the primary by Raft's rules, as in MongoDB. */
final class Vote implements Failover {
    /** The time after a resignation until the successor starts an election. By then, all replicas should know of the resignation. */
    private static final long SUCCESSION = 100_000_000;

    private final CopyServer server;
    private final Host host;
    private final LeaderWatch watch;
    private final Set<NodeId> supporters = new TreeSet<>();
    private @Nullable CopyLog log;

    /** The term for which this server is a candidate; 0 if it is not a candidate. */
    private long candidacy;

    /** The highest term for which another server has been a candidate. That server no longer votes in earlier terms. */
    private long highestCandidacy;

    Vote(CopyServer server) {
        this.server = server;
        this.host = server.host;
        this.watch = new LeaderWatch(host, server.options.failoverAfter(), this::stand);
    }

    @Override
    public void start(CopyLog opened) {
        log = opened;
        if (server.options.fencing() && server.term() > 0) {
            // The primary may still count on a response from before the restart.
            watch.heardOfOne();
        }
        watch.restart();
        if (host.self().equals(server.servers.get(0)) && server.term() == 0) {
            // An operator chooses the first primary.
            host.after("first-primary", server.options.heartbeat(), this::stand);
        }
    }

    @Override
    public void receive(NodeId from, Message message, CopyLog open) {
        switch (message) {
            case Candidacy candidate -> judge(from, candidate, open);
            case Resignation resignation -> {
                watch.forget();
                if (resignation.next().equals(host.self())) {
                    host.after("succeed", SUCCESSION, this::stand);
                }
            }
            case Support support when support.term() == candidacy && supporters.add(from) -> promoteIfSupported(open);
            default -> {}
        }
    }

    @Override
    public void heardFrom(NodeId primary) {
        candidacy = 0;
        watch.heardFrom(primary);
    }

    @Override
    public void followed() {
        candidacy = 0;
        watch.restart();
    }

    @Override
    public void promoted(long term) {
        candidacy = 0;
        watch.elected(term);
    }

    @Override
    public void handOver() {
        server.replicas
                .mostAdvanced()
                .ifPresent(next ->
                        server.others.forEach(other -> host.send(other, new Resignation(server.term(), next))));
    }

    /** Starts an election, since there is no primary. */
    private void stand() {
        CopyLog open = log;
        if (open == null || !server.servers.contains(host.self())) {
            return;
        }
        candidacy = Math.max(highestCandidacy, Math.max(server.term(), open.agreed()) + 1);
        supporters.clear();
        watch.restart();
        server.others.forEach(other -> host.send(other, new Candidacy(candidacy, open.last(), open.term(open.last()))));
        promoteIfSupported(open);
    }

    /** Votes for a candidate, unless there is a primary or this server has already voted in the term. */
    private void judge(NodeId from, Candidacy candidate, CopyLog open) {
        highestCandidacy = Math.max(highestCandidacy, candidate.term());
        long lastTerm = open.term(open.last());
        boolean isBehind =
                candidate.lastTerm() < lastTerm || (candidate.lastTerm() == lastTerm && candidate.last() < open.last());
        if (server.isPrimary()
                || watch.hearsFromLeader()
                || candidate.term() <= Math.max(server.term(), open.agreed())
                || (server.options.latest() && isBehind)) {
            return;
        }
        candidacy = 0;
        open.agree(candidate.term());
        open.sync(error -> {
            if (error == null) {
                host.send(from, new Support(candidate.term()));
            }
        });
    }

    private void promoteIfSupported(CopyLog open) {
        if (candidacy <= open.agreed() || supporters.size() < server.servers.size() / 2) {
            return;
        }
        long won = candidacy;
        open.agree(won);
        open.sync(error -> {
            if (error == null && open.agreed() == won && server.term() < won) {
                server.promote(won, open);
            }
        });
    }
}
