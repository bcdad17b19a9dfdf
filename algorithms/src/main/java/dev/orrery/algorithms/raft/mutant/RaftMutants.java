package dev.orrery.algorithms.raft.mutant;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.algorithms.raft.RaftRules;
import java.util.List;

/** The planted bugs of Raft. The comment at the class of each describes its consequences. */
public final class RaftMutants implements MutantProvider {
    /** All planted bugs, ordered by code. */
    public static final Mutants<RaftRules> ALL = new Mutants<>(
            RaftRules::new,
            List.of(
                    new Mutant<>(
                            "R01",
                            "a vote is granted without comparing logs",
                            "Raft §5.4.1",
                            "leader completeness",
                            ElectionBugs.GrantsWithoutComparing::new),
                    new Mutant<>(
                            "R02",
                            "a candidate with a shorter log is denied a vote, even if its last term is later",
                            "hashicorp/raft #94",
                            "liveness",
                            ElectionBugs.RefusesShorterLogs::new),
                    new Mutant<>(
                            "R03",
                            "last term and last index are compared separately, not as a pair",
                            "openraft a48a3282",
                            "liveness",
                            ElectionBugs.ComparesApart::new),
                    new Mutant<>(
                            "R04",
                            "a vote is sent before it is synced",
                            "akka-raft #62; jgroups-raft 4c6961f",
                            "election safety",
                            ElectionBugs.VotesBeforeSync::new),
                    new Mutant<>(
                            "R05",
                            "stepping down within a term discards the vote",
                            "akka-raft #56",
                            "election safety",
                            () -> new RaftRules(new ElectionBugs.ForgetsVoteWhenSteppingDown())),
                    new Mutant<>(
                            "R07",
                            "votes are counted instead of voters: a duplicated vote counts twice",
                            "akka-raft #45",
                            "election safety",
                            ElectionBugs.CountsVotesAsNumbers::new),
                    new Mutant<>(
                            "R08",
                            "votes are requested before the candidate's term and own vote are durable",
                            "sofa-jraft #1245",
                            "election safety",
                            ElectionBugs.RequestsVotesBeforeSync::new),
                    new Mutant<>(
                            "R10",
                            "term and vote are written in two records",
                            "Xraft; willemt/raft 854a06d",
                            "election safety",
                            ElectionBugs.WritesVoteBeforeTerm::new),
                    new Mutant<>(
                            "R16",
                            "a restarted leader resumes leading its old term",
                            "KAFKA-10527",
                            "log matching",
                            () -> new RaftRules(new ElectionBugs.LeadsAfterRestart())),
                    new Mutant<>(
                            "R17",
                            "a candidate ignores the leader of its own term",
                            "LogCabin #42",
                            "liveness",
                            ElectionBugs.RecognizesLaterTermsOnly::new),
                    new Mutant<>(
                            "R19",
                            "a leader serves reads with one acknowledgement too few",
                            "openraft d60f1e85",
                            "linearizable",
                            () -> new RaftRules(new ClientBugs.ReadsWithTooFew())),
                    new Mutant<>(
                            "R20",
                            "an entry of an earlier term is committed by counting replicas",
                            "Raft Fig. 8; PySyncObj #169",
                            "leader completeness",
                            ReplicationBugs.CommitsOldTerms::new),
                    new Mutant<>(
                            "R21",
                            "the search for entries to commit stops at an entry of an earlier term",
                            "RaftOS #30",
                            "liveness",
                            ReplicationBugs.StopsAtOldTerms::new),
                    new Mutant<>(
                            "R23",
                            "a follower commits entries that were not compared with the leader's",
                            "Raft Fig. 2; WRaft #118",
                            "state machine safety",
                            ReplicationBugs.CommitsUnknownEntries::new),
                    new Mutant<>(
                            "R24",
                            "the commit index may decrease",
                            "PySyncObj #166",
                            "commit index monotonic",
                            ReplicationBugs.CommitGoesBack::new),
                    new Mutant<>(
                            "R26",
                            "entries at the start of the log are appended unchecked, even after a snapshot",
                            "WRaft #118",
                            "log matching",
                            ReplicationBugs.AppendsUnchecked::new),
                    new Mutant<>(
                            "R29",
                            "a follower acknowledges its whole log",
                            "MicroRaft's own comment",
                            "leader completeness",
                            () -> new RaftRules(new ReplicationBugs.AcknowledgesWholeLog())),
                    new Mutant<>(
                            "R33",
                            "a leader counts and applies its own entries before they are durable",
                            "etcd #14370",
                            "durability",
                            ReplicationBugs.CountsUnsyncedEntries::new),
                    new Mutant<>(
                            "R34",
                            "entries are acknowledged before they are flushed",
                            "KAFKA-10533",
                            "durability",
                            ReplicationBugs.AcknowledgesBeforeSync::new),
                    new Mutant<>(
                            "R37",
                            "installing a snapshot keeps a conflicting log",
                            "hashicorp/raft #697",
                            "liveness",
                            ReplicationBugs.KeepsConflictingLog::new),
                    new Mutant<>(
                            "R40",
                            "a snapshot is installed although more was applied meanwhile",
                            "openraft eed681d5",
                            "state machine safety",
                            ReplicationBugs.InstallsOldSnapshots::new),
                    new Mutant<>(
                            "R42",
                            "a snapshot restores only the new half of a joint configuration",
                            "etcd 37ab5bd",
                            "election safety",
                            () -> new RaftRules(new MembershipBugs.ForgetsOldHalf())),
                    new Mutant<>(
                            "R49",
                            "the membership is changed before an entry of the term is committed",
                            "Ongaro, raft-dev 2015",
                            "election safety",
                            MembershipBugs.ChangesBeforeCommitting::new),
                    new Mutant<>(
                            "R51",
                            "the new half of a joint configuration decides alone",
                            "openraft beb0302b",
                            "election safety",
                            MembershipBugs.CommitsWithOneHalf::new),
                    new Mutant<>(
                            "R52",
                            "learners count towards a majority",
                            "MicroRaft c768342",
                            "leader completeness",
                            () -> new RaftRules(new MembershipBugs.CountsLearners())),
                    new Mutant<>(
                            "R55",
                            "a removed server keeps forcing leaders to step down",
                            "dissertation §4.2.3",
                            "liveness",
                            MembershipBugs.HeedsEverybody::new),
                    new Mutant<>(
                            "R59",
                            "a leader serves reads from its local state",
                            "Jepsen: etcd and Consul, 2014",
                            "linearizable",
                            () -> new RaftRules(new ClientBugs.ReadsLocally())),
                    new Mutant<>(
                            "R60",
                            "a leader serves reads before an entry of its term is committed",
                            "etcd #7331",
                            "linearizable",
                            ClientBugs.ReadsBeforeCommitting::new),
                    new Mutant<>(
                            "R62",
                            "a lease lasts longer than the election timeout",
                            "raft-rs #141",
                            "linearizable",
                            ClientBugs.HoldsLeaseTooLong::new),
                    new Mutant<>(
                            "R65",
                            "a leader keeps leading without hearing from a majority",
                            "KAFKA-15489",
                            "liveness",
                            ElectionBugs.LeadsWithoutQuorum::new),
                    new Mutant<>(
                            "R66",
                            "a command that is sent twice is applied twice",
                            "dissertation §6.3",
                            "linearizable",
                            ClientBugs.AppliesTwice::new),
                    new Mutant<>(
                            "R67",
                            "a leader counts responses from an earlier term",
                            "Raft §5.1",
                            "leader completeness",
                            ReplicationBugs.CountsEarlierAnswers::new),
                    new Mutant<>(
                            "R68",
                            "a new leader does not complete the joint configuration of an earlier leader",
                            "etcd #12136",
                            "joint-consensus-completes",
                            () -> new RaftRules(new MembershipBugs.LeavesChangesToOthers())),
                    new Mutant<>(
                            "R69",
                            "a pre-vote is granted although the voter hears from a leader",
                            "dissertation §9.6",
                            "steady-leader",
                            ElectionBugs.GrantsAllPreVotes::new),
                    new Mutant<>(
                            "R70",
                            "a leader keeps the log for a follower, however long the follower is down",
                            "CockroachDB #27983",
                            "log-bounded",
                            () -> new RaftRules(new ReplicationBugs.KeepsLogForAll())),
                    new Mutant<>(
                            "R71",
                            "a leader keeps its lease while it hands over",
                            "dissertation §6.4.1",
                            "lease-safety",
                            () -> new RaftRules(new ClientBugs.KeepsLeaseInTransfer())),
                    new Mutant<>(
                            "R72",
                            "a restarted server votes while a lease that it acknowledged is still valid",
                            "a mutation by PIT",
                            "lease-safety",
                            () -> new RaftRules(new ClientBugs.ForgetsLeaseInRestart()))));

    @Override
    public Mutants<?> mutants() {
        return ALL;
    }
}
