package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that failed in campaigns without a planted bug, each with the error that was fixed. */
@Tag("long")
final class EarlierFindingsTest {

    /**
     * An error in the check. Two of three acceptors are killed while they notify the learners that they have accepted
     * 2, after n1 was notified and before n3 was: 2 is chosen, and n1 may learn it while both acceptors are down.
     */
    @Test
    void valueAcceptedByKilledAcceptorsIsChosen() throws IOException {
        RunResult result = run("campaign/paxos-synod-many", 0x1A75);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the lock. A client without a response repeated its request for a lease, and counted the time from
     * then on; but the lease had been granted at the first request, and ended before the client expected it.
     */
    @Test
    void leaseTimeCountsFromTheFirstRequest() throws IOException {
        RunResult result = run("campaign/lock-raft-lease", 0xDE);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the scenario: it required availability of Raft without pre-vote while some links stayed blocked.
     * Voters that reached only a part of the core received no heartbeats. They deposed each leader, or increased the
     * term faster than others could win.
     */
    @ParameterizedTest
    @ValueSource(longs = {0x18C, 0x326B, 0x3CBB})
    void healReconnectsAllServersOfRaftWithoutPreVote(long seed) throws IOException {
        RunResult result = run("campaign/raft-leavers", seed);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /** The same error in another scenario: n1 and n3 could not communicate, and alternated as leaders forever. */
    @Test
    void raftWithoutPreVoteNeedNotBeAvailableWhileALinkIsBlocked() throws IOException {
        RunResult result = run("campaign/raft-turmoil", 0x371);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the lock. A peer with a slow disk regenerated a lost token, passed it on, and regenerated it again
     * when the disk write completed: two peers had a token of the same generation.
     */
    @Test
    void lostTokenIsRegeneratedOnlyOnce() throws IOException {
        RunResult result = run("campaign/lock-suzuki-kasami", 0xE9);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the leader. Each retry of a client added another entry for its command. After some late messages,
     * there were more entries than could be replicated, so that all clients waited longer and retried forever.
     */
    @Test
    void leaderCatchesUpAfterAnOverload() throws IOException {
        RunResult result = run("campaign/raft-unrest", 0x972);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the fault. Two faults that slowed down all disks overlapped, and the requests from that time kept the
     * disks busy for twelve seconds, although the faults had ended before the heal.
     */
    @Test
    void diskHasItsNormalSpeedAfterASlowDiskFault() throws IOException {
        RunResult result = run("campaign/raft-storm", 0x4D7);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the store. The network duplicated a write; a recovering server refused the first copy and accepted
     * the second, while the client repeated the write elsewhere. One of the two versions reappeared after the other had
     * been replaced.
     */
    @Test
    void duplicateOfARefusedWriteIsIgnored() throws IOException {
        RunResult result = run("campaign/storage-churn", 0x1200);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the file system. The leader of the metadata servers accepted the operator's command to remove a server, but forgot it, since
     * another server was just joining. Both servers with a copy were switched off before they had handed it over.
     */
    @Test
    void removedServersHandOverTheirBlocksAlthoughOthersJoin() throws IOException {
        RunResult result = run("campaign/file-churn", 0x5AC);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in clients of databases. A restarted client counted its requests from 0 again, and got the answers to those of its earlier
     * incarnation: writes that never ran were confirmed.
     */
    @Test
    void restartedDatabaseClientGetsNoAnswersToEarlierRequests() throws IOException {
        RunResult result = run("campaign/db-clients", 0x2);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    /**
     * An error in the file system. A sync failed that covered a block, and the next one succeeded; the block counted as durable, although no
     * sync had written it.
     */
    @Test
    void blockOfAFailedSyncIsNotDurableAfterTheNextSync() throws IOException {
        RunResult result = run("campaign/file-syncs", 0x20);
        assertTrue(result.outcome().expected(), () -> result.outcome().reason() + result.checks());
    }

    private static RunResult run(String name, long seed) throws IOException {
        try (InputStream in = Library.open(name)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            ScenarioReader.Reading reading = ScenarioReader.read(name, text);
            assertNotNull(reading.scenario());
            return Runs.run(Subject.of(reading.scenario(), text), new Seed(seed), RunOptions.LEAN)
                    .result();
        }
    }
}
