package dev.orrery.algorithms.raft;

import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A leader's view of the other servers (Fig. 2, Volatile state on leaders), and the progress of a majority; in a joint
 * configuration, of both majorities (§6).
 */
final class Followers {
    private final RaftServer server;
    private Progress[] all = {};
    /** The same by node index, since one is looked up at each answer and there may be ten thousand. */
    private @Nullable Progress[] byNode = new @Nullable Progress[0];

    private Electorate voters;
    /** The old voters while a joint configuration is in force, else null. */
    private @Nullable Electorate outgoing;

    Followers(RaftServer server, Configuration configuration, long nextIndex) {
        this.server = server;
        voters = follow(configuration, nextIndex);
    }

    /** Switches to another configuration. The leader stops sending to servers that are not in it. */
    void adopt(Configuration configuration, long nextIndex) {
        voters = follow(configuration, nextIndex);
    }

    private Electorate follow(Configuration configuration, long nextIndex) {
        List<Progress> next = new ArrayList<>();
        int nodes = 0;
        for (NodeId member : configuration.members()) {
            if (!member.equals(server.self())) {
                Progress known = progress(member);
                next.add(
                        known == null
                                ? new Progress(
                                        member,
                                        nextIndex,
                                        server.options().replication(),
                                        server.clock().monotonic())
                                : known);
                nodes = Math.max(nodes, member.index() + 1);
            }
        }
        all = next.toArray(Progress[]::new);
        byNode = new @Nullable Progress[nodes];
        for (Progress progress : all) {
            byNode[progress.follower.index()] = progress;
        }
        outgoing = configuration.isJoint() ? electorate(configuration.outgoing(), configuration) : null;
        return electorate(configuration.voters(), configuration);
    }

    /** Returns the servers that count towards a majority: voters, but not learners (dissertation §4.2.1). */
    private Electorate electorate(List<NodeId> half, Configuration configuration) {
        List<NodeId> counted = server.bugs().counted(half, configuration);
        Progress[] others = counted.stream()
                .map(this::progress)
                .filter(progress -> progress != null)
                .toArray(Progress[]::new);
        return new Electorate(others, counted.contains(server.self()), Configuration.majority(half.size()));
    }

    Progress[] all() {
        return all;
    }

    /** Returns the progress of a server, or null if the leader does not send to it. */
    @Nullable
    Progress progress(NodeId follower) {
        return follower.index() < byNode.length ? byNode[follower.index()] : null;
    }

    /** Returns the highest index up to which a majority has the leader's log. */
    long majorityMatchIndex(long own) {
        long matchIndex = voters.reachedBy(voters.majority(), own, Progress::matchIndex);
        Electorate half = outgoing;
        return half == null
                ? matchIndex
                : server.rules()
                        .jointMatchIndex(matchIndex, half.reachedBy(half.majority(), own, Progress::matchIndex));
    }

    /** Returns the latest round of heartbeats that enough servers have confirmed for reads (dissertation §6.4). */
    long confirmedRound(long latest) {
        long round = voters.reachedBy(server.bugs().readQuorum(voters.majority()), latest, Progress::round);
        Electorate half = outgoing;
        return half == null
                ? round
                : Math.min(round, half.reachedBy(server.bugs().readQuorum(half.majority()), latest, Progress::round));
    }

    /** Whether a majority was heard from after a time, in nanoseconds by the leader's monotonic clock (dissertation §6.2). */
    boolean hasActiveMajority(long since) {
        return isActive(voters, since) && (outgoing == null || isActive(outgoing, since));
    }

    private boolean isActive(Electorate half, long since) {
        return server.rules().keepsLeading(half.active(since), half.majority());
    }

    /** The voters of a configuration, or the old or new voters of a joint one, as the leader counts them. */
    private static final class Electorate {
        private final Progress[] others;
        private final boolean leaderVotes;
        private final int majority;
        private final long[] sorted;

        /**
         * @param others the counted servers, without the leader
         * @param leaderVotes whether the leader counts too; not while it commits its own removal (dissertation §4.2.2)
         * @param majority the number of servers that decide
         */
        Electorate(Progress[] others, boolean leaderVotes, int majority) {
            this.others = others;
            this.leaderVotes = leaderVotes;
            this.majority = majority;
            sorted = new long[others.length + 1];
        }

        int majority() {
            return majority;
        }

        /**
         * Returns the highest number that at least {@code count} servers have reached.
         *
         * @param count from 1 to the number of servers
         * @param own the leader's own number
         */
        long reachedBy(int count, long own, ToLongFunction<Progress> number) {
            int size = 0;
            if (leaderVotes) {
                sorted[size++] = own;
            }
            for (Progress other : others) {
                insert(number.applyAsLong(other), size++);
            }
            return sorted[count - 1];
        }

        /** Inserts a number into the first {@code size}, sorted from the greatest; there are few. */
        private void insert(long number, int size) {
            int at = size;
            while (at > 0 && sorted[at - 1] < number) {
                sorted[at] = sorted[at - 1];
                at--;
            }
            sorted[at] = number;
        }

        /** Returns the number of servers heard from after a time, including the leader. */
        int active(long since) {
            int active = leaderVotes ? 1 : 0;
            for (Progress other : others) {
                active += other.lastHeard() > since ? 1 : 0;
            }
            return active;
        }
    }
}
