package dev.orrery.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftOptions.PerformanceOptions;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.sim.time.DurationRange;
import org.junit.jupiter.api.Test;

/** Commands that arrive while a server waits for its disk. */
class GroupCommitTest {
    private static final int CLIENT = 9;

    /** Returns the number of syncs for three commands, of which two arrive during the first sync. */
    private static int syncs(boolean groupCommit) {
        PerformanceOptions performance = new PerformanceOptions(false, groupCommit, new DurationRange(0, 0));
        LoneServer leader = new LoneServer(
                new RaftOptionsBuilder().withPreVote(false).with(performance).build(), new RaftRules());
        leader.elected().receive(2, AppendEntriesReply.accept(1, 1)).receive(3, AppendEntriesReply.accept(1, 1));
        int before = leader.sync().syncs();
        for (long number = 1; number <= 3; number++) {
            leader.receive(CLIENT, new ClientRequest(new Command(77, number, "write", 1L, number)));
        }
        return leader.sync().syncs() - before;
    }

    @Test
    void commandsShareTheNextSync() {
        assertEquals(2, syncs(true));
    }

    @Test
    void withoutGroupCommitEachCommandWaitsForASync() {
        assertEquals(3, syncs(false));
    }
}
