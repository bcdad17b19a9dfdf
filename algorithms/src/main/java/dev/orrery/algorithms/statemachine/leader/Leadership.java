package dev.orrery.algorithms.statemachine.leader;

import dev.orrery.algorithms.statemachine.Replica;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.NodeConditions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The history of a cluster's elections and commits, recorded from the reports of its processes. */
public final class Leadership implements Observer {

    /** The lag behind the last commit of a stopped cluster within which a replica is not reported. */
    private static final long MAX_LAG_NANOS = 1_000_000_000;

    /** The number of elections from which they are counted. A failover usually takes one or two. */
    private static final int MIN_ELECTIONS = 3;

    private final NodeConditions conditions;

    /** The virtual times in nanoseconds at which elections were started. */
    private final List<Long> elections = new ArrayList<>();

    private final CommitTimes commitTimes = new CommitTimes();

    /** By the index of a server, since each commit of each server changes one. */
    private final List<Gap> gaps = new ArrayList<>();

    private final Set<NodeId> down = new TreeSet<>();

    private final Set<NodeId> learners = new TreeSet<>();
    private long highestCommit;

    /**
     * Creates a history without commits.
     *
     * @param describe returns the current {@linkplain NodeConditions#lackOfQuorum lack of a quorum}
     */
    public Leadership(Function<NodeConditions, List<String>> describe) {
        conditions = new NodeConditions(now -> Stream.concat(
                        describe.apply(now).stream(),
                        learners.stream().map(node -> node + " was a learner, without a vote"))
                .toList());
    }

    /** The number of committed entries that a replica lacks, sampled over time. */
    private static final class Gap {
        private static final long INTERVAL_NANOS = 500_000_000;

        long changedAt;
        private long sampledAt;
        private long sample;
        private long earlierSample;

        void is(long entries, long at) {
            changedAt = at;
            if (at - sampledAt >= INTERVAL_NANOS) {
                sampledAt = at;
                earlierSample = sample;
                sample = entries;
            }
        }

        boolean shrinksTo(long entries) {
            return entries < earlierSample;
        }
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
        down.remove(node);
        if (role.equals("learner") ? learners.add(node) : learners.remove(node)) {
            conditions.record(at);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        down.add(node);
        learners.remove(node);
        conditions.down(node, at);
    }

    /** Returns the times without a quorum. */
    public List<Fact> facts() {
        return conditions.facts();
    }

    /** Returns a function that describes the number of elections in a period. */
    public StallReason stallReason() {
        return (from, to) -> {
            int count = Bisection.first(elections.size(), i -> elections.get(i) > to)
                    - Bisection.first(elections.size(), i -> elections.get(i) >= from);
            return count >= MIN_ELECTIONS ? count + " elections were started" : null;
        };
    }

    /** Whether a server is down. */
    private boolean isDown(NodeId node) {
        return down.contains(node);
    }

    @Override
    public void state(NodeId node, String name, long value, long at) {
        if (name.equals("commit")) {
            if (value > highestCommit) {
                highestCommit = value;
                commitTimes.committed(value, at);
            }
            gap(node).is(highestCommit - value, at);
        }
    }

    private Gap gap(NodeId node) {
        while (gaps.size() <= node.index()) {
            gaps.add(new Gap());
        }
        return gaps.get(node.index());
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        if (event.equals("election-started")) {
            elections.add(at);
        }
    }

    /**
     * Returns the replicas that have not applied all committed entries at the end of the run, each with the time since when it has
     * lacked one or, if it is catching up, of its latest progress. Servers that are down or halted are left out. The result is empty if
     * the leader is not among the compared ones, since it may not reach them, or if the cluster has stopped, which the check of
     * availability reports.
     */
    public List<Disagreement> laggards(Map<NodeId, ? extends Replica> compared) {
        Replica leader = compared.entrySet().stream()
                .filter(replica ->
                        !isDown(replica.getKey()) && replica.getValue().isLeader())
                .map(Map.Entry::getValue)
                .max(Comparator.comparingLong(Replica::currentTerm))
                .orElse(null);
        if (leader == null || leader.commitIndex() < highestCommit) {
            return List.of();
        }
        boolean isIdle = leader.lastIndex() == highestCommit;
        List<Disagreement> laggards = new ArrayList<>();
        compared.forEach((node, replica) -> {
            long applied = replica.lastApplied();
            if (!isDown(node) && replica.isRunning() && applied < highestCommit) {
                Gap gap = gap(node);
                long lacking = commitTimes.committedBy(applied + 1);
                long since = isCatchingUp(gap, applied) ? Math.max(gap.changedAt, lacking) : lacking;
                if (isIdle || commitTimes.committedBy(highestCommit) - since > MAX_LAG_NANOS) {
                    laggards.add(new Disagreement(
                                    null,
                                    node + " has applied " + applied + " of " + highestCommit + " committed entries",
                                    since)
                            .ofKind("lagging-replica"));
                }
            }
        });
        return laggards;
    }

    private boolean isCatchingUp(Gap gap, long applied) {
        return gap.changedAt > commitTimes.committedBy(highestCommit) - MAX_LAG_NANOS
                && gap.shrinksTo(highestCommit - applied);
    }

    /**
     * The times at which the indices of a replicated log were committed. One sample is kept per interval, and the interval grows with
     * the run, so that memory is bounded.
     */
    private static final class CommitTimes {
        private static final int MAX_SAMPLES = 1 << 14;

        private long[] indices = new long[64];
        /** Virtual nanoseconds by which the index at the same place was committed. */
        private long[] times = new long[64];

        private int size;
        private long intervalNanos = 10_000_000;
        private long intervalFrom;

        /** Records the commit of an index higher than all before it, at a time in virtual nanoseconds. */
        void committed(long index, long at) {
            if (size == 0 || at - intervalFrom >= intervalNanos) {
                if (size == MAX_SAMPLES) {
                    thin();
                } else if (size == indices.length) {
                    indices = Arrays.copyOf(indices, 2 * size);
                    times = Arrays.copyOf(times, 2 * size);
                }
                size++;
                intervalFrom = at;
            }
            indices[size - 1] = index;
            times[size - 1] = at;
        }

        /** Drops the earlier of each two samples. */
        private void thin() {
            size /= 2;
            for (int i = 0; i < size; i++) {
                indices[i] = indices[2 * i + 1];
                times[i] = times[2 * i + 1];
            }
            intervalNanos *= 2;
        }

        /** Returns the time by which an index was committed, in virtual nanoseconds. The index must be committed. */
        long committedBy(long index) {
            int place = Arrays.binarySearch(indices, 0, size, index);
            return times[place < 0 ? -place - 1 : place];
        }
    }
}
