package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.sim.random.Seed;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Libraries for consensus that others wrote, under faults of all kinds: kills with loss of power, partitions, bad clocks, slow disks. */
public final class ConsensusTrials {
    private static Trial trial(String name, long seed, Program.Main main) {
        return Trial.of(name, new Seed(seed))
                .servers(3, Program.server(main))
                .clients(4, Program.client(KvClient::new));
    }

    private static Trial jGroupsRaft(long seed) {
        return trial("jgroups-raft", seed, JGroupsRaftServer::serve);
    }

    private static Trial ratis(long seed) {
        return trial("ratis", seed, RatisServer::serve);
    }

    private static void assertOneDigest(Trial... sameTrials) {
        Set<Long> digests = new TreeSet<>();
        for (Trial trial : sameTrials) {
            digests.add(trial.run(Duration.ofSeconds(10)).result().extent().digest());
        }
        assertEquals(1, digests.size(), digests::toString);
    }

    @Test
    void runsOfJGroupsRaftHaveOneDigest() {
        assertOneDigest(jGroupsRaft(0), jGroupsRaft(0), jGroupsRaft(0));
    }

    @Test
    void runsOfRatisHaveOneDigest() {
        assertOneDigest(ratis(0), ratis(0), ratis(0));
    }

    /**
     * An acknowledged write is missing later. jgroups-raft 1.1.4 has a bug that can be the cause: after a batch of requests that are all reads, the
     * leader commits its whole log ({@code RAFT.process}), though no other node may have the latest entries.
     */
    @Test
    void jGroupsRaftForgetsAnAcknowledgedWrite() {
        AssertionError failure =
                assertThrows(AssertionError.class, () -> jGroupsRaft(40).run(Duration.ofSeconds(20)));
        assertTrue(String.valueOf(failure.getMessage()).contains("had replaced"), failure::toString);
    }

    @Test
    void jGroupsRaftIsLinearizableWithAnotherSeed() {
        jGroupsRaft(1).run(Duration.ofSeconds(20));
    }

    @Test
    void ratisIsLinearizable() {
        ratis(2).run(Duration.ofSeconds(20));
    }
}
