package dev.orrery.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.algorithms.raft.RaftMessage.TimeoutNow;
import dev.orrery.algorithms.raft.RaftOptions.MembershipOptions;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.Members;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Membership changes (§6; dissertation ch. 4). */
final class MembershipTest {
    private static final long MS = LoneServer.MS;
    private static final String ADD = "add-node";
    private static final String REMOVE = "remove-node";

    private static LoneServer server(MembershipOptions.ChangeMode mode) {
        return new LoneServer(
                new RaftOptionsBuilder()
                        .withPreVote(false)
                        .with(new MembershipOptions(mode, true, MembershipOptions.HandOver.NEVER, true))
                        .build(),
                new RaftRules());
    }

    /** Makes the server lead term 1, with its first entry committed. */
    private static LoneServer leader(MembershipOptions.ChangeMode mode) {
        LoneServer leader = server(mode).elected();
        acknowledge(leader, 2, 3, 4, 5);
        return leader;
    }

    /** Acknowledges the whole log in the name of some servers. */
    private static void acknowledge(LoneServer leader, int... followers) {
        leader.sync();
        for (int follower : followers) {
            leader.receive(
                    follower,
                    AppendEntriesReply.accept(
                            leader.server().currentTerm(), leader.server().log().lastIndex()));
        }
    }

    private static boolean operate(LoneServer server, String command, int node) {
        return server.server().operate(command, LoneServer.node(node));
    }

    private static void heartbeat(LoneServer leader) {
        leader.pass(50 * MS);
    }

    private static List<NodeId> nodes(int... numbers) {
        return Arrays.stream(numbers).mapToObj(LoneServer::node).toList();
    }

    private static Configuration configuration(LoneServer server) {
        return server.server().configuration();
    }

