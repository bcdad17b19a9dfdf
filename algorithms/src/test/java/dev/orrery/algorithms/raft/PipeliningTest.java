package dev.orrery.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshotReply;
import dev.orrery.algorithms.raft.RaftOptions.ReplicationOptions;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Pipelining: several messages with entries in flight to one follower (dissertation §10.2.2; Probe, Replicate and Snapshot in
 * etcd).
 */
final class PipeliningTest {
    private static final int CLIENT = 9;
    private static final long MS = LoneServer.MS;

    /** Makes the server lead; n2 has its no-op. */
    private static LoneServer leader(int maxEntries, int window, long bytes) {
        return leader(new ReplicationOptions(maxEntries, window, bytes), SnapshotOptions.NONE);
    }

    private static LoneServer leader(ReplicationOptions replication, SnapshotOptions snapshots) {
        RaftOptions options = new RaftOptionsBuilder()
                .withPreVote(false)
                .with(replication)
                .with(snapshots)
                .build();
        LoneServer server = new LoneServer(options, new RaftRules()).elected();
        server.receive(2, AppendEntriesReply.accept(1, 1)).sent();
        return server;
    }

    private static LoneServer write(LoneServer server, int first, int last) {
        for (int i = first; i <= last; i++) {
            server.receive(CLIENT, new ClientRequest(new Command(77, i, "write", 1L, (long) i)));
        }
        return server;
    }

    /** Returns, for each message to n2, the index before its entries and their number. */
    private static List<List<Long>> sent(LoneServer server) {
        return server.sentTo(2).stream()
                .map(message -> (AppendEntries) message)
                .map(message ->
                        List.of(message.prevLogIndex(), (long) message.entries().size()))
                .toList();
    }

    @Test
    void entriesAreSentAtOnceUntilTheWindowIsFull() {
        assertEquals(
                List.of(List.of(1L, 1L), List.of(2L, 1L), List.of(3L, 1L)), sent(write(leader(64, 3, 1 << 20), 1, 5)));
    }

    @Test
    void answerFreesTheWindowForWaitingEntries() {
        LoneServer server = write(leader(64, 3, 1 << 20), 1, 5);
        server.sent();
        server.receive(2, AppendEntriesReply.accept(1, 2));
        assertEquals(List.of(List.of(4L, 2L)), sent(server));
    }

    @Test
    void windowIsLimitedInBytesToo() {
        int size = new AppendEntries(1, 1, 1, List.of(new Entry(1, new Command(77, 1, "write", 1L, 1L))), 0).size();
        assertEquals(2, sent(write(leader(64, 100, 2L * size), 1, 5)).size());
    }

    @Test
    void entriesPerMessageAreLimited() {
        LoneServer server = write(leader(2, 1, 1 << 20), 1, 6);
        server.sent();
        server.receive(2, AppendEntriesReply.accept(1, 2));
        assertEquals(List.of(List.of(2L, 2L)), sent(server));
    }

    @Test
    void severalRejectionsCauseOneStepBack() {
        LoneServer server = write(leader(64, 4, 1 << 20), 1, 4);
        server.sent();
        server.receive(2, AppendEntriesReply.reject(1, 2, 1, 1));
        assertEquals(List.of(List.of(1L, 1L)), sent(server));
        server.receive(2, AppendEntriesReply.reject(1, 3, 1, 1)).receive(2, AppendEntriesReply.reject(1, 4, 1, 1));
        assertEquals(List.of(), sent(server));
        server.receive(2, AppendEntriesReply.accept(1, 2));
        assertEquals(List.of(List.of(2L, 3L)), sent(server));
    }

    @Test
    void messagesUnansweredForAHeartbeatIntervalAreConsideredLost() {
        LoneServer server = leader(64, 4, 1 << 20).pass(50 * MS);
        write(server, 1, 4).sent();
        server.pass(50 * MS);
        assertEquals(List.of(1L, 4L), sent(server).get(0));
    }

    @Test
    void heartbeatsAreSentWhileTheWindowIsFull() {
        LoneServer server = write(leader(1, 2, 1 << 20), 1, 4);
        server.sent();
        server.receive(2, AppendEntriesReply.accept(1, 2)).sent();
        server.pass(50 * MS);
        assertTrue(sent(server).contains(List.of(4L, 0L)));
    }

    /**
     * The log contains the entries from 11 to 14. n2 has acknowledged 2 entries since the last heartbeat, and 2 are in
     * flight.
     */
    private static LoneServer leaderWhoseLogWasCut() {
        LoneServer server = leader(new ReplicationOptions(1, 2, 1 << 20), new SnapshotOptions(10, 0, 1 << 20, 1 << 20));
        write(server, 1, 13).receive(2, AppendEntriesReply.accept(1, 2));
        server.receive(3, AppendEntriesReply.accept(1, 14)).receive(4, AppendEntriesReply.accept(1, 14));
        server.sync().sync();
        assertEquals(11, server.server().log().firstIndex());
        server.sent();
        return server;
    }

    @Test
    void heartbeatsAreSentAfterASnapshotOvertakesTheWindow() {
        assertEquals(List.of(List.of(10L, 0L)), sent(leaderWhoseLogWasCut().pass(40 * MS)));
    }

    @Test
    void duplicateSnapshotAnswerDoesNotFreeTheWindow() {
        LoneServer server = leaderWhoseLogWasCut().pass(100 * MS);
        InstallSnapshotReply installed = new InstallSnapshotReply(1, 10, 1, InstallSnapshotReply.Outcome.INSTALLED);
        server.sent();
        assertEquals(List.of(List.of(10L, 1L), List.of(11L, 1L)), sent(server.receive(2, installed)));
        write(server.receive(2, installed), 14, 14);
        assertEquals(List.of(), sent(server));
    }
}
