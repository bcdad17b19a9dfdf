package dev.orrery.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.node.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads from the leader's state (dissertation §6.4). */
final class ReadsTest {
    private static final int CLIENT = 9;
    private static final long MS = LoneServer.MS;

    private static ClientRequest read(long sequenceNum) {
        return new ClientRequest(new Command(77, sequenceNum, "read", 1L, null));
    }

    /** Makes the server lead term 1, with its no-op committed. */
    private static LoneServer leader(ReadMode mode) {
        LoneServer server = elected(mode);
        server.receive(2, AppendEntriesReply.accept(1, 1)).receive(3, AppendEntriesReply.accept(1, 1));
        server.sent();
        return server;
    }

    private static LoneServer elected(ReadMode mode) {
        RaftOptions options = new RaftOptionsBuilder()
                .withPreVote(false)
                .withLeaderChecks(false, true)
                .with(new ReadOptions(mode, 100 * MS, 10_000))
                .build();
        return new LoneServer(options, new RaftRules()).elected();
    }

    private static long round(LoneServer server, int follower) {
        List<Message> sent = server.sentTo(follower);
        return ((AppendEntries) sent.get(sent.size() - 1)).round();
    }

    private static List<Message> answers(LoneServer server) {
        return server.sentTo(CLIENT);
    }

    @Test
    void readIsAnsweredWhenAMajorityHasConfirmedTheLeader() {
        LoneServer server = leader(ReadMode.READ_INDEX).receive(CLIENT, read(1));
        assertEquals(1, round(server, 2));
        server.receive(2, AppendEntriesReply.accept(1, 1, 1));
        assertEquals(List.of(), answers(server));
        server.receive(2, AppendEntriesReply.accept(1, 1, 1)).receive(3, AppendEntriesReply.accept(1, 1, 1));
        assertEquals(List.of(ClientReply.ok(1, null)), answers(server));
        assertEquals(1, server.server().log().lastIndex());
    }

    /** It forwards the first one, and answers it when the leader has committed it. */
    @Test
    void followerAnswersReadsFromItsOwnState() {
        RaftOptions options = new RaftOptionsBuilder()
                .with(new ReadOptions(ReadMode.LOCAL, 100 * MS, 10_000))
                .build();
        LoneServer server = new LoneServer(options, new RaftRules());
        server.receive(2, new AppendEntries(1, 0, 0, List.of(), 0)).sync().sent();
        server.receive(CLIENT, read(1));
        assertEquals(List.of(read(1)), server.sentTo(2));
        Entry forwarded = new Entry(1, read(1).command());
        server.receive(2, new AppendEntries(1, 0, 0, List.of(forwarded), 1)).sync();
        assertEquals(List.of(ClientReply.ok(1, null)), answers(server));
        server.receive(CLIENT, read(2));
        assertEquals(List.of(ClientReply.ok(2, null)), answers(server));
    }

    @Test
    void answerToAnEarlierHeartbeatDoesNotConfirmARead() {
        LoneServer server = leader(ReadMode.READ_INDEX).receive(CLIENT, read(1));
        server.receive(2, AppendEntriesReply.accept(1, 1, 0)).receive(3, AppendEntriesReply.accept(1, 1, 0));
        assertEquals(List.of(), answers(server));
    }

    @Test
    void readsReceivedDuringARoundShareTheNextOne() {
        LoneServer server = leader(ReadMode.READ_INDEX).receive(CLIENT, read(1));
        server.receive(CLIENT, read(2)).receive(CLIENT, read(3));
        assertEquals(1, server.sentTo(2).size());
        server.receive(2, AppendEntriesReply.accept(1, 1, 1)).receive(3, AppendEntriesReply.accept(1, 1, 1));
        List<LoneServer.Sent> sent = server.sent();
        assertTrue(sent.contains(new LoneServer.Sent(LoneServer.node(CLIENT), ClientReply.ok(1, null))), "" + sent);
        assertEquals(
                4,
                sent.stream()
                        .filter(each -> each.message() instanceof AppendEntries)
                        .count());
        server.receive(2, AppendEntriesReply.accept(1, 1, 2)).receive(3, AppendEntriesReply.accept(1, 1, 2));
        assertEquals(List.of(ClientReply.ok(2, null), ClientReply.ok(3, null)), answers(server));
    }

    @Test
    void readWaitsForACommittedEntryOfTheTerm() {
        LoneServer server = elected(ReadMode.READ_INDEX).receive(CLIENT, read(1));
        server.sent();
        server.receive(2, AppendEntriesReply.reject(1, 0, 0, 0, 1))
                .receive(3, AppendEntriesReply.reject(1, 0, 0, 0, 1));
        assertEquals(List.of(), answers(server));
        server.receive(2, AppendEntriesReply.accept(1, 1, 1)).receive(3, AppendEntriesReply.accept(1, 1, 1));
        assertEquals(List.of(ClientReply.ok(1, null)), answers(server));
    }

