package dev.orrery.algorithms.statemachine.leader;

import dev.orrery.algorithms.statemachine.leader.Leadership.Election;
import dev.orrery.algorithms.statemachine.leader.Leadership.LeaderLog;
import dev.orrery.algorithms.statemachine.leader.Leadership.LeaderPeriod;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The explanation of an outage: there was no leader or no quorum, the leader committed nothing, or clients did not reach it. */
public final class LeaderStallReason implements StallReason {
    /** The number of elections from which on their failure needs an explanation. */
    private static final int MANY = 3;

    private static final long NEVER = Long.MAX_VALUE;

    /** The time from which on a disk is so slow that it explains an outage. */
    private static final long SLOW_NANOS = 100_000_000;

    /** The part of an outage at its beginning and its end in which commits do not count, as a divisor. */
    private static final int MARGINS = 10;

    private final Leadership leadership;
    private final Collection<NodeId> voters;
    private final int quorum;
    /**
     * The time in nanoseconds after which a server without a leader has asked for votes, if servers that hear from a leader without a quorum
     * refuse to elect another one; {@link #NEVER} if such a leader steps down.
     */
    private final long electionNanos;

    /** Creates an explanation for a cluster in which a majority of all servers elects the leader. */
    public LeaderStallReason(Leadership leadership) {
        this(leadership, leadership.servers().keySet());
    }

    /** Creates an explanation for a cluster in which a majority of some servers elects the leader. */
    public LeaderStallReason(Leadership leadership, Collection<NodeId> voters) {
        this(leadership, voters, voters.size() / 2 + 1);
    }

    /** As {@link #LeaderStallReason(Leadership, Collection)}, with a given number of votes needed to elect a leader. */
    public LeaderStallReason(Leadership leadership, Collection<NodeId> voters, int quorum) {
        this(leadership, voters, quorum, NEVER);
    }

    private LeaderStallReason(Leadership leadership, Collection<NodeId> voters, int quorum, long electionNanos) {
        this.leadership = leadership;
        this.voters = voters;
        this.quorum = quorum;
        this.electionNanos = electionNanos;
    }

    /**
     * Returns an explanation that advises {@code check-quorum}, for a cluster in which a leader without a quorum does not step down, and
     * servers that hear from it refuse to elect another one.
     *
     * @param timeout the longest election timeout, in nanoseconds
     */
    public LeaderStallReason withoutCheckQuorum(long timeout) {
        return new LeaderStallReason(leadership, voters, quorum, timeout);
    }

    @Override
    public @Nullable String between(long from, long to) {
        String noQuorum = leadership.conditions().withoutQuorum(voters, quorum, from, to);
        LeaderPeriod period = leadership.lastLeader(from, to);
        if (period == null || to - period.to > period.to - from) {
            return noLeader(to) + "; " + (noQuorum == null ? elections(from, to) : noQuorum) + halted(to);
        }
        String leader = period.leader + " was the leader of term " + period.term
                + (period.from > from ? " from " + Durations.brief(period.from) + " onwards" : "");
        // The entry whose answer ended the outage was committed shortly before its end.
        long margin = (to - from) / MARGINS;
        if (leadership.isProgressing(Math.max(from + margin, period.from), to - margin)) {
            long save = leadership.slowestSave(period.leader, from, to);
            return leader + " and committed entries, "
                    + (save >= SLOW_NANOS
                            ? "but slowly: the disks of a majority took up to " + Durations.brief(save)
                                    + " to save them"
                            : "so either clients could not reach it, or its responses were lost or late");
        }
        String stopped = leadership.conditions().stopped(List.of(period.leader), from, to);
        if (noQuorum == null && !stopped.isEmpty()) {
            return leader + " but committed nothing, because it"
                    + stopped.substring(period.leader.name().length()) + halted(to);
        }
        boolean isCutOff = leadership.conditions().isCutOff(period.leader, voters, quorum, from, to);
        LeaderLog log = leadership.logAfterPause(period.leader, Math.max(from, period.from));
        if (noQuorum == null
                && !isCutOff
                && log != null
                && log.busyNanos() <= (to - from) / 2
                && leadership.isProgressing(log.at(), log.at())) {
            // The log was sampled at the next commit. Its pending entries may have just arrived, so they do not show a
            // stall.
            String others = leadership.conditions().stopped(voters, from, to);
            return leader + " and was not partitioned from the majority" + (others.isEmpty() ? "" : "; " + others)
                    + halted(to);
        }
        String cause = noQuorum != null
                ? ", because " + noQuorum
                : isCutOff ? ", because it was partitioned from the majority" : "";
        return leader + " but committed nothing" + cause + log(log, from, to)
                + (noQuorum == null && isCutOff ? checkQuorum(period.leader, from, to) : "") + halted(to);
    }

