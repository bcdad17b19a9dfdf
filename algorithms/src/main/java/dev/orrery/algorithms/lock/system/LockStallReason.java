package dev.orrery.algorithms.lock.system;

import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.exhibit.LockTerm.End;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.NodeConditions;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a stalled lock: its servers were down or did not reach each other, a client held it for long, or was killed while it held
 * it. It is based on the reported roles of nodes.
 */
final class LockStallReason implements Observer, StallReason {
    private static final String HOLDER = "holder";
    private static final String WAITING = "waiting";
    private static final String LEADER = "leader";
    private static final String RECOVERING = "recovering";

    /** The minimum length of a term that is kept. Shorter ones do not explain an outage that users notice. */
    private static final long MIN_NANOS = 50_000_000;

    /** As {@link #MIN_NANOS}, for clients that wait for the lock, since there can be many at a time. */
    private static final long MIN_WAITING_NANOS = 1_000_000_000;

    /** The servers of the lock, which the cluster adds when they boot. */
    private final Set<NodeId> booted;
    /** By node index, the time at which a server left the cluster, in nanoseconds. */
    private final Map<Integer, Long> leftAt = new TreeMap<>();

    private final NodeId resource;

    private final LeaseTimes times;
    private final TermRecorder holders;
    private final boolean byMajority;

    final NodeConditions conditions = new NodeConditions();
    private final Map<NodeId, Term> current = new TreeMap<>();
    private final List<Term> terms = new ArrayList<>();
    private boolean hasLeaders;

    /** The time in virtual nanoseconds for which a node held the lock, waited for it, led the servers, or recovered. */
    private static final class Term {
        final NodeId node;
        final String role;
        final long from;
        /** The time at which it ended; for a node that was killed, that at which the next one began. */
        long to = Long.MAX_VALUE;

        boolean isKilled;
        long killedAt;

        Term(NodeId node, String role, long from) {
            this.node = node;
            this.role = role;
            this.from = from;
        }

        long overlap(long begin, long end) {
            return Math.max(0, Math.min(to, end) - Math.max(from, begin));
        }

        boolean isMostOf(long begin, long end) {
            return 2 * overlap(begin, end) > end - begin;
        }
    }

    LockStallReason(Set<NodeId> servers, NodeId resource, LeaseTimes times, TermRecorder holders, boolean byMajority) {
        this.byMajority = byMajority;
        this.booted = servers;
        this.resource = resource;
        this.times = times;
        this.holders = holders;
    }

    @Override
    public void role(NodeId node, String role, long at) {
        Term over = current.remove(node);
        if (over != null && !over.isKilled) {
            end(over, at);
        }
        if (role.equals(HOLDER)) {
            terms.stream()
                    .filter(term -> term.isKilled && term.to == Long.MAX_VALUE)
                    .forEach(term -> term.to = at);
        }
        if (role.equals(HOLDER) || role.equals(WAITING) || role.equals(LEADER) || role.equals(RECOVERING)) {
            hasLeaders |= role.equals(LEADER);
            Term begun = new Term(node, role, at);
            current.put(node, begun);
            terms.add(begun);
        }
    }

