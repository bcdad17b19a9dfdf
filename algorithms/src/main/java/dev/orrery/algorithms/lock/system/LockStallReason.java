package dev.orrery.algorithms.lock.system;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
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
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a stalled lock: its servers were down or did not reach each other, a client held it for long, or was killed while it held
 * it. It is based on the reported roles of nodes.
 */
final class LockStallReason implements Observer, StallReason {
    private static final String HOLDER = "holder";
    private static final String WAITING = "waiting";
    private static final String LEADER = "leader";

    /** The minimum length of a term that is kept. Shorter ones do not explain an outage that users notice. */
    private static final long MIN_NANOS = 50_000_000;

    /** As {@link #MIN_NANOS}, for clients that wait for the lock, since there can be many at a time. */
    private static final long MIN_WAITING_NANOS = 1_000_000_000;

    /** The servers of the lock, which the cluster adds when they boot. */
    private final Set<NodeId> servers;

    private final NodeId resource;

    private final LeaseTimes times;
    private final TermRecorder holders;

    private final NodeConditions conditions = new NodeConditions();
    private final Map<NodeId, Term> current = new TreeMap<>();
    private final List<Term> terms = new ArrayList<>();
    private boolean hasLeaders;

    /** The time in virtual nanoseconds for which a node held the lock, waited for it, or led the servers. */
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

        boolean isMostOf(long begin, long end) {
            return 2 * (Math.min(to, end) - Math.max(from, begin)) > end - begin;
        }
    }

    LockStallReason(Set<NodeId> servers, NodeId resource, LeaseTimes times, TermRecorder holders) {
        this.servers = servers;
        this.resource = resource;
        this.times = times;
        this.holders = holders;
    }

    @Override
    public void enters(Simulation simulation) {
        conditions.enters(simulation);
    }

    @Override
    public void conditionsChanged(long at) {
        conditions.conditionsChanged(at);
    }

    @Override
    public void role(NodeId node, String role, long at) {
        conditions.role(node, role, at);
        Term over = current.remove(node);
        if (over != null && !over.isKilled) {
            end(over, at);
        }
        if (role.equals(HOLDER)) {
            terms.stream()
                    .filter(term -> term.isKilled && term.to == Long.MAX_VALUE)
                    .forEach(term -> term.to = at);
        }
        if (role.equals(HOLDER) || role.equals(WAITING) || role.equals(LEADER)) {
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
        conditions.down(node, at);
        Term over = current.remove(node);
        if (over != null && !over.role.equals(LEADER)) {
            over.isKilled = true;
            over.killedAt = at;
        } else if (over != null) {
            end(over, at);
        }
    }

    @Override
    public @Nullable String between(long from, long to) {
        List<String> reasons = new ArrayList<>();
        String noQuorum = conditions.withoutQuorum(servers, servers.size() / 2 + 1, from, to);
        List<NodeId> all = new ArrayList<>(servers);
        all.add(resource);
        String stopped = conditions.stopped(all, from, to);
        if (noQuorum != null && servers.size() > 2) {
            reasons.add(noQuorum);
        } else if (!stopped.isEmpty()) {
            reasons.add(stopped);
        }
        if (hasLeaders && terms.stream().noneMatch(term -> term.role.equals(LEADER) && term.isMostOf(from, to))) {
            reasons.add("the lock servers had no leader");
        }
        failedHolder(from)
                .or(() -> terms.stream()
                        .filter(term -> term.role.equals(HOLDER) && term.isMostOf(from, to))
                        .reduce((lost, latest) -> latest)
                        .map(holder -> describe(holder, from, to)))
                .ifPresentOrElse(reasons::add, () -> addStoppedClients(from, to, reasons));
        return reasons.isEmpty()
                ? "no client held the lock: the clients that requested it were waiting for each other or for lost"
                        + " messages"
                : String.join("; ", reasons);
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
        List<NodeId> waiting = terms.stream()
                .filter(term -> term.role.equals(WAITING) && term.isMostOf(from, to))
                .map(term -> term.node)
                .distinct()
                .toList();
        String stopped = conditions.stopped(waiting, from, to);
        if (!stopped.isEmpty()) {
            reasons.add(stopped + ", with a pending request for the lock"
                    + (times.lease().isEmpty()
                            ? ""
                            : " that stays valid until a lease of " + times.lease() + " expires"));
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