    /** Advises an option with which a leader without a quorum would have stepped down, if the others did not try to elect another one. */
    private String checkQuorum(NodeId leader, long from, long to) {
        return electionNanos == NEVER
                        || to - from <= 2 * electionNanos
                        || !leadership.elections(from, to).isEmpty()
                ? ""
                : "; the other servers had a majority, but some still heard from " + leader
                        + " and refused to elect another leader: with the option check-quorum, " + leader
                        + " would have stepped down";
    }

    private String noLeader(long to) {
        LeaderPeriod last = leadership.lastLeaderBefore(to);
        return last == null
                ? "no leader since the start"
                : "no leader since " + Durations.brief(last.to) + ", when " + last.leader + " was the leader of term "
                        + last.term;
    }

    /** Describes the elections of a time without a leader, and why many of them failed, as far as their times show it. */
    private String elections(long from, long to) {
        List<Election> elections = leadership.elections(from, to);
        if (elections.isEmpty()) {
            List<NodeId> failing = leadership.withFailingDisks(from);
            return "no server started an election"
                    + (failing.isEmpty()
                            ? ""
                            : ", because writes failed on the disks of "
                                    + failing.stream().map(NodeId::name).collect(Collectors.joining(", ")));
        }
        Election latest = elections.get(elections.size() - 1);
        String begun = elections.size() + (elections.size() == 1 ? " election was" : " elections were")
                + " started, the last for term " + latest.term + " by " + latest.candidate + " at "
                + Durations.brief(latest.at);
        return elections.size() < MANY ? begun : begun + whyInVain(elections);
    }

    private static String whyInVain(List<Election> elections) {
        long save = median(elections.stream().mapToLong(each -> each.saveNanos));
        long patience = median(elections.stream().mapToLong(each -> each.over - each.at));
        if (save > patience) {
            return "; the disk took " + (save == Long.MAX_VALUE ? "forever" : Durations.brief(save))
                    + " to save a vote, but candidates gave up after " + Durations.brief(patience);
        }
        Map<Long, Long> candidates = elections.stream()
                .collect(Collectors.groupingBy(each -> each.term, TreeMap::new, Collectors.counting()));
        long contested =
                candidates.values().stream().filter(number -> number > 1).count();
        if (2 * contested > candidates.size()) {
            return "; in " + contested + " of " + candidates.size()
                    + " terms, several servers were candidates simultaneously and split the vote";
        }
        return elections.stream().anyMatch(each -> each.hasVotes) ? "" : "; no candidate got a vote";
    }

    private static long median(LongStream values) {
        long[] sorted = values.sorted().toArray();
        return sorted[sorted.length / 2];
    }

    /** Lists the servers that run, but have not voted since a crash, as of the end of an outage. */
    private String halted(long to) {
        StringJoiner halted = new StringJoiner(", ", "; ", "").setEmptyValue("");
        leadership.servers().forEach((node, server) -> {
            long since = leadership.roleSince(node);
            if (!leadership.isDown(node) && server.isRunning() && !server.isVoting() && since <= to) {
                halted.add(node + " has not taken part in votes since " + Durations.brief(since));
            }
        });
        return halted.toString();
    }

    /** Describes the log and the disk of a leader that committed nothing, at the end of that time. */
    private static String log(@Nullable LeaderLog log, long from, long to) {
        if (log == null) {
            return "";
        }
        String pending = log.pending() == 0
                ? "; none of its entries was pending, so it received no requests"
                : "; " + log.pending() + " of its " + log.last()
                        + (log.pending() == 1 ? " entries was" : " entries were") + " pending";
        return log.busyNanos() == Long.MAX_VALUE
                ? pending + ", and its disk hung"
                : log.busyNanos() > (to - from) / 2
                        ? pending + ", and its disk took " + Durations.brief(log.busyNanos()) + " to save the next ones"
                        : pending;
    }
}
