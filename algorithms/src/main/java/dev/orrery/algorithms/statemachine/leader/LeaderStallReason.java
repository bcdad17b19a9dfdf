package dev.orrery.algorithms.statemachine.leader;

import dev.orrery.algorithms.statemachine.leader.Leadership.Election;
import dev.orrery.algorithms.statemachine.leader.Leadership.LeaderPeriod;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The recorded facts about an outage: there was no leader or no quorum, or servers were stopped. */
public final class LeaderStallReason implements StallReason {

    private final Leadership leadership;
    private final Collection<NodeId> voters;
    private final int quorum;

    /** Creates an explanation for a cluster in which a majority of some servers elects the leader. */
    public LeaderStallReason(Leadership leadership, Collection<NodeId> voters) {
        this(leadership, voters, voters.size() / 2 + 1);
    }

    /** As {@link #LeaderStallReason(Leadership, Collection)}, with a given number of votes needed to elect a leader. */
    public LeaderStallReason(Leadership leadership, Collection<NodeId> voters, int quorum) {
        this.leadership = leadership;
        this.voters = voters;
        this.quorum = quorum;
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
        String others = leadership.conditions().stopped(voters, from, to);
        String stopped = leadership.conditions().stopped(List.of(period.leader), from, to);
        String cause = noQuorum;
        if (cause == null && !stopped.isEmpty()) {
            cause = stopped;
        } else if (cause == null && leadership.conditions().isCutOff(period.leader, voters, quorum, from, to)) {
            cause = period.leader + " was partitioned from the majority";
        }
        String facts = (cause == null ? "" : "; " + cause) + halted(to);
        return !facts.isEmpty() ? leader + facts : others.isEmpty() ? null : others;
    }

    private String noLeader(long to) {
        LeaderPeriod last = leadership.lastLeader(Long.MIN_VALUE, to);
        return last == null
                ? "no leader since the start"
                : "no leader since " + Durations.brief(last.to) + ", when " + last.leader + " was the leader of term "
                        + last.term;
    }

    /** Describes the elections of a time without a leader. */
    private String elections(long from, long to) {
        List<Election> elections = leadership.elections(from, to);
        if (elections.isEmpty()) {
            return "no server started an election";
        }
        Election latest = elections.get(elections.size() - 1);
        return elections.size() + (elections.size() == 1 ? " election was" : " elections were")
                + " started, the last for term " + latest.term() + " by " + latest.candidate() + " at "
                + Durations.brief(latest.at());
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
}
