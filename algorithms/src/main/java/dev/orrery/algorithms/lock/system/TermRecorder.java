package dev.orrery.algorithms.lock.system;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.exhibit.LockTerm.End;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An observer that records who held the lock, and when and why each holder stopped working. */
final class TermRecorder implements Observer {
    private static final long NEVER = Long.MAX_VALUE;

    private final Set<NodeId> servers;
    private final NodeId resource;
    private final List<LockTerm> terms = new ArrayList<>();
    private final Map<NodeId, OpenTerm> open = new TreeMap<>();
    /** By client that considers itself the holder, the index of its term. */
    private final Map<NodeId, Integer> claims = new TreeMap<>();

    private @Nullable Simulation simulation;

    /** A term whose holder has not released or lost the lock yet. */
    private static final class OpenTerm {
        final int index;
        /** The latest pause or partition, with the times of its start and end. */
        End obstacle = End.NONE;

        long blockedAt = NEVER;
        long recoveredAt = -1;
        /** The time since which a majority of the lock's servers has been down or partitioned from the holder. */
        long disconnectedAt = NEVER;

        OpenTerm(int index) {
            this.index = index;
        }

        /** A resumed process finds its lease expired at the instant of its recovery, so that instant counts too. */
        boolean isBlocked(long at) {
            return at <= recoveredAt;
        }
    }

    /** @param servers the servers of the lock, which the cluster adds when they boot */
    TermRecorder(Set<NodeId> servers, NodeId resource) {
        this.servers = servers;
        this.resource = resource;
    }

    @Override
    public void enters(Simulation entered) {
        simulation = entered;
    }

    @Override
    public void role(NodeId node, String role, long at) {
        endClaim(node, at);
        if (role.equals("holder")) {
            // A blocked holder has failed once another client has the lock, even if it finds out much later.
            open.entrySet().stream()
                    .filter(other -> other.getValue().isBlocked(at) || other.getValue().disconnectedAt != NEVER)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(other -> close(other, End.EXPIRED, at));
            open.put(node, new OpenTerm(terms.size()));
            claims.put(node, terms.size());
            terms.add(new LockTerm(node.name(), at, NEVER, End.NONE, NEVER));
            conditionsChanged(at);
        }
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        if (event.equals("lock-released")) {
            close(node, End.RELEASED, at);
        } else if (event.equals("lock-handed-over")) {
            close(node, End.STOPPED, at);
        } else if (event.equals("lock-lost")) {
            close(node, End.EXPIRED, at);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        close(node, End.KILLED, at);
        endClaim(node, at);
        // The simulation still has the node's process at this point.
        open.forEach((holder, term) -> {
            if (!reachesMajority(holder, node)) {
                term.disconnectedAt = Math.min(term.disconnectedAt, at);
            }
        });
    }

    private void endClaim(NodeId node, long at) {
        Integer index = claims.remove(node);
        if (index != null) {
            LockTerm term = terms.get(index);
            terms.set(index, new LockTerm(term.client(), term.from(), term.until(), term.end(), at));
        }
    }

    @Override
    public void conditionsChanged(long at) {
        open.forEach((node, term) -> {
            term.disconnectedAt = reachesMajority(node, null) ? NEVER : Math.min(term.disconnectedAt, at);
            End obstacle = obstacle(node);
            if (obstacle == End.NONE) {
                term.recoveredAt = Math.min(term.recoveredAt, at);
                return;
            }
            if (!term.isBlocked(at)) {
                term.obstacle = obstacle;
                term.blockedAt = at;
            }
            term.recoveredAt = NEVER;
        });
    }

    private End obstacle(NodeId holder) {
        Simulation observed = simulation;
        if (observed == null) {
            return End.NONE;
        }
        if (observed.isPaused(holder)) {
            return End.PAUSED;
        }
        return isConnected(holder, resource) ? End.NONE : End.PARTITIONED;
    }

    private boolean reachesMajority(NodeId holder, @Nullable NodeId dying) {
        return 2
                        * servers.stream()
                                .filter(server -> !server.equals(dying) && isUp(server) && isConnected(holder, server))
                                .count()
                > servers.size();
    }

    /** A paused server counts as up: it can be reached, and is only slow. */
    private boolean isUp(NodeId server) {
        return simulation == null || simulation.process(server) != null;
    }

    /** Returns whether a client can exchange messages with another node. */
    boolean isConnected(NodeId client, NodeId other) {
        Simulation observed = simulation;
        return observed == null || (observed.canReach(client, other) && observed.canReach(other, client));
    }

    private void close(NodeId node, End end, long at) {
        OpenTerm term = open.remove(node);
        if (term == null) {
            return;
        }
        if (end != End.RELEASED && term.isBlocked(at)) {
            terms.set(term.index, blocked(term));
        } else if (end == End.EXPIRED && term.disconnectedAt != NEVER) {
            terms.set(term.index, ended(term, term.disconnectedAt, End.DISCONNECTED));
        } else {
            terms.set(term.index, ended(term, at, end));
        }
    }

    private LockTerm blocked(OpenTerm term) {
        return ended(term, term.blockedAt, term.obstacle);
    }

    private LockTerm ended(OpenTerm term, long at, End end) {
        LockTerm started = terms.get(term.index);
        return new LockTerm(started.client(), started.from(), at, end, started.claimedUntil());
    }

    /** Returns all terms so far. A holder that is still paused or partitioned counts as failed. */
    List<LockTerm> terms() {
        List<LockTerm> all = new ArrayList<>(terms);
        for (OpenTerm term : open.values()) {
            if (term.isBlocked(NEVER)) {
                all.set(term.index, blocked(term));
            }
        }
        return all;
    }
}