    @Test
    void newServerCatchesUpBeforeItGetsAVote() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        assertFalse(operate(leader, ADD, 6));
        heartbeat(leader);
        assertEquals(nodes(6), configuration(leader).learners());
        acknowledge(leader, 2, 3);
        heartbeat(leader);
        assertFalse(configuration(leader).isVoter(LoneServer.node(6)));
        acknowledge(leader, 6);
        assertTrue(configuration(leader).isVoter(LoneServer.node(6)));
        assertFalse(operate(leader, ADD, 6), "it is not committed yet");
        acknowledge(leader, 2, 3, 6);
        assertTrue(operate(leader, ADD, 6));
        assertTrue(leader.notes.contains("member-added node 5"), "" + leader.notes);
    }

    @Test
    void addingAMemberAgainHasNoEffect() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        assertTrue(operate(leader, ADD, 2));
        heartbeat(leader);
        assertEquals(0, configuration(leader).version());
    }

    @Test
    void unresponsiveLearnerGetsNoVote() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        operate(leader, ADD, 6);
        heartbeat(leader);
        for (int i = 0; i < 40; i++) {
            acknowledge(leader, 2, 3, 4);
            heartbeat(leader);
        }
        assertTrue(leader.notes.contains("catch-up-aborted node 5"), "" + leader.notes);
        assertEquals(nodes(6), configuration(leader).learners());
    }

    @Test
    void membershipChangeWaitsForACommittedEntryOfTheTerm() {
        LoneServer leader = server(MembershipOptions.ChangeMode.SINGLE).elected();
        operate(leader, REMOVE, 5);
        heartbeat(leader);
        assertEquals(0, configuration(leader).version());
        acknowledge(leader, 2, 3, 4);
        heartbeat(leader);
        assertEquals(nodes(1, 2, 3, 4), configuration(leader).voters());
    }

    @Test
    void votersChangeOneAtATime() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        operate(leader, REMOVE, 4);
        operate(leader, REMOVE, 5);
        heartbeat(leader);
        assertEquals(nodes(1, 2, 3, 5), configuration(leader).voters());
        heartbeat(leader);
        assertEquals(1, configuration(leader).version());
        acknowledge(leader, 2, 3);
        assertEquals(nodes(1, 2, 3), configuration(leader).voters());
    }

    @Test
    void jointConfigurationNeedsAMajorityOfBothHalves() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.JOINT);
        operate(leader, ADD, 6);
        operate(leader, ADD, 7);
        operate(leader, REMOVE, 3);
        operate(leader, REMOVE, 4);
        operate(leader, REMOVE, 5);
        heartbeat(leader);
        acknowledge(leader, 2, 3, 4, 6, 7);
        Configuration joint = configuration(leader);
        assertEquals(nodes(1, 2, 6, 7), joint.voters());
        assertEquals(LoneServer.SERVERS, joint.outgoing());

        acknowledge(leader, 6, 7);
        assertEquals(joint, configuration(leader), "only the new half has it");
        acknowledge(leader, 2, 3);
        assertEquals(nodes(1, 2, 6, 7), configuration(leader).voters());
        assertFalse(configuration(leader).isJoint(), "both have it");
    }

    @Test
    void followerUsesANewConfigurationAtOnceAndRevertsIfItIsDeleted() {
        LoneServer server = server(MembershipOptions.ChangeMode.SINGLE).withLog(1);
        Configuration four = Configuration.initial(LoneServer.SERVERS).removing(LoneServer.node(5));
        server.receive(4, new AppendEntries(1, 1, 1, List.of(new Entry(1, null, four)), 0));
        assertEquals(four, configuration(server));
        server.receive(3, new AppendEntries(2, 1, 1, List.of(Entry.noOp(2)), 0));
        assertEquals(LoneServer.SERVERS, configuration(server).voters());
    }

    /**
     * Another leader may have started a different change with the same version. A client that knew the first one would not
     * learn of the second.
     */
    @Test
    void clientsLearnOfAMembershipChangeAfterItsCommit() {
        LoneServer server = server(MembershipOptions.ChangeMode.SINGLE).withLog(1);
        Configuration four = Configuration.initial(LoneServer.SERVERS).removing(LoneServer.node(5));
        server.receive(4, new AppendEntries(1, 1, 1, List.of(new Entry(1, null, four)), 1));
        assertNull(toldClient(server));
        server.receive(4, new AppendEntries(1, 2, 1, List.of(), 2));
        assertEquals(new Members(1, nodes(1, 2, 3, 4)), toldClient(server));
    }

    private static @Nullable Members toldClient(LoneServer server) {
        int client = 9;
        server.receive(client, new ClientRequest(new Command(77, 1, "read", 1L, null)));
        List<Message> replies = server.sentTo(client);
        return ((ClientReply) replies.get(replies.size() - 1)).members();
    }

    @Test
    void restartedServerReadsTheConfigurationFromItsLog() {
        LoneServer server = server(MembershipOptions.ChangeMode.SINGLE).withLog(1);
        Configuration four = Configuration.initial(LoneServer.SERVERS).removing(LoneServer.node(5));
        server.receive(4, new AppendEntries(1, 1, 1, List.of(new Entry(1, null, four)), 0));
        assertEquals(four, configuration(server.sync().crash()));
    }

    @Test
    void restartedServerReadsTheConfigurationFromItsSnapshot() {
        RaftOptions options = new RaftOptionsBuilder()
                .with(new SnapshotOptions(4, 0, 1000, 1000))
                .build();
        LoneServer server = new LoneServer(options, new RaftRules()).withLog(1);
        Configuration four = Configuration.initial(LoneServer.SERVERS).removing(LoneServer.node(5));
        List<Entry> entries = List.of(new Entry(1, null, four), Entry.noOp(1), Entry.noOp(1));
        server.receive(4, new AppendEntries(1, 1, 1, entries, 4)).pass(20 * MS);
        assertEquals(5, server.server().log().firstIndex());
        assertEquals(four, configuration(server.crash()));
    }

    @Test
    void removedLeaderLeadsUntilTheCommitWithoutCountingItself() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        operate(leader, REMOVE, 1);
        heartbeat(leader);
        acknowledge(leader, 2, 3);
        assertEquals("leader", leader.role(), "2 of 4 are no majority");
        leader.sent();
        acknowledge(leader, 4);
        assertEquals(List.of(new TimeoutNow(1, 2)), leader.sentTo(2), "it hands over");
        assertEquals("follower", leader.pass(400 * MS).role(), "or steps down");
        assertEquals("follower", leader.electionTimeout().role(), "and never comes back");
    }

    @Test
    void removalOfTheLastServerIsRefused() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.JOINT);
        for (int node = 2; node <= 5; node++) {
            operate(leader, REMOVE, node);
        }
        heartbeat(leader);
        acknowledge(leader, 2, 3, 4);
        acknowledge(leader);
        assertEquals(nodes(1), configuration(leader).voters());
        assertTrue(operate(leader, REMOVE, 1), "it is refused for good");
        assertTrue(leader.notes.contains("change-refused node 0"), "" + leader.notes);
        heartbeat(leader);
        assertEquals("leader", leader.role());
    }

    @Test
    void changeThatWouldLeaveNoReachableMajorityIsRefused() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        for (int i = 0; i < 5; i++) {
            heartbeat(leader);
            acknowledge(leader, 2, 3);
        }
        operate(leader, REMOVE, 2);
        heartbeat(leader);
        assertEquals(0, configuration(leader).version(), "n1 and n3 would be alone with the silent n4 and n5");
        assertTrue(leader.notes.contains("change-refused node 1"), "" + leader.notes);

        acknowledge(leader, 4);
        operate(leader, REMOVE, 2);
        acknowledge(leader, 4);
        assertEquals(nodes(1, 3, 4, 5), configuration(leader).voters());
    }

    @Test
    void newLeaderCountsOnlyServersThatHaveAnswered() {
        LoneServer leader = server(MembershipOptions.ChangeMode.SINGLE).elected();
        acknowledge(leader, 2, 3);
        operate(leader, REMOVE, 2);
        heartbeat(leader);
        assertEquals(0, configuration(leader).version(), "n4 and n5 may have been dead before its term");
        acknowledge(leader, 4);
        operate(leader, REMOVE, 2);
        heartbeat(leader);
        assertEquals(nodes(1, 3, 4, 5), configuration(leader).voters());
    }

    /** The leader knows that the configuration with itself alone is committed, but not yet that the next one is. */
    @Test
    void leaderIsRemovableAsLongAsItsSoleMembershipIsNotCommitted() {
        Configuration alone = Configuration.initial(nodes(1));
        Configuration two = alone.promoting(LoneServer.node(2));
        LoneServer server = server(MembershipOptions.ChangeMode.SINGLE).withLog(1);
        server.receive(5, new AppendEntries(1, 1, 1, List.of(new Entry(1, null, alone), new Entry(1, null, two)), 2));
        server.elected();
        assertEquals("leader", server.role());
        assertFalse(operate(server, REMOVE, 1));
        acknowledge(server, 2);
        assertEquals(nodes(2), configuration(server).voters());
    }

    @Test
    void learnerCannotBecomeLeader() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        operate(leader, ADD, 6);
        heartbeat(leader);
        assertTrue(operate(leader, "transfer-leadership", 6));
        assertTrue(leader.notes.contains("transfer-refused node 5"), "" + leader.notes);
    }

    @Test
    void removedServerDoesNotDeposeAnActiveLeader() {
        LoneServer leader = leader(MembershipOptions.ChangeMode.SINGLE);
        operate(leader, REMOVE, 5);
        heartbeat(leader);
        leader.receive(5, new RequestVote(9, 9, 9));
        assertEquals("leader", leader.role());
        leader.receive(4, new RequestVote(9, 9, 9));
        assertEquals("follower", leader.role(), "members may, unless they are kept from it");
    }

    /** Makes the server follow a leader that has removed it. */
    private static LoneServer removed(long leaderCommit) {
        LoneServer server = server(MembershipOptions.ChangeMode.SINGLE).withLog(1);
        Configuration without = Configuration.initial(LoneServer.SERVERS).removing(LoneServer.node(1));
        server.receive(5, new AppendEntries(1, 1, 1, List.of(new Entry(1, null, without)), leaderCommit));
        return server;
    }

    @Test
    void removedServerStartsNoElection() {
        LoneServer server = removed(2).electionTimeout().electionTimeout();
        assertEquals("follower", server.role());
        assertEquals(1, server.server().currentTerm());
    }

    @Test
    void serverWithAnUncommittedRemovalMayStandForElectionWithoutItsOwnVote() {
        LoneServer server = removed(1).electionTimeout();
        assertEquals("candidate", server.role());
        long term = server.server().currentTerm();
        server.receive(2, new RequestVoteReply(term, true)).receive(3, new RequestVoteReply(term, true));
        assertEquals("candidate", server.role(), "2 of 4 are no majority");
        server.receive(4, new RequestVoteReply(term, true));
        assertEquals("leader", server.role());
    }
}