    /** The first heartbeats of the round are lost, so only those sent with the chunks can confirm the read. */
    @Test
    void followerReceivingASnapshotConfirmsReadsToo() {
        RaftOptions options = new RaftOptionsBuilder()
                .withLeaderChecks(false, true)
                .withPreVote(false)
                .with(new SnapshotOptions(4, 0, 40, 1 << 20))
                .with(new ReadOptions(ReadMode.READ_INDEX, 100 * MS, 10_000))
                .build();
        LoneServer server = new LoneServer(options, new RaftRules()).elected();
        for (int i = 1; i <= 4; i++) {
            server.receive(CLIENT, new ClientRequest(new Command(77, i, "write", 1L, (long) i)));
        }
        server.receive(2, AppendEntriesReply.accept(1, 5)).receive(3, AppendEntriesReply.accept(1, 5));
        server.sync().receive(CLIENT, read(5)).sent();
        long round = round(server.pass(50 * MS), 4);
        server.receive(2, AppendEntriesReply.accept(1, 5, round));
        server.receive(4, AppendEntriesReply.reject(1, 5, 0, 0, round));
        assertEquals(List.of(ClientReply.ok(5, 4L)), answers(server));
    }

    @Test
    void deposedLeaderRedirectsPendingReads() {
        LoneServer server = leader(ReadMode.READ_INDEX).receive(CLIENT, read(1));
        server.receive(4, new AppendEntries(2, 0, 0, List.of(), 0));
        assertEquals(List.of(ClientReply.notLeader(1, null)), answers(server));
    }

    /** Makes the server lead with a lease that starts at its latest heartbeat. */
    private static LoneServer leaseHolder() {
        LoneServer server = leader(ReadMode.LEASE).pass(50 * MS);
        long round = round(server, 2);
        server.receive(2, AppendEntriesReply.accept(1, 1, round)).receive(3, AppendEntriesReply.accept(1, 1, round));
        server.sent();
        return server;
    }

    @Test
    void leaseReadIsAnsweredAtOnce() {
        LoneServer server = leaseHolder().receive(CLIENT, read(1));
        assertEquals(List.of(ClientReply.ok(1, null)), answers(server));
        assertEquals(1, server.server().leaseReads());
    }

    @Test
    void unconfirmedLeaseExpires() {
        LoneServer server = leaseHolder().pass(100 * MS).receive(CLIENT, read(1));
        assertEquals(List.of(), answers(server));
        assertEquals(0, server.server().leaseReads());
    }

    @Test
    void leadershipTransferEndsTheLease() {
        LoneServer server = leaseHolder();
        server.receive(2, AppendEntriesReply.accept(1, 1));
        assertTrue(server.server().operate("transfer-leadership", LoneServer.node(2)));
        server.pass(40 * MS).receive(CLIENT, read(1));
        assertEquals(List.of(ClientReply.notLeader(1, null)), answers(server));
        assertEquals(0, server.server().leaseReads());
    }

    @Test
    void restartedFollowerRespectsALeaseItMayHaveConfirmed() {
        RaftOptions options = new RaftOptionsBuilder()
                .withLeaderChecks(false, true)
                .with(new ReadOptions(ReadMode.LEASE, 100 * MS, 0))
                .build();
        LoneServer server = new LoneServer(options, new RaftRules());
        assertEquals(
                List.of(), server.receive(2, new RequestVote(1, 0, 0)).sync().sentTo(2));
        server.pass(150 * MS).sent();
        assertEquals(
                List.of(new RequestVoteReply(1, true)),
                server.receive(2, new RequestVote(1, 0, 0)).sync().sentTo(2));
    }

    @Test
    void leaseIsLimitedByElectionTimeoutAndClockDriftBound() {
        assertEquals(100_000_000, new ReadOptions(ReadMode.LEASE, 1, 500_000).longestLease(150_000_000));
        new RaftOptionsBuilder()
                .withLeaderChecks(false, true)
                .with(new ReadOptions(ReadMode.LEASE, 100_000_000, 500_000))
                .build();
        assertThrows(
                IllegalArgumentException.class,
                () -> new RaftOptionsBuilder()
                        .withLeaderChecks(false, true)
                        .with(new ReadOptions(ReadMode.LEASE, 100_000_001, 500_000))
                        .build());
        assertThrows(
                IllegalArgumentException.class,
                () -> new RaftOptionsBuilder()
                        .with(new ReadOptions(ReadMode.LEASE, 1_000_000, 0))
                        .build());
    }
}
