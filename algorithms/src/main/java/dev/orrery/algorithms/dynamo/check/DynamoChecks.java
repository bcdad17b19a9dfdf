package dev.orrery.algorithms.dynamo.check;

import dev.orrery.sim.check.Check;
import java.util.List;

/** The guarantees of the store as scenarios name them. */
public final class DynamoChecks {

    private DynamoChecks() {}

    /** Returns all checks; where the quorums of a run give no guarantee, a check reports how often the property held. */
    public static List<Check> all() {
        return List.of(
                new Check.OnNodes(
                        NoLostWrites.NAME,
                        "A read returns every write that was acknowledged before the read started, or a later write"
                                + " whose client had read it. This holds if R + W > N and only owners respond, even"
                                + " during membership changes. Other quorums do not guarantee it. For those, the"
                                + " check reports how often a write is missed, compared with the theory of Bailis et"
                                + " al. (VLDB 2012). If clocks resolve conflicts, no server may drop an acknowledged"
                                + " write for an older one, regardless of the quorums. With any quorums, all acknowledged writes and"
                                + " deletions are audited at the end, on the disks that were neither wiped nor removed. A violation means that the"
                                + " store has lost a write or is temporarily hiding it.",
                        NoLostWrites::new),
                new Check.OnNodes(
                        NoResurrection.NAME,
                        "A read never returns a value that an acknowledged write or deletion had replaced before the"
                                + " read started. This holds if R + W > N and only owners respond. A violation means"
                                + " that an old value has reappeared, for example because one owner still had it"
                                + " after all others had dropped its tombstone.",
                        NoResurrection::new),
                new Check.OnNodes(
                        ReplicasDurable.NAME,
                        "An acknowledged write is stored on W different servers, including hints, even after some of"
                                + " them have crashed (DeCandia et al., 2007, §4.5 and §4.6). This is checked when"
                                + " the write is acknowledged and after each restart. After a membership change, earlier writes need"
                                + " only one replica, which no-lost-writes audits. A violation means that fewer than W crashes may destroy the write.",
                        ReplicasDurable::new),
                new Check.OnNodes(
                        BalancedRing.NAME,
                        "In each membership view, all servers own about the same number of partitions. With"
                                + " consistent hashing (Karger et al., 1997), one ring in a million exceeds the"
                                + " accepted range. A violation means that the ring does not spread its vnodes"
                                + " evenly, or that a preference list is wrong.",
                        BalancedRing::new));
    }
}