    private void end(Term term, long at) {
        term.to = at;
        if (at - term.from < (term.role.equals(WAITING) ? MIN_WAITING_NANOS : MIN_NANOS)) {
            terms.remove(term);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        Term over = current.remove(node);
        if (over != null && !over.role.equals(LEADER) && !over.role.equals(RECOVERING)) {
            over.isKilled = true;
            over.killedAt = at;
        } else if (over != null) {
            end(over, at);
        }
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        if (event.equals("member-removed")) {
            leftAt.putIfAbsent((int) value, at);
        }
    }

    @Override
    public @Nullable String between(long from, long to) {
        List<NodeId> servers = booted.stream()
                .filter(server -> leftAt.getOrDefault(server.index(), Long.MAX_VALUE) > from)
                .toList();
        List<String> reasons = new ArrayList<>();
        String noQuorum = conditions.withoutQuorum(servers, servers.size() / 2 + 1, from, to);
        long led = terms.stream()
                .filter(term -> term.role.equals(LEADER))
                .mapToLong(term -> term.overlap(from, to))
                .sum();
        boolean isLeaderless = hasLeaders && 2 * led <= to - from;
        List<NodeId> recovering = nodes(RECOVERING, term -> term.overlap(from, to) >= MIN_NANOS);
        // Servers can take turns, as in a rolling restart, so they are counted at one moment.
        long middle = from + (to - from) / 2;
        List<NodeId> down = conditions.mostlyStopped(servers, middle, middle + 1);
        List<NodeId> unavailable = servers.stream()
                .filter(server -> down.contains(server)
                        || mostly(RECOVERING, middle, middle + 1).contains(server))
                .toList();
        // A minority cannot block a lock that needs only a majority, unless it includes the leader.
        boolean serversMatter = !byMajority
                || isLeaderless
                || 2 * unavailable.size() >= servers.size()
                || mostly(LEADER, from, to).stream().anyMatch(unavailable::contains);
        List<NodeId> all = new ArrayList<>(serversMatter ? unavailable : List.of());
        all.add(resource);
        String stopped = conditions.stopped(all, from, to);
        if (noQuorum != null && servers.size() > 2 && (hasLeaders || !byMajority || serversMatter)) {
            reasons.add(noQuorum);
        } else if (!stopped.isEmpty()) {
            reasons.add(stopped);
        }
        if (serversMatter && !recovering.isEmpty()) {
            reasons.add(Counted.listed(recovering.stream().map(NodeId::name).toList())
                    + (recovering.size() == 1 ? " was" : " were") + " still recovering and did not grant the lock"
                    + times.clause());
        }
        if (isLeaderless) {
            reasons.add("the lock servers had no leader");
        }
        failedHolder(from)
                .or(() -> terms.stream()
                        .filter(term -> term.role.equals(HOLDER) && term.isMostOf(from, to) && !wasReplaced(term, from))
                        .reduce((lost, latest) -> latest)
                        .map(holder -> describe(holder, from, to)))
                .ifPresentOrElse(reasons::add, () -> addStoppedClients(from, to, reasons));
        return reasons.isEmpty() ? null : String.join("; ", reasons);
    }

    /** Returns the nodes that had a role for most of a period. */
    private List<NodeId> mostly(String role, long from, long to) {
        return nodes(role, term -> term.isMostOf(from, to));
    }

    private List<NodeId> nodes(String role, Predicate<Term> condition) {
        return terms.stream()
                .filter(term -> term.role.equals(role) && condition.test(term))
                .map(term -> term.node)
                .distinct()
                .toList();
    }

    /** Returns whether another client had acquired the lock by a time, although a holder still claimed it. A cluster has one lock. */
    private boolean wasReplaced(Term holder, long time) {
        return holders.terms().stream()
                .anyMatch(other -> other.from() > holder.from
                        && other.from() < time
                        && !other.client().equals(holder.node.name()));
    }

    /** Describes the holder whose pause, partition or expired lease started an outage at this time, if there is one. */
    private Optional<String> failedHolder(long at) {
        return holders.terms().stream()
                .filter(term -> term.workedUntil() == at && term.failed() && term.end() != End.KILLED)
                .findFirst()
                .map(term -> term.client() + " " + term.end().phrase() + " at " + Durations.brief(term.until())
                        + " while it held the lock" + times.clause());
    }

    /** Adds the clients that were stopped while they waited for the lock, so that others had to wait for them. */
    private void addStoppedClients(long from, long to, List<String> reasons) {
        String stopped = conditions.stopped(mostly(WAITING, from, to), from, to);
        if (!stopped.isEmpty()) {
            reasons.add(stopped + ", with a pending request for the lock" + times.clause());
        }
    }

    private String describe(Term holder, long from, long to) {
        if (holder.isKilled && holder.killedAt <= to) {
            return holder.node + " was killed at " + Durations.brief(holder.killedAt) + " while it held the lock"
                    + times.clause();
        }
        String stopped = conditions.stopped(List.of(holder.node), from, to);
        return holder.node + " held the lock from " + Durations.brief(holder.from)
                + (holder.to > to ? " onwards" : " to " + Durations.brief(holder.to))
                + (stopped.isEmpty()
                        ? ""
                        : ", and" + stopped.substring(holder.node.name().length()));
    }
}
