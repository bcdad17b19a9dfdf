package dev.orrery.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshot;
import dev.orrery.algorithms.raft.RaftOptions.PerformanceOptions;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.Sessions;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A state machine that takes 20 ms to apply entries (dissertation §10.1.1). */
final class SlowStateMachineTest {
    private static final long MS = LoneServer.MS;
    private static final int CLIENT = 9;

    /** Makes the server lead term 1, with its first entry committed and applied. */
    private static LoneServer leader() {
        DurationRange busy = new DurationRange(20 * MS, 20 * MS);
        LoneServer leader = new LoneServer(
                new RaftOptionsBuilder()
                        .withPreVote(false)
                        .with(new PerformanceOptions(true, false, busy))
                        .build(),
                new RaftRules());
        leader.elected().receive(2, AppendEntriesReply.accept(1, 1)).receive(3, AppendEntriesReply.accept(1, 1));
        leader.pass(20 * MS).sent();
        return leader;
    }

    private static ClientRequest write(long number) {
        return new ClientRequest(new Command(77, number, "write", 1L, number));
    }

    private static void commit(LoneServer leader, long index) {
        leader.sync().receive(2, AppendEntriesReply.accept(1, index)).receive(3, AppendEntriesReply.accept(1, index));
    }

    @Test
    void replicationContinuesWhileEntriesAreApplied() {
        LoneServer leader = leader();
        leader.receive(CLIENT, write(1));
        commit(leader, 2);
        leader.receive(CLIENT, write(2));
        commit(leader, 3);
        assertEquals(3, leader.server().commitIndex());
        assertEquals(1, leader.server().lastApplied());
    }

    @Test
    void entriesCommittedMeanwhileAreAppliedNext() {
        LoneServer leader = leader();
        leader.receive(CLIENT, write(1));
        commit(leader, 2);
        leader.receive(CLIENT, write(2));
        commit(leader, 3);
        assertEquals(List.of(ClientReply.ok(1, null)), leader.pass(15 * MS).sentTo(CLIENT));
        assertEquals(List.of(ClientReply.ok(2, null)), leader.pass(20 * MS).sentTo(CLIENT));
    }

    @Test
    void applyingContinuesFromASnapshotReceivedMeanwhile() {
        DurationRange busy = new DurationRange(20 * MS, 20 * MS);
        LoneServer server = new LoneServer(
                        new RaftOptionsBuilder()
                                .with(new PerformanceOptions(true, false, busy))
                                .build(),
                        new RaftRules())
                .withLog(1, 1, 1);
        server.receive(5, new AppendEntries(1, 3, 1, List.of(), 3));
        byte[] state = new Sessions(new KeyValueStore(), EffectListener.NONE).snapshot();
        Snapshot later = Snapshot.of(9, 1, Configuration.initial(LoneServer.SERVERS), state);
        server.receive(5, InstallSnapshot.chunk(1, later, 0, 1000)).pass(10 * MS);
        assertEquals(9, server.server().lastApplied());
        assertEquals(9, server.pass(50 * MS).server().lastApplied());
    }
}
