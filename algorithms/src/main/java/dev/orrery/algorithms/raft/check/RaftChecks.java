package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.statemachine.check.ReplicaChecks;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.system.Options;
import java.util.List;

/** The properties of Raft as scenarios name them. */
public final class RaftChecks {
    private RaftChecks() {}

    /** Returns all checks of Raft. */
    public static List<Check> all() {
        return List.of(
                new Check.OnNodes(
                        "At most one leader can be elected in a given term (Raft, Fig. 3 and §5.2). Two leaders in"
                                + " one term mean that a server voted twice in that term, or that votes were"
                                + " miscounted.",
                        ElectionSafety::new),
                new Check.OnNodes(
                        "A leader never overwrites or deletes entries in its log; it only appends new ones (Raft, Fig. 3"
                                + " and §5.3).",
                        LeaderAppendOnly::new),
                new Check.OnNodes(
                        "If two logs contain an entry with the same index and term, they are identical up to that"
                                + " entry (Raft, Fig. 3 and §5.3). A violation means that a follower appended"
                                + " entries without checking the preceding entry, or that one term had two leaders.",
                        LogMatching::new),
                new Check.OnNodes(
                        "An entry that was committed in some term is in the logs of the leaders of all later terms (Raft,"
                                + " Fig. 3 and §5.4). A violation means that committed entries are about to be lost.",
                        LeaderCompleteness::new),
                new Check.OnNodes(
                        "If a server has applied an entry at some index, no other server ever applies a different"
                                + " entry there (Raft, Fig. 3 and §5.4.3). A violation means that replicas have"
                                + " diverged permanently.",
                        StateMachineSafety::new),
                new Check.OnNodes(
                        "A server votes for at most one candidate in a given term, and a vote that it has sent survives a"
                                + " crash (Raft, §5.2). A violation means that a vote was not durable, so that two leaders"
                                + " can be elected in one term.",
                        OneVotePerTerm::new),
                new Check.OnNodes(
                        "A leader has votes from a majority in its term, or from both majorities in a joint"
                                + " configuration (Raft, §5.2 and §6). A violation means that votes were miscounted,"
                                + " or that a vote was forgotten.",
                        MajorityOfVotes::new),
                new Check.OnNodes(
                        "A server's current term never decreases, and after a restart it is at least the latest term that the"
                                + " server had announced (Raft, Fig. 2). A violation means that a term was not durable.",
                        TermMonotonic::new),
                new Check.OnNodes(
                        "While a server is up, its commit index never decreases and never exceeds its last log index"
                                + " (Raft, Fig. 2).",
                        CommitMonotonic::new),
                new Check.OnNodes(
                        "A leader never serves a read under its lease once a later term has a leader (Ongaro's"
                                + " dissertation §6.4.1). A violation means that clocks drifted by more than"
                                + " clock-drift-bound, or that a server voted while the lease was still valid.",
                        LeaseSafety::new),
                new Check.OnNodes(
                        "A leader leaves a joint configuration as soon as it is committed, even if another leader"
                                + " started it (Raft, §6). A violation means that every commit and election"
                                + " permanently needs two majorities.",
                        JointConsensusCompletes::new),
                new Check.OnNodes(
                        "No election starts while a majority is in contact with a leader, because it would only"
                                + " interrupt clients. Pre-vote prevents such elections (Ongaro's dissertation"
                                + " §9.6), unless the leader itself hands over.",
                        SteadyLeader::new),
                ReplicaChecks.equality(),
                ReplicaChecks.catchUp(),
                ReplicaChecks.logBounded());
    }

    /** Returns whether a check examines a feature that a system's options switch off, or do not offer. */
    public static boolean isSwitchedOff(String check, Options options) {
        return switch (check) {
            case "lease-safety" -> !"lease".equals(options.texts().get("reads"));
            case "joint-consensus-completes" -> !"joint".equals(options.texts().get("membership"));
            case "steady-leader" -> "false".equals(options.texts().get("pre-vote"));
            case "log-bounded" -> "0".equals(options.texts().get("snapshot-after"));
            default -> false;
        };
    }
}
