package dev.orrery.algorithms.raft.mutant;

import dev.orrery.algorithms.raft.BugHooks;
import dev.orrery.algorithms.raft.Configuration;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Planted bugs in membership changes and the configurations that they go through. */
final class MembershipBugs {
    private MembershipBugs() {}

    /** R42: the server decides by the new majority alone, while the old majority may decide without it. */
    static final class ForgetsOldHalf extends BugHooks {
        @Override
        public Configuration restored(Configuration configuration) {
            return new Configuration(
                    configuration.version(), configuration.voters(), List.of(), configuration.learners());
        }
    }

    /**
     * R49: a new leader may not know of a change that an earlier one had started, and the majorities after the two changes
     * may not overlap.
     */
    static final class ChangesBeforeCommitting extends RaftRules {
        @Override
        public boolean mayChangeMembership(long committedTerm, long currentTerm) {
            return true;
        }
    }

    /** R51: the old half does not know of the entry, and elects its own leader. */
    static final class CommitsWithOneHalf extends RaftRules {
        @Override
        public long jointMatchIndex(long incoming, long outgoing) {
            return incoming;
        }
    }

    /** R52: an entry that too few voters store is considered committed. */
    static final class CountsLearners extends BugHooks {
        @Override
        public List<NodeId> counted(List<NodeId> voters, Configuration configuration) {
            List<NodeId> all = new ArrayList<>(voters);
            all.addAll(configuration.learners());
            return all;
        }
    }

    /** R68: two majorities must agree until an administrator requests another change. */
    static final class LeavesChangesToOthers extends BugHooks {
        @Override
        public boolean abandonsChanges() {
            return true;
        }
    }

    /** R55: a removed server does not know of its removal, hears from no leader, and deposes one leader after another. */
    static final class HeedsEverybody extends RaftRules {
        @Override
        public boolean sticksToLeader(boolean hearsFromLeader, boolean leadershipTransfer) {
            return false;
        }
    }
}
