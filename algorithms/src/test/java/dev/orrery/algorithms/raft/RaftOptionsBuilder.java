package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftOptions.MembershipOptions;
import dev.orrery.algorithms.raft.RaftOptions.PerformanceOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReplicationOptions;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.system.Options;

/** A builder of options that differ from the defaults in a few respects. */
public final class RaftOptionsBuilder {
    public static final RaftOptions DEFAULT =
            RaftSettings.embedded(Options.initial(RaftSettings.options(false)), ReadOptions.ReadMode.LOG, 0);

    private ReplicationOptions replication = DEFAULT.replication();
    private boolean preVote = DEFAULT.preVote();
    private SnapshotOptions snapshots = DEFAULT.snapshots();
    private boolean checkQuorum = DEFAULT.checkQuorum();
    private boolean leaderStickiness = DEFAULT.leaderStickiness();
    private ReadOptions reads = DEFAULT.reads();
    private MembershipOptions membership = DEFAULT.membership();
    private PerformanceOptions performance = DEFAULT.performance();

    RaftOptionsBuilder with(ReplicationOptions chosen) {
        replication = chosen;
        return this;
    }

    RaftOptionsBuilder with(SnapshotOptions chosen) {
        snapshots = chosen;
        return this;
    }

    RaftOptionsBuilder with(ReadOptions chosen) {
        reads = chosen;
        return this;
    }

    RaftOptionsBuilder with(MembershipOptions chosen) {
        membership = chosen;
        return this;
    }

    RaftOptionsBuilder with(PerformanceOptions chosen) {
        performance = chosen;
        return this;
    }

    RaftOptionsBuilder withPreVote(boolean chosen) {
        preVote = chosen;
        return this;
    }

    RaftOptionsBuilder withLeaderChecks(boolean quorum, boolean stickiness) {
        checkQuorum = quorum;
        leaderStickiness = stickiness;
        return this;
    }

    RaftOptions build() {
        return new RaftOptions(
                DEFAULT.electionTimeout(),
                DEFAULT.heartbeat(),
                replication,
                preVote,
                snapshots,
                checkQuorum,
                leaderStickiness,
                reads,
                membership,
                performance);
    }
}
